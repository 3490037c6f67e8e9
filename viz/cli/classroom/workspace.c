/* workspace.c -- see workspace.h. */
#include "viz/cli/classroom/workspace.h"

#include "viz/os/files.h"
#include "viz/os/report.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

constexpr size_t FILE_SIZE_MAX = 256 << 20;

/* Every copy is executable, because a platform's archive does not keep permissions. */
static bool copy_file(const char *folder, const HomeworkFile *file, Error *err)
{
    Text path = {};
    ByteWriter bytes = {};
    bool ok = file_load(text_chars(&file->path), FILE_SIZE_MAX, &bytes, err);
    text_append(&path, "%s/%s", folder, homework_own_name(file));
    for (char *slash = path.chars + strlen(folder); ok && (slash = strchr(slash + 1, '/'));) {
        *slash = '\0';
        ok = output_make_folder(path.chars, err);
        *slash = '/';
    }
    FILE *copy = ok ? fopen(path.chars, "wb") : nullptr;
    bool is_written = copy && fwrite(bytes.bytes, 1, bytes.size, copy) == bytes.size;
    if (copy && fclose(copy) != 0) is_written = false;
    if (ok && !(is_written && chmod(path.chars, S_IRWXU) == 0))
        ok = error_set(err, "%s cannot be written: %s; set TMPDIR to another folder", path.chars,
                       strerror(errno));
    bytes_deinit(&bytes);
    text_deinit(&path);
    return ok;
}

bool workspace_create(Text *path, const Student *student, Error *err)
{
    const char *parent = getenv("TMPDIR");
    if (!parent || !*parent) parent = getenv("TEMP"); /* as on Windows */
    text_append(path, "%s/slotscope-program-XXXXXX", parent && *parent ? parent : "/tmp");
    bool ok = mkdtemp(path->chars) != nullptr;
    if (!ok) {
        error_set(err, "%s cannot be created: %s; set TMPDIR to another folder", path->chars,
                  strerror(errno));
        text_clear(path);
    }
    for (uint32_t i = 0; ok && i < student->uploads.count; i++)
        ok = copy_file(path->chars, student->uploads.items[i], err);
    return ok;
}

/* It follows no link, which a program could have aimed anywhere. */
static bool remove_tree(Text *path)
{
    struct stat about;
    uint32_t size = path->size;
    if (lstat(path->chars, &about) != 0) return errno == ENOENT;
    if (!S_ISDIR(about.st_mode)) return unlink(path->chars) == 0;
    chmod(path->chars, S_IRWXU);
    DIR *folder = opendir(path->chars);
    if (!folder) return false;
    for (const struct dirent *each = readdir(folder); each; each = readdir(folder)) {
        if (strcmp(each->d_name, ".") == 0 || strcmp(each->d_name, "..") == 0) continue;
        text_append(path, "/%s", each->d_name);
        remove_tree(path);
        text_cut(path, size);
    }
    closedir(folder);
    return rmdir(path->chars) == 0;
}

void workspace_remove(Text *path)
{
    if (path->size > 0 && !remove_tree(path))
        report_print(stderr, "slotscope: %s cannot be removed: %s; delete it yourself\n",
                     path->chars, strerror(errno));
    text_deinit(path);
}
