/* result_files.h -- This module lists the files in a folder of grades with their checksums, by which grade_folder.h
 * detects a teacher's edits. */
#ifndef CLI_RESULT_FILES_H
#define CLI_RESULT_FILES_H

#include "sim/base/array.h"
#include "viz/os/output.h"

#define GRADE_CHECKSUMS_NAME ".slotscope-grades"
#define CHECKSUM_UNKNOWN     0
#define RESULT_SIZE_MAX      ((size_t)256 << 20)
#define REPORT_NAME          "marks.txt"
#define RESULTS_NAME         "results.json"

typedef struct ResultFile {
    Text name; /* the path within the folder of grades: "Anna/marks.txt" */
    uint64_t checksum;
    Text contents;            /* the new contents; set only for a file that is to be written */
    OutputRecognizer *is_own; /* tests whether Slotscope wrote the file that is to be replaced */
} ResultFile;
typedef ARRAY_OF(ResultFile) ResultFiles; /* sorted by name */

bool result_file_exists(const char *path); /* true only for a regular file */

/* Adds the file STUDENT/NAME, or NAME if `student` is "". Call result_files_sort after the last file is added. */
ResultFile *result_files_add(ResultFiles *files, const char *student, const char *name,
                             OutputRecognizer *is_own);
void result_files_sort(ResultFiles *files);
void result_files_deinit(ResultFiles *files);

/* These two look up `file` in `files` by name. If it is absent, they return NULL and CHECKSUM_UNKNOWN respectively. */
ResultFile *result_files_find(const ResultFiles *files, const ResultFile *file);
uint64_t result_files_checksum(const ResultFiles *files, const ResultFile *file);

/* Finds the files that were last written to the folder. */
void result_files_read(ResultFiles *files, const char *folder);

/* These two parse and format a list of checksums, which has one line with the checksum and the name of each file. */
void result_files_read_list(ResultFiles *files, const char *path);
void result_files_list(const ResultFiles *files, Text *out);

#endif
