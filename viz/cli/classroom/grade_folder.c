/* grade_folder.c -- see grade_folder.h. */
#include "viz/cli/classroom/grade_folder.h"

#include "lua/classroom/grading/merge.h"
#include "lua/syntax/source_text.h"
#include "sim/base/hash/hash.h"
#include "viz/cli/classroom/grade_staging.h"
#include "viz/os/files.h"
#include "viz/os/report.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define NAMES_SHOWN       10
#define WARNINGS_SIZE_MAX (1u << 20)

typedef enum FileState {
    FILE_CURRENT,     /* the file on disk already has the new contents */
    FILE_REPLACEABLE, /* the file is absent, or nobody has edited it since `grade` wrote it */
    FILE_EDITED,      /* the teacher has edited it, and the grades in it have not changed */
    FILE_CONFLICTING, /* the teacher has edited it, and the grades in it have changed */
    FILE_MERGED,      /* the grades have changed, and the teacher's edits were merged in */
    FILE_UNVERIFIED,  /* it differs from the new contents, and no checksum shows if it was edited */
    FILE_OBSOLETE,    /* it has grades of a student who is no longer graded */
    FILE_STATE_COUNT
} FileState;

typedef struct Step {
    FileState state;
    uint64_t found; /* the checksum of the file on disk when `state` was determined */
} Step;

typedef struct Folder {
    const char *path;
    const Gradebook *book;
    Text *warnings;
    ResultFiles before, now;
    ARRAY_OF(Step) steps; /* for each file to be written, the state of its old version on disk */
    ARRAY_OF(ino_t) obsolete; /* the inodes of the files of students who are no longer graded */
    Staging staging;
    Text earlier; /* this run's backup folder, such as "earlier/2"; empty until it is needed */
    /* The path of marks.csv in a backup folder, if an interrupted `grade` of Slotscope 1.1 left it there. */
    Text displaced;
    Text table; /* marks.csv as this run leaves it, if it has edits of the teacher */
    Text scratch;
    uint32_t counts[FILE_STATE_COUNT];
    Text names[FILE_STATE_COUNT]; /* for each state, the first NAMES_SHOWN file names, to print */
} Folder;

/* --- the new files and their states --- */

/* Returns the path of a file in the folder, which is valid until the next call. */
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
    /* An existing missed.csv is emptied if no question is missed any more. */
    if (missed->count > 0 ||
        (!book->is_exam && result_file_exists(path_of(folder, GRADEBOOK_MISSED_NAME))))
        missed_table(
            missed, book,
            &result_files_add(files, "", GRADEBOOK_MISSED_NAME, missed_is_table)->contents);
    if (book->roster)
        result_files_add(files, "", GRADEBOOK_UPLOAD_NAME, NULL); /* see render_upload */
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

/* Returns the checksum of a file in the folder, or CHECKSUM_UNKNOWN if it cannot be read. */
static uint64_t checksum_of(Folder *folder, const char *name)
{
    ByteWriter bytes = {0};
    const char *path = path_of(folder, name);
    uint64_t checksum = CHECKSUM_UNKNOWN;
    if (result_file_exists(path) && file_load(path, RESULT_SIZE_MAX, &bytes, NULL))
        checksum = hash_bytes(HASH_START, bytes.bytes, bytes.size);
    bytes_deinit(&bytes);
    return checksum;
}

/* Has `file` no old version on disk? A dropped student's file at a path that differs only in case does not count. */
static bool is_absent(Folder *folder, const ResultFile *file)
{
    struct stat about;
    if (stat(path_of(folder, text_chars(&file->name)), &about) != 0 || !S_ISREG(about.st_mode))
        return true;
    if (result_files_find(&folder->before, file)) return false;
    for (uint32_t i = 0; i < folder->obsolete.count; i++) {
        if (folder->obsolete.items[i] == about.st_ino) return true;
    }
    return false;
}

