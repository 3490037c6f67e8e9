/* grade_folder.h -- writes the folder of results without losing a teacher's edits (docs/reference/grading.md).
 *
 * The folder lists a checksum of each file as it was written. Only a file that still matches is replaced. Any other
 * stays if its result is the same as before, and otherwise moves to a new folder earlier/N. So do the reports of
 * students who are no longer graded. The edits of marks.csv are also merged into the new table. */
#ifndef CLI_GRADE_FOLDER_H
#define CLI_GRADE_FOLDER_H

#include "lua/classroom/grading/missed.h"

/* Prints what it has kept or moved. Changes nothing if a foreign file is in the way.
 * Appends lines to *warnings about edits that need a check, for the end of the output. Later runs repeat them
 * until grade_folder_forget_warnings is called. */
bool grade_folder_write(const char *path, const Gradebook *book, const MissedQuestions *missed,
                        Text *warnings, Error *err);
void grade_folder_forget_warnings(const char *path);

/* Have grades been written to this folder? It may hold submissions, too. */
bool grade_folder_exists(const char *path);
bool grade_folder_uses_name(const char *name); /* for a file in it or in a subfolder */

#endif
