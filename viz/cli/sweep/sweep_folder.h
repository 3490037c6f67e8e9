/* sweep_folder.h -- These functions read and write the folder of a sweep, from which it can be resumed or merged. It
 * holds sweep.json (the plan), scenario.lua, results.jsonl and results.csv, and for a drill also cluster.json.
 *
 * While a sweep runs, results.jsonl grows in the order in which the runs end. At the end it is rewritten in the
 * order of settings and seeds, so it depends neither on the number of processes nor on interruptions. */
#ifndef CLI_SWEEP_FOLDER_H
#define CLI_SWEEP_FOLDER_H

#include "sim/analysis/drill/drill.h"
#include "viz/os/files.h"

bool folder_read_plan(const char *folder, SweepPlan *plan, Error *err);
/* Creates the folder of a sweep. If it already holds one, that must have the same plan, and `resume` must be set. */
bool folder_open(const char *folder, const SweepPlan *plan, const ByteWriter *source, bool resume,
                 Error *err);
/* Adds the saved results to *results, skipping incomplete lines. */
bool folder_read_results(const char *folder, const SweepPlan *plan, SweepResults *results,
                         Error *err);
/* Opens results.jsonl for appending. Returns NULL and sets *err on failure. */
FILE *folder_journal(const char *folder, Error *err);
/* These read and write cluster.json, which describes the cluster of a drill. */
bool folder_read_cluster(const char *folder, DrillCluster *cluster, Error *err);
bool folder_write_cluster(const char *folder, const DrillCluster *cluster, Error *err);
bool folder_write_results(const char *folder, const SweepPlan *plan, const SweepResults *sorted,
                          Error *err);

#endif
