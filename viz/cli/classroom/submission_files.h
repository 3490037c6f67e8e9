/* submission_files.h -- This module lists the files in a folder of submissions, for every form of `slotscope grade`
 * that reads one. */
#ifndef CLI_SUBMISSION_FILES_H
#define CLI_SUBMISSION_FILES_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef ARRAY_OF(Text) SubmissionFiles; /* the paths of the submitted files */

/* Adds the files of a folder and its subfolders, sorted by path, except earlier grades and the auxiliary files of file
 * managers, editors and version control. A subfolder is itself added only if it cannot be entered. The files are
 * protected from being overwritten by output. Returns false and sets *err if the folder cannot be read. */
[[nodiscard]] bool submission_files_list(SubmissionFiles *files, const char *folder, Error *err);
/* Returns false if a listed path cannot be read, and so may hide a student's work. *err then gives the path, the cause
 * and a remedy. */
[[nodiscard]] bool submission_file_check(const char *path, Error *err);
void submission_files_deinit(SubmissionFiles *files);

#endif
