/* grade_folder.c -- see grade_folder.h. */
#include "viz/cli/grade_folder.h"

#include "lua/grading/merge.h"
#include "lua/syntax/source_text.h"
#include "sim/base/hash.h"
#include "viz/cli/result_files.h"
#include "viz/os/files.h"
#include "viz/os/report.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define BASE_NAME   ".slotscope-table" /* the last marks.csv, without edits */
#define NAMES_SHOWN 10

typedef enum FileState {
    FILE_CURRENT,     /* it has the new contents */
    FILE_REPLACEABLE, /* absent, or as it was written */
    FILE_EDITED,      /* and its result is the same as before */
    FILE_CONFLICTING, /* edited, and its result has changed */
    FILE_MERGED,      /* likewise, but the new file has the edits */
    FILE_UNVERIFIED,  /* it differs from the new contents, and has no checksum */
    FILE_OBSOLETE,    /* it has grades of a student who is no longer graded */
    FILE_STATE_COUNT
} FileState;

typedef struct Folder {
    const char *path;
    const Gradebook *book;
    Text *warnings;
    ResultFiles before, now;
    Text earlier; /* "marks/earlier/2", once it exists */
    Text scratch;
    uint32_t counts[FILE_STATE_COUNT];
    Text names[FILE_STATE_COUNT]; /* the first of them */
} Folder;

/* --- the new files and their states --- */

/* Valid until the next call. */
static const char *path_of(Folder *folder, const char *name)
{
    text_clear(&folder->scratch);
    text_append(&folder->scratch, "%s/%s", folder->path, name);
    return text_chars(&folder->scratch);
}

static bool is_table(const ResultFile *file)
{
    return strcmp(text_chars(&file->name), GRADEBOOK_TABLE_NAME) == 0;
}

static void render_files(Folder *folder, const Gradebook *book, const MissedQuestions *missed)
{
    ResultFiles *files = &folder->now;
    FolderNames names = {0};
    gradebook_folders(book, &names);
    gradebook_table(
        book, &result_files_add(files, "", GRADEBOOK_TABLE_NAME, gradebook_is_table)->contents);
    /* An existing list is emptied if nothing is missed any more. */
    if (missed->count > 0 ||
        (!book->is_exam && result_file_exists(path_of(folder, GRADEBOOK_MISSED_NAME))))
        missed_table(
            missed, book,
            &result_files_add(files, "", GRADEBOOK_MISSED_NAME, missed_is_table)->contents);
    for (uint32_t i = 0; i < names.count; i++) {
        const GradeReport *paper = &book->papers.items[i];
        const char *student = text_chars(&names.items[i]);
        grade_report_text(
            paper, &result_files_add(files, student, REPORT_NAME, grade_report_is_text)->contents);
        grade_report_results(
            paper, SCORES_VISIBLE, 0,
            &result_files_add(files, student, RESULTS_NAME, grade_report_is_results)->contents);
    }
    for (uint32_t i = 0; i < files->count; i++) {
        ResultFile *file = &files->items[i];
        file->checksum = hash_bytes(HASH_START, text_chars(&file->contents), file->contents.size);
    }
    result_files_sort(files);
    folder_names_deinit(&names);
}

static FileState state_of(Folder *folder, const ResultFile *file)
{
    ByteWriter bytes = {0};
    const char *path = path_of(folder, text_chars(&file->name));
    if (!result_file_exists(path)) return FILE_REPLACEABLE;
    uint64_t written = result_files_checksum(&folder->before, file), found = CHECKSUM_UNKNOWN;
    if (file_load(path, RESULT_SIZE_MAX, &bytes, NULL))
        found = hash_bytes(HASH_START, bytes.bytes, bytes.size);
    bytes_deinit(&bytes);
    if (found == file->checksum) return FILE_CURRENT;
    if (written == CHECKSUM_UNKNOWN) return FILE_UNVERIFIED;
    if (found != written) return written == file->checksum ? FILE_EDITED : FILE_CONFLICTING;
    bool loses_rows = folder->counts[FILE_OBSOLETE] > 0 && is_table(file);
    return loses_rows ? FILE_OBSOLETE : FILE_REPLACEABLE;
}

/* --- writing --- */

static Text parent_of(const char *path)
{
    Text parent = {0};
    text_append_bytes(&parent, path, (uint32_t)(text_file_name(path) - path - 1));
    return parent;
}

static bool make_parent(const char *path, Error *err)
{
    Text parent = parent_of(path);
    bool ok = output_make_folder(text_chars(&parent), err);
    text_deinit(&parent);
    return ok;
}

