/* merge.h -- a three-way merge of a teacher's edits into a new table of grades (docs/reference/grading.md#results).
 *
 * Rows are matched by student, and columns by heading. The edited table decides their order and the separator. */
#ifndef GRADING_MERGE_H
#define GRADING_MERGE_H

#include "lua/classroom/grading/gradebook.h"
#include "sim/base/slice.h"

/* `base` is what gradebook_table gave before the edits; `edited` is a text for csv_read. Appends the merged file to
 * *out, and a line to *conflicts for each thing to check. False and *err, with nothing appended, if it is unsafe. */
bool gradebook_merge(const Gradebook *book, Slice base, Slice edited, Text *out, Text *conflicts,
                     Error *err);

#endif