static FileState state_of(Folder *folder, const ResultFile *file, uint64_t found)
{
    if (is_absent(folder, file)) return FILE_REPLACEABLE;
    uint64_t written = result_files_checksum(&folder->before, file);
    if (found == file->checksum) return FILE_CURRENT;
    if (written == CHECKSUM_UNKNOWN) return FILE_UNVERIFIED;
    if (found != written) return written == file->checksum ? FILE_EDITED : FILE_CONFLICTING;
    bool loses_rows = folder->counts[FILE_OBSOLETE] > 0 && is_table(file);
    return loses_rows ? FILE_OBSOLETE : FILE_REPLACEABLE;
}

static bool is_obsolete(Folder *folder, const ResultFile *old)
{
    return !result_files_find(&folder->now, old) &&
           result_file_exists(path_of(folder, text_chars(&old->name)));
}

/* --- the folder `earlier` --- */

static uint32_t next_earlier_number(Folder *folder)
{
    char name[32];
    struct stat about;
    uint32_t number = 0;
    do snprintf(name, sizeof(name), GRADEBOOK_EARLIER_NAME "/%u", ++number);
    while (lstat(path_of(folder, name), &about) == 0);
    return number;
}

/* Returns the backup path for the old version of a file, such as "earlier/2/marks.csv". */
static Text earlier_name(Folder *folder, const char *name)
{
    Text kept = {0};
    if (folder->earlier.size == 0)
        text_append(&folder->earlier, GRADEBOOK_EARLIER_NAME "/%u", next_earlier_number(folder));
    text_append(&kept, "%s/%s", text_chars(&folder->earlier), name);
    return kept;
}

/* Recovers from an interrupted `grade` of Slotscope 1.1, which erased the checksum of marks.csv and moved the file to a
 * backup folder before writing the new one. The unedited copy (GRADE_BASE_NAME) provides the missing checksum. */
static void recover_table_of_1_1(Folder *folder)
{
    ResultFile wanted = {0};
    text_append(&wanted.name, GRADEBOOK_TABLE_NAME);
    ResultFile *table = result_files_find(&folder->before, &wanted);
    text_deinit(&wanted.name);
    if (!table || table->checksum != CHECKSUM_UNKNOWN) return;
    table->checksum = checksum_of(folder, GRADE_BASE_NAME);
    if (table->checksum == CHECKSUM_UNKNOWN ||
        result_file_exists(path_of(folder, GRADEBOOK_TABLE_NAME)))
        return;
    for (uint32_t number = next_earlier_number(folder) - 1; number > 0; number--) {
        text_append(&folder->displaced, GRADEBOOK_EARLIER_NAME "/%u/" GRADEBOOK_TABLE_NAME, number);
        if (result_file_exists(path_of(folder, text_chars(&folder->displaced)))) return;
        text_clear(&folder->displaced);
    }
}

/* --- staging, which changes no result --- */

static Text parent_of(const char *path)
{
    Text parent = {0};
    text_append_bytes(&parent, path, (uint32_t)(text_file_name(path) - path - 1));
    return parent;
}

static bool make_parents(Folder *folder, const char *name, Error *err)
{
    bool ok = true;
    for (const char *slash = strchr(name, '/'); ok && slash; slash = strchr(slash + 1, '/')) {
        text_clear(&folder->scratch);
        text_append(&folder->scratch, "%s/%.*s", folder->path, (int)(slash - name), name);
        ok = output_make_folder(text_chars(&folder->scratch), err);
    }
    return ok;
}