static bool check_file(Folder *folder, const ResultFile *file, Error *err)
{
    struct stat about;
    FileState state = state_of(folder, file);
    if (state == FILE_CURRENT || state == FILE_EDITED) return true;
    const char *path = path_of(folder, text_chars(&file->name));
    Text parent = parent_of(path);
    bool ok = true;
    if (stat(text_chars(&parent), &about) == 0) {
        if (!S_ISDIR(about.st_mode))
            ok = error_set(
                err,
                "%s is a file, and a folder of that name is needed; choose another folder with -o",
                text_chars(&parent));
        else if (result_files_find(&folder->before, file)) ok = output_check(path, err);
        else ok = output_check_own(path, file->is_own, err);
    }
    text_deinit(&parent);
    return ok;
}

static bool make_earlier(Folder *folder, Error *err)
{
    struct stat about;
    uint32_t number = 0;
    if (folder->earlier.size > 0) return true;
    do {
        text_clear(&folder->earlier);
        text_append(&folder->earlier, "%s/" GRADEBOOK_EARLIER_NAME "/%u", folder->path, ++number);
    } while (lstat(text_chars(&folder->earlier), &about) == 0);
    return make_parent(text_chars(&folder->earlier), err) &&
           output_make_folder(text_chars(&folder->earlier), err);
}

static void count_file(Folder *folder, const char *name, FileState state)
{
    Text *names = &folder->names[state];
    if (folder->counts[state]++ < NAMES_SHOWN)
        text_append(names, "%s%s", names->size > 0 ? ", " : "", name);
}

static bool move_to_earlier(Folder *folder, const char *name, FileState state, Error *err)
{
    if (!make_earlier(folder, err)) return false;
    Text target = {0};
    text_append(&target, "%s/%s", text_chars(&folder->earlier), name);
    const char *source = path_of(folder, name);
    bool ok = make_parent(text_chars(&target), err);
    if (ok && rename(source, text_chars(&target)) != 0)
        ok = error_set(err, "%s cannot be moved to %s: %s; choose another folder with -o", source,
                       text_chars(&target), strerror(errno));
    if (ok) count_file(folder, name, state);
    text_deinit(&target);
    return ok;
}

static bool move_if_obsolete(Folder *folder, const ResultFile *file, Error *err)
{
    const char *name = text_chars(&file->name);
    if (result_files_find(&folder->now, file) || !result_file_exists(path_of(folder, name)))
        return true;
    if (!move_to_earlier(folder, name, FILE_OBSOLETE, err)) return false;
    Text parent = parent_of(path_of(folder, name));
    (void)rmdir(text_chars(&parent)); /* it stays if it has other files */
    text_deinit(&parent);
    return true;
}

/* Unlike grade_read_table, it does not protect the file from being replaced. */
static bool load_text(const char *path, Text *text, Error *err)
{
    ByteWriter bytes = {0};
    SourceProblem ignored;
    bool ok = file_load(path, RESULT_SIZE_MAX, &bytes, err) &&
              (source_text_read((Slice){(const char *)bytes.bytes, (uint32_t)bytes.size}, text,
                                &ignored) ||
               error_set(err, "it is not CSV in a known encoding"));
    bytes_deinit(&bytes);
    return ok;
}

static bool merge_table(Folder *folder, const ResultFile *file, Text *merged)
{
    ByteWriter base = {0};
    Text edited = {0}, conflicts = {0};
    Error why = {"its unedited copy " BASE_NAME " is missing or changed"};
    const char *path = path_of(folder, BASE_NAME);
    bool ok = result_file_exists(path) && file_load(path, RESULT_SIZE_MAX, &base, NULL) &&
              hash_bytes(HASH_START, base.bytes, base.size) ==
                  result_files_checksum(&folder->before, file);
    path = path_of(folder, GRADEBOOK_TABLE_NAME);
    ok = ok && load_text(path, &edited, &why) &&
         gradebook_merge(folder->book, (Slice){(const char *)base.bytes, (uint32_t)base.size},
                         slice_of(text_chars(&edited)), merged, &conflicts, &why);
    if (!ok)
        text_append(
            folder->warnings,
            "Your edits of %s could not be merged: %s. Copy them from %s/" GRADEBOOK_TABLE_NAME
            "\n",
            path, why.text, text_chars(&folder->earlier));
    if (conflicts.size > 0)
        text_append(folder->warnings, "Check your edits in %s:\n%s", path, text_chars(&conflicts));
    bytes_deinit(&base);
    text_deinit(&edited);
    text_deinit(&conflicts);
    return ok;
}

