/* grade_folder.h -- This module writes the folder of grades, so that a teacher can grade again without losing manual
 * edits (docs/reference/grading.md).
 *
 * The folder lists a checksum of each file as it was written. Only a file that still matches is replaced. Any other
 * stays if its result is the same as before, and otherwise moves to a new folder earlier/N. So do the reports of
 * students who are no longer graded. The edits of marks.csv are also merged into the new table. */
#ifndef CLI_GRADE_FOLDER_H
#define CLI_GRADE_FOLDER_H

#include "lua/classroom/grading/missed.h"

/* Writes the grades, and prints which files were kept or moved. It changes nothing if it would overwrite a file that it
 * did not create. It appends lines to *warnings about edits that need a check, for the end of the output. Later runs
 * repeat them until grade_folder_forget_warnings is called. */
[[nodiscard]] bool grade_folder_write(const char *path, const Gradebook *book,
                                      const MissedQuestions *missed, Text *warnings, Error *err);
void grade_folder_forget_warnings(const char *path);

/* Has `slotscope grade` written its results to this folder before? */
bool grade_folder_exists(const char *path);
/* Returns whether `slotscope grade` writes files with this name, such as marks.csv, in its output folder. */
bool grade_folder_uses_name(const char *name);

#endif
