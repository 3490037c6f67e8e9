/* drill_subject.h -- what a drill tests: a scenario, or the twin of the real cluster that its operands describe. */
#ifndef CLI_DRILL_SUBJECT_H
#define CLI_DRILL_SUBJECT_H

#include "sim/analysis/drill/drill.h"
#include "sim/base/bytes.h"
#include "viz/os/options.h"

typedef struct DrillSubject {
    Text name;    /* of the scenario, in messages */
    Text path;    /* where other commands find it; "-" after `pipe` */
    Text pipe;    /* "slotscope twin nodes.txt | " for a twin that is not saved; else empty */
    Text account; /* of a twin: what it took, assumed and could not use */
} DrillSubject;

/* Puts the scenario into `source`. On failure it prints the error. Call drill_subject_deinit in either case. */
bool drill_subject_read(DrillSubject *subject, const CommandLine *line, ByteWriter *source);
void drill_subject_deinit(DrillSubject *subject);

/* The shell command that shows a failure; for DRILL_NONE, the one that explains the cluster before any failure. */
void drill_subject_command(const DrillSubject *subject, const SweepPlan *plan, const Drill *drill,
                           uint32_t fault, Text *out);

#endif