static bool check_file(Folder *folder, const ResultFile *file, Error *err)
{
    struct stat about;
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

static void count_file(Folder *folder, const char *name, FileState state)
{
    Text *names = &folder->names[state];
    if (folder->counts[state]++ < NAMES_SHOWN)
        text_append(names, "%s%s", names->size > 0 ? ", " : "", name);
}

static Slice slice_of_bytes(const ByteWriter *bytes)
{
    return (Slice){(const char *)bytes->bytes, (uint32_t)bytes->size};
}

/* Merges the teacher's edits in `table` into the new marks.csv. `kept` names the backup of the edited table. */
static bool merge_table(Folder *folder, const ResultFile *file, Slice table, const char *kept,
                        Text *merged)
{
    ByteWriter base = {0};
    Text edited = {0}, conflicts = {0};
    SourceProblem ignored;
    Error why = {"its unedited copy " GRADE_BASE_NAME " is missing or changed"};
    bool ok =
        checksum_of(folder, GRADE_BASE_NAME) == result_files_checksum(&folder->before, file) &&
        file_load(path_of(folder, GRADE_BASE_NAME), RESULT_SIZE_MAX, &base, NULL) &&
        (source_text_read_table(table, &edited, &ignored) ||
         error_set(&why, "it is not CSV in a known encoding")) &&
        gradebook_merge(folder->book, slice_of_bytes(&base), slice_of(text_chars(&edited)), merged,
                        &conflicts, &why);
    const char *path = path_of(folder, GRADEBOOK_TABLE_NAME);
    if (!ok)
        text_append(folder->warnings,
                    "Your edits of %s could not be merged: %s. Copy them from %s/%s\n", path,
                    why.text, folder->path, kept);
    if (conflicts.size > 0)
        text_append(folder->warnings, "Check your edits in %s:\n%s", path, text_chars(&conflicts));
    bytes_deinit(&base);
    text_deinit(&edited);
    text_deinit(&conflicts);
    return ok;
}

/* Stages the new marks.csv, with the teacher's edits if possible, and a backup of the old one. The backup is a copy, so
 * that marks.csv always exists. */
static bool stage_table(Folder *folder, const ResultFile *file, FileState *state, Error *err)
{
    ByteWriter old = {0};
    Text merged = {0}, kept = earlier_name(folder, GRADEBOOK_TABLE_NAME);
    const char *source =
        folder->displaced.size > 0 ? text_chars(&folder->displaced) : GRADEBOOK_TABLE_NAME;
    bool ok = file_load(path_of(folder, source), RESULT_SIZE_MAX, &old, err) &&
              staging_add(&folder->staging, text_chars(&kept), slice_of_bytes(&old), err);
    if (ok && *state == FILE_CONFLICTING &&
        merge_table(folder, file, slice_of_bytes(&old), text_chars(&kept), &merged))
        *state = FILE_MERGED;
    const Text *contents = *state == FILE_MERGED ? &merged : &file->contents;
    text_append(&folder->table, "%s", text_chars(&merged));
    ok = ok && staging_add(&folder->staging, GRADEBOOK_TABLE_NAME,
                           (Slice){text_chars(contents), contents->size}, err);
    bytes_deinit(&old);
    text_deinit(&merged);
    text_deinit(&kept);
    return ok;
}

static bool is_replaced(FileState state)
{
    return state != FILE_CURRENT && state != FILE_EDITED;
}

static bool stage_file(Folder *folder, const ResultFile *file, Error *err)
{
    const char *name = text_chars(&file->name);
    Slice contents = {text_chars(&file->contents), file->contents.size};
    Step step = {.found = checksum_of(folder, name)};
    step.state = is_table(file) && folder->displaced.size > 0 ? FILE_CONFLICTING
                                                              : state_of(folder, file, step.found);
    bool ok = !is_table(file) || staging_add(&folder->staging, GRADE_BASE_NAME, contents, err);
    if (ok && is_replaced(step.state))
        ok = check_file(folder, file, err) &&
             (is_table(file) && step.state != FILE_REPLACEABLE
                  ? stage_table(folder, file, &step.state, err)
                  : staging_add(&folder->staging, name, contents, err));
    if (step.state >= FILE_EDITED) count_file(folder, name, step.state);
    array_push(NULL, &folder->steps, step);
    return ok;
}

/* Fills in the platform's table from marks.csv, which precedes it in the sorted files, and so has been staged. */
static bool render_upload(Folder *folder, ResultFile *upload, Error *err)
{
    uint32_t at = 0;
    while (!is_table(&folder->now.items[at])) at++;
    const Text *table = folder->table.size > 0 ? &folder->table : &folder->now.items[at].contents;
    if (folder->steps.items[at].state == FILE_EDITED) {
        ByteWriter bytes = {0};
        SourceProblem problem;
        const char *path = path_of(folder, GRADEBOOK_TABLE_NAME);
        bool ok = file_load(path, RESULT_SIZE_MAX, &bytes, err) &&
                  (source_text_read_table(slice_of_bytes(&bytes), &folder->table, &problem) ||
                   error_set(err, "%s: %s", path, problem.what.text));
        bytes_deinit(&bytes);
        if (!ok) return false;
        table = &folder->table;
    }
    roster_fill(folder->book->roster, slice_of(text_chars(table)), &upload->contents,
                folder->warnings);
    upload->checksum = hash_bytes(HASH_START, upload->contents.chars, upload->contents.size);
    return true;
}

/* Removes the temporary files that a killed run has left beside these results. */
static void remove_orphans(Folder *folder, const ResultFiles *files)
{
    Text last = {0};
    for (uint32_t i = 0; i < files->count; i++) {
        Text parent = parent_of(path_of(folder, text_chars(&files->items[i].name)));
        if (strcmp(text_chars(&parent), text_chars(&last)) != 0)
            output_remove_orphans(text_chars(&parent));
        text_deinit(&last);
        last = parent;
    }
    text_deinit(&last);
}

static bool stage_files(Folder *folder, Error *err)
{
    struct stat about;
    remove_orphans(folder, &folder->before);
    remove_orphans(folder, &folder->now);
    for (uint32_t i = 0; i < folder->before.count; i++) {
        const char *name = text_chars(&folder->before.items[i].name);
        if (!is_obsolete(folder, &folder->before.items[i])) continue;
        count_file(folder, name, FILE_OBSOLETE);
        if (stat(path_of(folder, name), &about) == 0)
            array_push(NULL, &folder->obsolete, about.st_ino);
    }
    for (uint32_t i = 0; i < folder->now.count; i++) {
        ResultFile *file = &folder->now.items[i];
        bool is_upload = strcmp(text_chars(&file->name), GRADEBOOK_UPLOAD_NAME) == 0;
        if ((is_upload && !render_upload(folder, file, err)) || !stage_file(folder, file, err))
            return false;
    }
    if (folder->warnings->size > 0 && !staging_add(&folder->staging, GRADE_WARNINGS_NAME,
                                                   slice_of(text_chars(folder->warnings)), err))
        return false;
    for (uint32_t i = 0; i < folder->now.count; i++) {
        if (!make_parents(folder, text_chars(&folder->now.items[i].name), err)) return false;
    }
    return true;
}

/* Fails if a file to be replaced has changed during grading: the folder's lock does not stop a spreadsheet program. */
static bool check_unchanged(Folder *folder, Error *err)
{
    for (uint32_t i = 0; i < folder->now.count; i++) {
        const char *name = text_chars(&folder->now.items[i].name);
        const Step *step = &folder->steps.items[i];
        if (is_replaced(step->state) && checksum_of(folder, name) != step->found)
            return error_set(err,
                             "%s was changed during grading, so nothing was written; grade again",
                             path_of(folder, name));
    }
    return true;
}

/* --- installing --- */

static bool move_to_earlier(Folder *folder, const char *name, Error *err)
{
    Text kept = earlier_name(folder, name), target = {0};
    text_append(&target, "%s/%s", folder->path, text_chars(&kept));
    bool ok = make_parents(folder, text_chars(&kept), err);
    const char *source = path_of(folder, name);
    if (ok && rename(source, text_chars(&target)) != 0)
        ok = error_set(err, "%s cannot be moved to %s: %s; choose another folder with -o", source,
                       text_chars(&target), strerror(errno));
    text_deinit(&kept);
    text_deinit(&target);
    return ok;
}

static bool move_if_obsolete(Folder *folder, const ResultFile *file, Error *err)
{
    const char *name = text_chars(&file->name);
    if (!is_obsolete(folder, file)) return true;
    if (!move_to_earlier(folder, name, err)) return false;
    Text parent = parent_of(path_of(folder, name));
    (void)rmdir(text_chars(&parent)); /* remove the student's folder if it is now empty */
    text_deinit(&parent);
    return true;
}

/* Moves the staged backup of marks.csv, if there is one, and then the new marks.csv to their final paths. */
static bool install_table(Folder *folder, Error *err)
{
    bool ok = true;
    if (folder->earlier.size > 0) {
        Text kept = earlier_name(folder, GRADEBOOK_TABLE_NAME);
        ok = make_parents(folder, text_chars(&kept), err) &&
             staging_install(&folder->staging, text_chars(&kept), err);
        text_deinit(&kept);
    }
    return ok && staging_install(&folder->staging, GRADEBOOK_TABLE_NAME, err);
}

static bool install_files(Folder *folder, Error *err)
{
    bool ok = staging_begin(&folder->staging, &folder->now, err) && check_unchanged(folder, err) &&
              install_table(folder, err);
    for (uint32_t i = 0; ok && i < folder->before.count; i++)
        ok = move_if_obsolete(folder, &folder->before.items[i], err);
    for (uint32_t i = 0; ok && i < folder->now.count; i++) {
        const char *name = text_chars(&folder->now.items[i].name);
        FileState state = folder->steps.items[i].state;
        if (!is_replaced(state) || is_table(&folder->now.items[i])) continue;
        ok = (state == FILE_REPLACEABLE || move_to_earlier(folder, name, err)) &&
             make_parents(folder, name, err) && staging_install(&folder->staging, name, err);
    }
    return ok && staging_finish(&folder->staging, err);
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
                    state == FILE_EDITED ? folder->path
                                         : path_of(folder, text_chars(&folder->earlier)),
                    text_chars(&folder->names[state]));
    }
}

