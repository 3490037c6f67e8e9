/* grade_staging.c -- see grade_staging.h. */
#include "viz/cli/classroom/grade_staging.h"

#include "lua/classroom/grading/gradebook.h"
#include "sim/base/hash/hash.h"
#include "viz/os/files.h"
#include "viz/os/report.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOCK_NAME ".slotscope-lock"

/* Returns the path of the staged copy of `name`. Like the result of target_path, it is valid until the next call. */
static const char *staged_path(Staging *staging, const char *name)
{
    text_clear(&staging->staged);
    text_append(&staging->staged, "%s/%016" PRIx64, text_chars(&staging->path),
                hash_bytes(HASH_START, name, strlen(name)));
    return text_chars(&staging->staged);
}

static const char *target_path(Staging *staging, const char *name)
{
    text_clear(&staging->target);
    text_append(&staging->target, "%s/%s", staging->folder, name);
    return text_chars(&staging->target);
}

static bool is_staged(Staging *staging, const char *name)
{
    return result_file_exists(staged_path(staging, name));
}

/* --- writing --- */

bool staging_add(Staging *staging, const char *name, Slice contents, Error *err)
{
    OutFile file;
    struct stat old;
    if (!outfile_open(&file, staged_path(staging, name), err)) return false;
    file.name = target_path(staging, name); /* error messages name the final path */
    bool replaces = stat(file.name, &old) == 0;
    if (replaces) file.mode = old.st_mode;
    if (!outfile_append(&file, contents.chars, contents.size, err)) return false;
    /* The new file must be on disk before the old one is replaced. EINVAL means that the file system has no fsync. */
    if (fflush(file.stream) != 0 ||
        (replaces && fsync(fileno(file.stream)) != 0 && errno != EINVAL))
        return outfile_fail(&file, err);
    return outfile_finish(&file, err);
}

bool staging_begin(Staging *staging, const ResultFiles *files, Error *err)
{
    Text list = {0};
    result_files_list(files, &list);
    bool ok = staging_add(staging, GRADE_CHECKSUMS_NAME, slice_of(text_chars(&list)), err);
    text_deinit(&list);
    return ok;
}

/* Installs a file by copying, for a target that is a link or is on another file system. */
static bool install_copy(const char *staged, const char *target, Error *err)
{
    ByteWriter bytes = {0};
    bool ok = file_load(staged, RESULT_SIZE_MAX, &bytes, err) &&
              file_write(target, bytes.bytes, bytes.size, err);
    if (ok) unlink(staged);
    bytes_deinit(&bytes);
    return ok;
}

bool staging_install(Staging *staging, const char *name, Error *err)
{
    struct stat about;
    if (!is_staged(staging, name)) return true;
    const char *staged = staged_path(staging, name), *target = target_path(staging, name);
    bool is_regular = lstat(target, &about) != 0 || S_ISREG(about.st_mode);
    if (is_regular && rename(staged, target) == 0) return true;
    if (!is_regular || errno == EXDEV) return install_copy(staged, target, err);
    return error_set(err, "%s cannot be written: %s", target, strerror(errno));
}

static bool install_table_files(Staging *staging, Error *err)
{
    return staging_install(staging, GRADE_BASE_NAME, err) &&
           staging_install(staging, GRADE_WARNINGS_NAME, err);
}

bool staging_finish(Staging *staging, Error *err)
{
    return install_table_files(staging, err) && staging_install(staging, GRADE_CHECKSUMS_NAME, err);
}

/* --- recovery --- */

/* Repairs the list of checksums after an interrupted `grade`: only files already installed get their new checksum. */
static bool recover_checksums(Staging *staging, Error *err)
{
    ResultFiles journal = {0}, before = {0}, files = {0};
    Text list = {0};
    result_files_read_list(&journal, staged_path(staging, GRADE_CHECKSUMS_NAME));
    result_files_read(&before, staging->folder);
    for (uint32_t i = 0; i < journal.count; i++) {
        const ResultFile *file = &journal.items[i];
        const char *name = text_chars(&file->name);
        if (!is_staged(staging, name))
            result_files_add(&files, "", name, NULL)->checksum = file->checksum;
    }
    for (uint32_t i = 0; i < before.count; i++) {
        const ResultFile *file = &before.items[i];
        const char *name = text_chars(&file->name);
        if (is_staged(staging, name) || !result_files_find(&journal, file))
            result_files_add(&files, "", name, NULL)->checksum = file->checksum;
    }
    result_files_list(&files, &list);
    bool ok = file_write(target_path(staging, GRADE_CHECKSUMS_NAME), list.chars, list.size, err);
    result_files_deinit(&journal);
    result_files_deinit(&before);
    result_files_deinit(&files);
    text_deinit(&list);
    return ok;
}

/* Cleans up after an interrupted `grade`. Each step can safely be repeated: the journal (the staged list of checksums)
 * is removed before the staged files that it lists. */
static bool recover(Staging *staging, Error *err)
{
    if (!is_staged(staging, GRADE_CHECKSUMS_NAME)) return true;
    if (!is_staged(staging, GRADEBOOK_TABLE_NAME) && !install_table_files(staging, err))
        return false;
    if (!recover_checksums(staging, err)) return false;
    report_line("The previous run was interrupted. If it moved edited files, they are in "
                "%s/" GRADEBOOK_EARLIER_NAME,
                staging->folder);
    const char *journal = staged_path(staging, GRADE_CHECKSUMS_NAME);
    return unlink(journal) == 0 ||
           error_set(err, "%s cannot be removed: %s", journal, strerror(errno));
}

bool staging_open(Staging *staging, const char *folder, Error *err)
{
    *staging = (Staging){.folder = folder};
    text_append(&staging->path, "%s/" GRADE_STAGING_NAME, folder);
    if (!output_make_folder(folder, err) ||
        !file_lock_acquire(&staging->lock, target_path(staging, LOCK_NAME),
                           "Waiting for another run of grade that writes to the same folder",
                           err) ||
        !recover(staging, err))
        return false;
    output_remove_staging(text_chars(&staging->path));
    output_remove_orphans(folder);
    return output_make_folder(text_chars(&staging->path), err);
}

void staging_close(Staging *staging)
{
    if (staging->lock.path.size > 0 && !is_staged(staging, GRADE_CHECKSUMS_NAME))
        output_remove_staging(text_chars(&staging->path));
    file_lock_release(&staging->lock);
    text_deinit(&staging->path);
    text_deinit(&staging->staged);
    text_deinit(&staging->target);
}
