/* sweep_folder.h -- These functions read and write the folder of a sweep, from which it can be resumed or merged. It
 * holds sweep.json (the plan), scenario.lua, results.jsonl and results.csv, and for a drill also cluster.json.
 * The folder of a part (--shard) also has parts.json, so that `merge` can name the parts that are missing.
 *
 * While a sweep runs, results.jsonl grows in the order in which the runs end. At the end it is rewritten in the
 * order of settings and seeds, so a finished sweep depends neither on the number of processes nor on interruptions. */
#ifndef CLI_SWEEP_FOLDER_H
#define CLI_SWEEP_FOLDER_H

#include "sim/analysis/drill/drill.h"
#include "viz/os/file_lock.h"
#include "viz/os/files.h"

#define PARTS_MAX 1000000u

[[nodiscard]] bool folder_read_plan(const char *folder, SweepPlan *plan, Error *err);
/* Creates the folder if necessary, and locks it. If another sweep is writing to it, this waits for that one to end. */
[[nodiscard]] bool folder_lock(const char *folder, FileLock *lock, Error *err);
/* Creates the folder of a sweep. One that already holds a sweep is refused, with `remedy` in the message. If `remedy`
 * is NULL, that sweep is resumed instead, and must have the same plan. */
[[nodiscard]] bool folder_open(const char *folder, const SweepPlan *plan, const ByteWriter *source,
                               const char *remedy, Error *err);
/* folder_open makes the folder private if the scenario or a setting has a password; folder_restrict does so later. The
 * permissions of sweep.json record that, for the files that any process writes afterwards. */
void folder_restrict(const char *folder);
OutputAccess folder_access(const char *folder);
/* Saves the number of parts and the account of a drill's twin in parts.json. If `parts` is 0, it removes that file. */
[[nodiscard]] bool folder_write_parts(const char *folder, uint64_t parts, const Text *twin,
                                      Error *err);
/* Returns the number in parts.json, or 0 if there is none. An empty *twin gets the account; `twin` may be NULL. */
uint64_t folder_read_parts(const char *folder, Text *twin);
/* Adds the saved results to *results, skipping incomplete lines. */
[[nodiscard]] bool folder_read_results(const char *folder, const SweepPlan *plan,
                                       SweepResults *results, Error *err);
/* Opens results.jsonl for appending. Returns NULL and sets *err on failure. */
FILE *folder_journal(const char *folder, Error *err);
/* These read and write cluster.json, which describes the cluster of a drill. */
[[nodiscard]] bool folder_read_cluster(const char *folder, DrillCluster *cluster, Error *err);
[[nodiscard]] bool folder_write_cluster(const char *folder, const DrillCluster *cluster,
                                        Error *err);
/* If runs are `missing`, both files end with an entry that says so. */
[[nodiscard]] bool folder_write_results(const char *folder, const SweepPlan *plan,
                                        const SweepResults *sorted, uint64_t missing, Error *err);

#endif
