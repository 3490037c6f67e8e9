/* submission_files.h -- the files in a folder of submissions. */
#ifndef CLI_SUBMISSION_FILES_H
#define CLI_SUBMISSION_FILES_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef ARRAY_OF(Text) SubmissionFiles; /* paths */

/* Adds everything in a folder and its subfolders, in the order of the paths, except earlier grades and what file
 * managers, editors and version control leave behind. A subfolder is itself added only if it cannot be entered.
 * No output can replace the files afterwards. False and *err when the folder cannot be read. */
bool submission_files_list(SubmissionFiles *files, const char *folder, Error *err);
/* False if a listed path cannot be read, and so may hide a student's work. *err then names it, with cause and
 * remedy. */
bool submission_file_check(const char *path, Error *err);
void submission_files_deinit(SubmissionFiles *files);

#endif