bool grade_folder_write(const char *path, const Gradebook *book, const MissedQuestions *missed,
                        Text *warnings, Error *err)
{
    Folder folder = {.path = path, .book = book, .warnings = warnings};
    bool ok = staging_open(&folder.staging, path, err);
    if (ok) {
        file_read_head(path_of(&folder, GRADE_WARNINGS_NAME), WARNINGS_SIZE_MAX, warnings);
        render_files(&folder, book, missed);
        result_files_read(&folder.before, path);
        recover_table_of_1_1(&folder);
        ok = stage_files(&folder, err) && install_files(&folder, err);
    }
    if (ok) print_changes(&folder);
    staging_close(&folder.staging);
    array_deinit(NULL, &folder.steps);
    array_deinit(NULL, &folder.obsolete);
    text_deinit(&folder.displaced);
    text_deinit(&folder.table);
    result_files_deinit(&folder.before);
    result_files_deinit(&folder.now);
    text_deinit(&folder.earlier);
    text_deinit(&folder.scratch);
    for (size_t i = 0; i < FILE_STATE_COUNT; i++) text_deinit(&folder.names[i]);
    return ok;
}

void grade_folder_forget_warnings(const char *path)
{
    Folder folder = {.path = path};
    unlink(path_of(&folder, GRADE_WARNINGS_NAME));
    text_deinit(&folder.scratch);
}

bool grade_folder_exists(const char *path)
{
    Folder folder = {.path = path};
    bool found = access(path_of(&folder, GRADE_CHECKSUMS_NAME), F_OK) == 0 ||
                 access(path_of(&folder, GRADE_STAGING_NAME), F_OK) == 0;
    text_deinit(&folder.scratch);
    return found;
}

bool grade_folder_uses_name(const char *name)
{
    return strcmp(name, GRADEBOOK_TABLE_NAME) == 0 || strcmp(name, GRADEBOOK_MISSED_NAME) == 0 ||
           strcmp(name, GRADEBOOK_UPLOAD_NAME) == 0 || strcmp(name, REPORT_NAME) == 0 ||
           strcmp(name, RESULTS_NAME) == 0 || strncmp(name, ".slotscope-", 11) == 0 ||
           strncmp(name, ".slotscope.part.", 16) == 0;
}
