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
    Text name; /* within the folder: "Anna/marks.txt" */
    uint64_t checksum;
    Text contents;            /* set only for a file that is to be written */
    OutputRecognizer *is_own; /* set only for a file that is to be written */
} ResultFile;
typedef ARRAY_OF(ResultFile) ResultFiles; /* sorted by name */

bool result_file_exists(const char *path); /* as a regular file */

/* `student` is "" for a file of the whole class. Sort the files after the last one is added. */
ResultFile *result_files_add(ResultFiles *files, const char *student, const char *name,
                             OutputRecognizer *is_own);
void result_files_sort(ResultFiles *files);
void result_files_deinit(ResultFiles *files);

/* These look up the name of `file`. If it is absent, they return NULL and CHECKSUM_UNKNOWN respectively. */
ResultFile *result_files_find(const ResultFiles *files, const ResultFile *file);
uint64_t result_files_checksum(const ResultFiles *files, const ResultFile *file);

/* Finds the files that were last written to the folder. */
void result_files_read(ResultFiles *files, const char *folder);

/* These read and append a list in the format of GRADE_CHECKSUMS_NAME. */
void result_files_read_list(ResultFiles *files, const char *path);
void result_files_list(const ResultFiles *files, Text *out);

#endif
