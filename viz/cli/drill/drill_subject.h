/* drill_subject.h -- A DrillSubject is what a drill tests: a scenario, or the twin of the real cluster that the
 * operands describe. Messages use it to give the command that reproduces a failure. */
#ifndef CLI_DRILL_SUBJECT_H
#define CLI_DRILL_SUBJECT_H

#include "sim/analysis/drill/drill.h"
#include "sim/base/bytes.h"
#include "viz/os/options.h"

typedef struct DrillSubject {
    Text name; /* the name of the scenario in messages */
    Text path; /* the scenario's path in suggested commands; "-" if it comes from a pipe */
    Text pipe; /* for an unsaved twin, the prefix of suggested commands: "slotscope twin FILE | " */
    Text account; /* for a twin: which input was used, what was assumed, and what was ignored */
    bool is_release_assumed;
} DrillSubject;

/* Reads or generates the scenario into `source`, or prints an error. Call drill_subject_deinit even after a failure. */
bool drill_subject_read(DrillSubject *subject, const CommandLine *line, ByteWriter *source);
void drill_subject_deinit(DrillSubject *subject);

/* Appends the shell command that shows an example of failure `fault`. For DRILL_NONE, the command explains the
 * cluster before any failure. With RDB files, it writes the trace of the run, since only `run` can load them. */
void drill_subject_command(const DrillSubject *subject, const DrillCluster *cluster,
                           const SweepPlan *plan, uint32_t fault, const DrillExample *example,
                           Text *out);

#endif
