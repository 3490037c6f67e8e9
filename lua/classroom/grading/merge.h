/* merge.h -- This module merges a teacher's edits of marks.csv into a newly computed table (a three-way merge), so that
 * grading again does not lose them (docs/reference/grading.md#results).
 *
 * Rows are matched by student, and columns by heading. The edited table decides their order and the separator. */
#ifndef GRADING_MERGE_H
#define GRADING_MERGE_H

#include "lua/classroom/grading/gradebook.h"
#include "sim/base/slice.h"

/* Merges a teacher's edits into the grades in `book`. `base` is the CSV table before the edits, and `edited` after.
 * Appends the merged file to *out, and a line to *conflicts for each thing that the teacher must check. Returns false,
 * sets *err and appends nothing if merging is unsafe. */
[[nodiscard]] bool gradebook_merge(const Gradebook *book, Slice base, Slice edited, Text *out,
                                   Text *conflicts, Error *err);

#endif
