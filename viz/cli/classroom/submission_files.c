/* submission_files.c -- see submission_files.h. */
#include "viz/cli/classroom/submission_files.h"

#include "lua/classroom/grading/grade_report.h"
#include "viz/cli/classroom/grade_folder.h"
#include "viz/os/files.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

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

/* The patterns end with NULL. */
static bool matches_any(const char *name, const char *const *patterns)
{
    while (*patterns && fnmatch(*patterns, name, 0) != 0) patterns++;
    return *patterns != NULL;
}

/* macOS keeps the attributes of NAME in a file ._NAME. A student's folder may begin like that, too. */
static bool is_apple_double(const char *path)
{
    Text head = {0};
    bool found = strncmp(text_file_name(path), "._", 2) == 0 && file_read_head(path, 4, &head) &&
                 head.size == 4 && memcmp(head.chars, "\0\5\26\7", 4) == 0;
    text_deinit(&head);
    return found;
}

static bool is_litter(const char *path)
{
    static const char *const litter[] = {
        ".DS_Store", "__MACOSX", ".localized", ".directory", ".git", ".gitignore", ".gitattributes",
        ".gitkeep",  ".hg",      ".svn",       ".*.sw[op]",  ".#*",  ".~lock.*#",  NULL};
    return matches_any(text_file_name(path), litter) || is_apple_double(path);
}

/* It follows no link to a folder, which a student's archive could aim anywhere. */
static bool list(SubmissionFiles *files, const char *folder, bool is_in_grades)
{
    DIR *directory = opendir(folder);
    if (!directory) return false;
    is_in_grades |= grade_folder_exists(folder);
    for (struct dirent *each = readdir(directory); each; each = readdir(directory)) {
        if (strcmp(each->d_name, ".") == 0 || strcmp(each->d_name, "..") == 0) continue;
        if (is_in_grades && grade_folder_uses_name(each->d_name)) continue;
        Text path = {0};
        struct stat about;
        text_append(&path, "%s%s%s", folder, folder[strlen(folder) - 1] == '/' ? "" : "/",
                    each->d_name);
        const char *name = text_chars(&path);
        bool is_folder = lstat(name, &about) == 0 && S_ISDIR(about.st_mode);
        if (is_litter(name) || (is_folder ? list(files, name, is_in_grades) : is_results(name))) {
            text_deinit(&path);
        } else {
            output_protect(name);
            array_push(NULL, files, path);
        }
    }
    closedir(directory);
    return true;
}

bool submission_files_list(SubmissionFiles *files, const char *folder, Error *err)
{
    if (!list(files, folder, false))
        return error_set(err, "%s cannot be read: %s", folder, strerror(errno));
    if (files->count > 0) qsort(files->items, files->count, sizeof(*files->items), compare);
    return true;
}

bool submission_file_check(const char *path, Error *err)
{
    static const char *const placeholders[] = {".*.icloud", "*.nextcloud", "*.owncloud", NULL};
    struct stat about;
    if (matches_any(text_file_name(path), placeholders))
        return error_set(err,
                         "%s is only the placeholder of a file in the cloud; download that file, "
                         "and grade again",
                         path);
    if (stat(path, &about) != 0 || access(path, R_OK) != 0)
        return error_set(err, "%s cannot be read: %s; correct that or remove it, and grade again",
                         path, strerror(errno));
    return S_ISREG(about.st_mode) ||
           error_set(err, "%s is %s; put the files themselves in its place, and grade again", path,
                     S_ISDIR(about.st_mode)
                         ? "a link to a folder, or a folder that cannot be entered"
                         : "not a regular file");
}

void submission_files_deinit(SubmissionFiles *files)
{
    for (uint32_t i = 0; i < files->count; i++) text_deinit(&files->items[i]);
    array_deinit(NULL, files);
}
