/* parts.h -- This module reads the folders of the parts of one sweep or drill (--shard), for `slotscope merge`. */
#ifndef CLI_PARTS_H
#define CLI_PARTS_H

#include "viz/cli/sweep/runs.h"

/* Fills runs->plan, source, results, parts and twin from the folders in line->operands. runs->parts is 0 if the folders
 * do not record the number of parts, or disagree on it. Always call runs_deinit. */
[[nodiscard]] bool parts_read(Runs *runs, const CommandLine *line, Error *err);
/* Returns whether the results lack any run that runs->wants accepts. If so, *missing says how many, and in which
 * parts. */
bool parts_are_missing(const Runs *runs, Text *missing);
/* Writes the merged results into the new folder runs->folder. It becomes a part itself if runs are missing. */
[[nodiscard]] bool parts_write(Runs *runs, Error *err);

#endif
