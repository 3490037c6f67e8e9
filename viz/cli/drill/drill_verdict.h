/* drill_verdict.h -- These functions give the verdict of a drill as text, report files and an exit status. Both `drill`
 * and `merge` use them. */
#ifndef CLI_DRILL_VERDICT_H
#define CLI_DRILL_VERDICT_H

#include "viz/cli/drill/drill_subject.h"
#include "viz/cli/sweep/runs.h"
#include "viz/os/output.h"

typedef struct DrillOutputs {
    OutFile json, junit;
    bool is_quiet; /* one of the reports goes to standard output, so no text is printed */
} DrillOutputs;

/* Opens the files of --json and --junit, which may be inside the folder of -o. */
[[nodiscard]] bool drill_outputs_open(DrillOutputs *outputs, const OptionValue *values, Error *err);
/* Discards the reports that have not been written. */
void drill_outputs_abandon(DrillOutputs *outputs);

/* Prints the verdict, writes the reports, and returns the exit status. */
int drill_conclude(DrillOutputs *outputs, const DrillSubject *subject, const DrillCluster *cluster,
                   const Runs *runs);
/* Prints a summary of one part (--shard), which has no verdict of its own, and returns the exit status. */
int drill_conclude_part(const DrillCluster *cluster, const Runs *runs);

#endif
