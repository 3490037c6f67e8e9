/* result_files.h -- the files of a folder of grades, and the list of their checksums; see grade_folder.h. */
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
    Text contents;            /* only of a new file */
    OutputRecognizer *is_own; /* likewise */
} ResultFile;
typedef ARRAY_OF(ResultFile) ResultFiles; /* sorted by name */

bool result_file_exists(const char *path); /* as a regular file */

/* `student` is "" for a file of the whole class. Sort the files after the last one is added. */
ResultFile *result_files_add(ResultFiles *files, const char *student, const char *name,
                             OutputRecognizer *is_own);
void result_files_sort(ResultFiles *files);
void result_files_deinit(ResultFiles *files);

/* Both search for the name of `file`. If it is absent, they return NULL and CHECKSUM_UNKNOWN. */
ResultFile *result_files_find(const ResultFiles *files, const ResultFile *file);
uint64_t result_files_checksum(const ResultFiles *files, const ResultFile *file);

/* Finds the files that were last written to the folder. */
void result_files_read(ResultFiles *files, const char *folder);

/* These read and append a list in the format of GRADE_CHECKSUMS_NAME. */
void result_files_read_list(ResultFiles *files, const char *path);
void result_files_list(const ResultFiles *files, Text *out);

#endif
