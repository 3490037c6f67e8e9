/* submission_files.c -- see submission_files.h. */
#include "viz/cli/submission_files.h"

#include "lua/grading/grade_report.h"
#include "viz/cli/grade_folder.h"
#include "viz/os/files.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define DEPTH_MAX 8

static int compare(const void *a, const void *b)
{
    return strcmp(text_chars(a), text_chars(b));
}

/* The results of an earlier run in the same folder are no part of the submission, and may be replaced. */
static bool is_results(const char *path)
{
    Text head = {0};
    bool found = file_read_head(path, 64, &head) && grade_report_is_results(text_chars(&head));
    text_deinit(&head);
    return found;
}

static bool list(SubmissionFiles *files, const char *folder, uint32_t depth, bool is_in_grades)
{
    DIR *directory = opendir(folder);
    if (!directory) return false;
    is_in_grades |= grade_folder_exists(folder);
    for (struct dirent *each = readdir(directory); each; each = readdir(directory)) {
        if (each->d_name[0] == '.' || strcmp(each->d_name, "__MACOSX") == 0) continue;
        if (is_in_grades && grade_folder_uses_name(each->d_name)) continue;
        Text path = {0};
        struct stat about;
        text_append(&path, "%s%s%s", folder, folder[strlen(folder) - 1] == '/' ? "" : "/",
                    each->d_name);
        const char *name = text_chars(&path);
        if (depth < DEPTH_MAX && lstat(name, &about) == 0 && S_ISDIR(about.st_mode))
            list(files, name, depth + 1, is_in_grades);
        if (stat(name, &about) == 0 && S_ISREG(about.st_mode) && !is_results(name)) {
            output_protect(name);
            array_push(NULL, files, path);
        } else {
            text_deinit(&path);
        }
    }
    closedir(directory);
    return true;
}

bool submission_files_list(SubmissionFiles *files, const char *folder, Error *err)
{
    if (!list(files, folder, 0, false))
        return error_set(err, "%s cannot be read: %s", folder, strerror(errno));
    if (files->count > 0) qsort(files->items, files->count, sizeof(*files->items), compare);
    return true;
}

void submission_files_deinit(SubmissionFiles *files)
{
    for (uint32_t i = 0; i < files->count; i++) text_deinit(&files->items[i]);
    array_deinit(NULL, files);
}