static bool replace_file(Folder *folder, const ResultFile *file, FileState state, Error *err)
{
    const char *name = text_chars(&file->name);
    Text merged = {0};
    if (state == FILE_CONFLICTING && is_table(file)) {
        if (!make_earlier(folder, err)) return false;
        if (merge_table(folder, file, &merged)) state = FILE_MERGED;
    }
    const Text *contents = state == FILE_MERGED ? &merged : &file->contents;
    bool ok = state == FILE_REPLACEABLE || move_to_earlier(folder, name, state, err);
    const char *path = path_of(folder, name);
    ok =
        ok && make_parent(path, err) && file_write(path, text_chars(contents), contents->size, err);
    text_deinit(&merged);
    return ok;
}

static bool write_file(Folder *folder, const ResultFile *file, Error *err)
{
    const char *name = text_chars(&file->name);
    FileState state = state_of(folder, file);
    if (state == FILE_EDITED) count_file(folder, name, state);
    else if (state != FILE_CURRENT && !replace_file(folder, file, state, err)) return false;
    return !is_table(file) || file_write(path_of(folder, BASE_NAME), text_chars(&file->contents),
                                         file->contents.size, err);
}

static bool write_checksums(Folder *folder, WriteStage stage, Error *err)
{
    Text list = {0};
    result_files_list(&folder->now, &folder->before, stage, &list);
    bool ok = file_write(path_of(folder, GRADE_CHECKSUMS_NAME), text_chars(&list), list.size, err);
    text_deinit(&list);
    return ok;
}

static bool write_files(Folder *folder, Error *err)
{
    bool ok = true;
    for (uint32_t i = 0; ok && i < folder->now.count; i++)
        ok = check_file(folder, &folder->now.items[i], err);
    ok = ok && output_make_folder(folder->path, err);
    /* First, because "anna" and "Anna" are one folder on some file systems. */
    for (uint32_t i = 0; ok && i < folder->before.count; i++)
        ok = move_if_obsolete(folder, &folder->before.items[i], err);
    ok = ok && write_checksums(folder, STAGE_BEGUN, err);
    for (uint32_t i = 0; ok && i < folder->now.count; i++)
        ok = write_file(folder, &folder->now.items[i], err);
    return ok && write_checksums(folder, STAGE_COMPLETE, err);
}

static void print_changes(Folder *folder)
{
    static const char *const sentences[FILE_STATE_COUNT] = {
        [FILE_EDITED] = "Edited files whose results have not changed stay in",
        [FILE_CONFLICTING] =
            "Edited files have new results, which lack your edits. Your versions moved to",
        [FILE_MERGED] = "Your edits are merged into the new table. Your version is kept in",
        [FILE_UNVERIFIED] =
            "Files that may contain edits have new results. The old versions moved to",
        [FILE_OBSOLETE] = "Results of students who are no longer graded moved to"};
    for (FileState state = FILE_EDITED; state < FILE_STATE_COUNT; state++) {
        uint32_t count = folder->counts[state];
        if (count == 0) continue;
        if (count > NAMES_SHOWN)
            text_append(&folder->names[state], " and %u more", count - NAMES_SHOWN);
        report_line("%s %s: %s", sentences[state],
                    state == FILE_EDITED ? folder->path : text_chars(&folder->earlier),
                    text_chars(&folder->names[state]));
    }
}

bool grade_folder_write(const char *path, const Gradebook *book, const MissedQuestions *missed,
                        Text *warnings, Error *err)
{
    Folder folder = {.path = path, .book = book, .warnings = warnings};
    render_files(&folder, book, missed);
    result_files_read(&folder.before, path);
    bool ok = write_files(&folder, err);
    print_changes(&folder);
    result_files_deinit(&folder.before);
    result_files_deinit(&folder.now);
    text_deinit(&folder.earlier);
    text_deinit(&folder.scratch);
    for (size_t i = 0; i < FILE_STATE_COUNT; i++) text_deinit(&folder.names[i]);
    return ok;
}

bool grade_folder_exists(const char *folder)
{
    Text path = {0};
    struct stat about;
    text_append(&path, "%s/" GRADE_CHECKSUMS_NAME, folder);
    bool found = stat(text_chars(&path), &about) == 0;
    text_deinit(&path);
    return found;
}

bool grade_folder_uses_name(const char *name)
{
    return strcmp(name, GRADEBOOK_TABLE_NAME) == 0 || strcmp(name, GRADEBOOK_MISSED_NAME) == 0 ||
           strcmp(name, REPORT_NAME) == 0 || strcmp(name, RESULTS_NAME) == 0;
}
