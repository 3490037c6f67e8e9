/* sweep_folder.h -- what a sweep keeps: sweep.json (its plan), scenario.lua, results.jsonl, results.csv;
 * a drill also cluster.json.
 *
 * While a sweep runs, results.jsonl grows in the order in which the runs end. At the end it is written anew in
 * the order of settings and seeds: it is the same however many processes there were, and whether or not the
 * sweep was stopped in between. */
#ifndef CLI_SWEEP_FOLDER_H
#define CLI_SWEEP_FOLDER_H

#include "sim/analysis/drill/drill.h"
#include "viz/os/files.h"

bool folder_read_plan(const char *folder, SweepPlan *plan, Error *err);
/* Makes the folder for this plan; one that is there must have the same, and `resume` must be said. */
bool folder_open(const char *folder, const SweepPlan *plan, const ByteWriter *source, bool resume,
                 Error *err);
/* Adds the results that are there; a line that is not whole is left out. */
bool folder_read_results(const char *folder, const SweepPlan *plan, SweepResults *results,
                         Error *err);
/* Opens results.jsonl to add lines; NULL and *err when it cannot be. */
FILE *folder_journal(const char *folder, Error *err);
/* Of a drill: the cluster that was drilled. */
bool folder_read_cluster(const char *folder, DrillCluster *cluster, Error *err);
bool folder_write_cluster(const char *folder, const DrillCluster *cluster, Error *err);
bool folder_write_results(const char *folder, const SweepPlan *plan, const SweepResults *sorted,
                          Error *err);

#endif
