/* drill_subject.h -- A DrillSubject is what a drill tests: a scenario, or the twin of the real cluster that the
 * operands describe. Messages use it to give the command that reproduces a failure. */
#ifndef CLI_DRILL_SUBJECT_H
#define CLI_DRILL_SUBJECT_H

#include "sim/analysis/drill/drill.h"
#include "sim/base/bytes.h"
#include "viz/os/options.h"

typedef struct DrillSubject {
    Text name;    /* of the scenario, in messages */
    Text path;    /* the scenario's path for other commands; "-" if `pipe` is set */
    Text pipe;    /* "slotscope twin nodes.txt | " for a twin that is not saved; else empty */
    Text account; /* for a twin: which input was used, what was assumed, and what was ignored */
} DrillSubject;

/* Puts the scenario into `source`. On failure it prints the error. Call drill_subject_deinit in either case. */
bool drill_subject_read(DrillSubject *subject, const CommandLine *line, ByteWriter *source);
void drill_subject_deinit(DrillSubject *subject);

/* The shell command that shows a failure; for DRILL_NONE, the one that explains the cluster before any failure. */
void drill_subject_command(const DrillSubject *subject, const SweepPlan *plan, const Drill *drill,
                           uint32_t fault, Text *out);

#endif
