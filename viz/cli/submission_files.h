/* submission_files.h -- the files in a folder of submissions. */
#ifndef CLI_SUBMISSION_FILES_H
#define CLI_SUBMISSION_FILES_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/text.h"

typedef ARRAY_OF(Text) SubmissionFiles; /* paths */

/* Adds the regular files of a folder and of its subfolders, in the order of their paths, without hidden ones and
 * earlier grades. No output can replace them afterwards. False and *err when the folder cannot be read. */
bool submission_files_list(SubmissionFiles *files, const char *folder, Error *err);
void submission_files_deinit(SubmissionFiles *files);

#endif
