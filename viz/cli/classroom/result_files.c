/* result_files.c -- see result_files.h. */
#include "viz/cli/classroom/result_files.h"

#include "lua/classroom/grading/missed.h"
#include "viz/os/files.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define CHECKSUMS_HEADING "slotscope grade: checksums of the files as written, version 1\n"

bool result_file_exists(const char *path)
{
    struct stat about;
    return stat(path, &about) == 0 && S_ISREG(about.st_mode);
}

ResultFile *result_files_add(ResultFiles *files, const char *student, const char *name,
                             OutputRecognizer *is_own)
{
    ResultFile file = {.is_own = is_own};
    text_append(&file.name, "%s%s%s", student, *student ? "/" : "", name);
    array_push(NULL, files, file);
    return &files->items[files->count - 1];
}

static int compare_files(const void *a, const void *b)
{
    return strcmp(text_chars(&((const ResultFile *)a)->name),
                  text_chars(&((const ResultFile *)b)->name));
}

void result_files_sort(ResultFiles *files)
{
    if (files->count > 0) qsort(files->items, files->count, sizeof(*files->items), compare_files);
}

ResultFile *result_files_find(const ResultFiles *files, const ResultFile *file)
{
    if (files->count == 0) return NULL;
    return bsearch(file, files->items, files->count, sizeof(*files->items), compare_files);
}

void result_files_deinit(ResultFiles *files)
{
    for (uint32_t i = 0; i < files->count; i++) {
        text_deinit(&files->items[i].name);
        text_deinit(&files->items[i].contents);
    }
    array_deinit(NULL, files);
}

/* --- the list of checksums --- */

/* Is this the name of a file that `grade` writes? A damaged list of checksums must not affect other files. */
static bool is_result_name(const char *name)
{
    const char *slash = strchr(name, '/');
    if (!slash)
        return strcmp(name, GRADEBOOK_TABLE_NAME) == 0 ||
               strcmp(name, GRADEBOOK_MISSED_NAME) == 0 || strcmp(name, GRADEBOOK_UPLOAD_NAME) == 0;
    return slash > name && *name != '.' &&
           (strcmp(slash + 1, REPORT_NAME) == 0 || strcmp(slash + 1, RESULTS_NAME) == 0);
}

void result_files_read_list(ResultFiles *files, const char *path)
{
    ByteWriter bytes = {0};
    if (result_file_exists(path) && file_load(path, RESULT_SIZE_MAX, &bytes, NULL)) {
        char *rest = NULL, *end = NULL;
        for (char *line = strtok_r((char *)bytes.bytes, "\r\n", &rest); line;
             line = strtok_r(NULL, "\r\n", &rest)) {
            uint64_t checksum = strtoull(line, &end, 16);
            if (*end == ' ' && is_result_name(end + 1))
                result_files_add(files, "", end + 1, NULL)->checksum = checksum;
        }
    }
    bytes_deinit(&bytes);
    result_files_sort(files);
}

static bool has_report(const char *folder, const char *student)
{
    Text path = {0}, report = {0}, results = {0};
    text_append(&path, "%s/%s/" RESULTS_NAME, folder, student);
    bool has_results = file_read_head(text_chars(&path), OUTPUT_HEAD_SIZE, &results) &&
                       grade_report_is_results(text_chars(&results));
    text_clear(&path);
    text_append(&path, "%s/%s/" REPORT_NAME, folder, student);
    bool found = file_read_head(text_chars(&path), OUTPUT_HEAD_SIZE, &report) &&
                 (has_results || grade_report_is_text(text_chars(&report)));
    text_deinit(&path);
    text_deinit(&report);
    text_deinit(&results);
    return found;
}

/* Finds the students' reports in a folder without checksums: one written by Slotscope 1.0, or an incomplete copy. */
static void find_unlisted(ResultFiles *files, const char *folder)
{
    DIR *directory = opendir(folder);
    if (!directory) return;
    for (const struct dirent *each = readdir(directory); each; each = readdir(directory)) {
        if (each->d_name[0] == '.' || !has_report(folder, each->d_name)) continue;
        result_files_add(files, each->d_name, REPORT_NAME, NULL);
        result_files_add(files, each->d_name, RESULTS_NAME, NULL);
    }
    closedir(directory);
    if (files->count > 0) result_files_add(files, "", GRADEBOOK_TABLE_NAME, NULL);
}

void result_files_read(ResultFiles *files, const char *folder)
{
    Text path = {0};
    text_append(&path, "%s/" GRADE_CHECKSUMS_NAME, folder);
    result_files_read_list(files, text_chars(&path));
    text_deinit(&path);
    if (files->count == 0) find_unlisted(files, folder);
    result_files_sort(files);
}

uint64_t result_files_checksum(const ResultFiles *files, const ResultFile *file)
{
    const ResultFile *found = result_files_find(files, file);
    return found ? found->checksum : CHECKSUM_UNKNOWN;
}

void result_files_list(const ResultFiles *files, Text *out)
{
    text_append(out, CHECKSUMS_HEADING);
    for (uint32_t i = 0; i < files->count; i++)
        text_append(out, "%016" PRIx64 " %s\n", files->items[i].checksum,
                    text_chars(&files->items[i].name));
}
