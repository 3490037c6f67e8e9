/* accounts.c -- finds the accounts that learning platforms put into the paths of their downloads, and compares them
 * with the platform's table of the class (homework.h).
 *
 *   Moodle   Anna Berg_4711_assignsubmission_file/NAME, or with "_" in place of "/"
 *   Canvas   berganna_4711_98765_NAME or berganna_LATE_4711_98765_NAME: the name, the user and the upload
 *
 * Students name their own files like those of Canvas, as in db2_3_20261234_Yara.json. So that pattern counts only if
 * the table or the other files confirm it. */
#include "lua/classroom/grading/students.h"
#include "lua/classroom/homework/homework.h"
#include "sim/base/text/scan.h"

#include <stdio.h>
#include <string.h>

#define ID_SIZE       24
#define WORD_SIZE_MIN 2
#define MOODLE_MARK   "_assignsubmission_"

typedef struct CanvasFile {
    HomeworkFile *file;
    Slice name;     /* the "berganna" of berganna_4711_98765_a.json */
    uint32_t start; /* of the "a.json" in the path */
    char user[ID_SIZE], upload[ID_SIZE];
    /* 1 if the file name fits the student named inside the file, -1 if it does not, and 0 if no student is named. */
    int vote;
    bool is_contradicted;
} CanvasFile;
typedef ARRAY_OF(CanvasFile) CanvasFiles;

/* Returns whether a word of the student's name begins or ends `other`. Canvas joins the last and first names. */
static bool has_word_of(Slice other, const char *student)
{
    Text name = {0}, key = {0}, joined = {0};
    bool found = false;
    text_append_bytes(&name, other.chars, other.size);
    student_key(text_chars(&name), &joined);
    student_key(student, &key);
    for (const char *word = text_chars(&key); *word; word += strspn(word, " ,-")) {
        size_t size = strcspn(word, " ,-");
        found |= size >= WORD_SIZE_MIN && size <= joined.size &&
                 (memcmp(joined.chars, word, size) == 0 ||
                  memcmp(joined.chars + joined.size - size, word, size) == 0);
        word += size;
    }
    found |= strcmp(text_chars(&key), text_chars(&joined)) == 0;
    text_deinit(&name);
    text_deinit(&key);
    text_deinit(&joined);
    return found;
}

static void set_account(HomeworkFile *file, Slice account, Slice name, uint32_t start)
{
    text_append_bytes(&file->account, account.chars, account.size);
    text_append_bytes(&file->account_name, name.chars, name.size);
    file->name_start = start;
}

static bool find_moodle_account(HomeworkFile *file)
{
    const char *path = text_chars(&file->path), *end = strstr(path, MOODLE_MARK), *id = end;
    if (!end) return false;
    while (id > path && scan_is_digit(id[-1])) id--;
    if (id == end || id == path || id[-1] != '_') return false;
    const char *start = id - 1, *own = end + strlen(MOODLE_MARK);
    while (start > path && start[-1] != '/') start--;
    own += strspn(own, SCAN_LOWER);
    own += *own == '_';
    own += *own == '/';
    set_account(file, (Slice){id, (uint32_t)(end - id)}, (Slice){start, (uint32_t)(id - 1 - start)},
                (uint32_t)(own - path));
    return true;
}

/* Reads what follows the name in a file name of Canvas. Returns the student's own file name, or NULL. A text that was
 * typed into the platform has no upload. */
static const char *read_canvas_ids(const char *at, CanvasFile *found)
{
    int size = 0;
    if (strncmp(at, "_LATE_", 6) == 0 || strncmp(at, "_late_", 6) == 0) at += 5;
    if (sscanf(at, "_%20[0-9]_%n", found->user, &size) != 1 || size == 0) return NULL;
    at += size;
    size = 0;
    found->upload[0] = '\0';
    if (strcmp(at, "text.html") == 0 || strcmp(at, "link.html") == 0) return at;
    bool has_upload = sscanf(at, "%20[0-9]_%n", found->upload, &size) == 1 && size > 4;
    return has_upload ? at + size : NULL;
}

static void add_if_like_canvas(CanvasFiles *files, HomeworkFile *file)
{
    CanvasFile found = {.file = file};
    const char *path = text_chars(&file->path), *start = text_file_name(path);
    for (const char *end = strchr(start, '_'); end; end = strchr(end + 1, '_')) {
        const char *own = read_canvas_ids(end, &found);
        if (!own) continue;
        found.name = (Slice){start, (uint32_t)(end - start)};
        found.start = (uint32_t)(own - path);
        if (file->contents.student.size > 0)
            found.vote = has_word_of(found.name, text_chars(&file->contents.student)) ? 1 : -1;
        array_push(NULL, files, found);
        return;
    }
}

/* In a download of Canvas, an upload has one user, and a user has one name. */
static bool is_contradicted(const CanvasFiles *files, const CanvasFile *file)
{
    for (uint32_t i = 0; i < files->count; i++) {
        const CanvasFile *other = &files->items[i];
        if (strcmp(file->user, other->user) == 0
                ? !slice_equal(file->name, other->name)
                : file->upload[0] && strcmp(file->upload, other->upload) == 0)
            return true;
    }
    return false;
}

/* Decides whether Canvas, not a student, made a file name like berganna_4711_98765_a.json. It did if "berganna" fits
 * the student named inside at least half of its files. A student may type a name in another script, so it also suffices
 * that most files of the class are named so, unless they name students and none of these fits. */
static bool is_from_canvas(const CanvasFiles *files, const CanvasFile *file, uint32_t all)
{
    int own_votes = 0;
    uint32_t alike = 0;
    bool has_own_vote = false, has_vote = false, has_fit = false;
    for (uint32_t i = 0; i < files->count; i++) {
        const CanvasFile *other = &files->items[i];
        if (other->is_contradicted) continue;
        alike++;
        has_vote |= other->vote != 0;
        has_fit |= other->vote > 0;
        if (!slice_equal(file->name, other->name)) continue;
        own_votes += other->vote;
        has_own_vote |= other->vote != 0;
    }
    return (has_own_vote ? own_votes >= 0 : has_fit) || (2 * alike > all && (has_fit || !has_vote));
}

void homework_find_accounts(Homework *homework)
{
    CanvasFiles files = {0};
    for (uint32_t i = 0; i < homework->files.count; i++) {
        if (!find_moodle_account(&homework->files.items[i]))
            add_if_like_canvas(&files, &homework->files.items[i]);
    }
    for (uint32_t i = 0; i < files.count; i++)
        files.items[i].is_contradicted = is_contradicted(&files, &files.items[i]);
    for (uint32_t i = 0; i < files.count; i++) {
        const CanvasFile *file = &files.items[i];
        bool is_listed = roster_find(homework->roster, file->user) && homework->roster->is_canvas;
        if (is_listed ||
            (!file->is_contradicted && is_from_canvas(&files, file, homework->files.count)))
            set_account(file->file, slice_of(file->user), file->name, file->start);
    }
    array_deinit(NULL, &files);
}

/* Moodle names the folder of a group by the group's ID, which can equal that of some participant. */
static const RosterStudent *find_listed(const Homework *homework, const Student *student)
{
    const RosterStudent *listed = roster_find(homework->roster, student->account);
    if (!listed || homework->roster->is_canvas) return listed;
    return has_word_of(slice_of(student->account_name), text_chars(&listed->name)) ? listed : NULL;
}

void homework_apply_roster(Homework *homework)
{
    const Roster *roster = homework->roster;
    for (uint32_t i = 0; roster && i < homework->students.count; i++) {
        Student *student = &homework->students.items[i];
        const RosterStudent *listed = find_listed(homework, student);
        if (listed) {
            text_clear(&student->paper.student);
            text_append(&student->paper.student, "%s", text_chars(&listed->name));
            continue;
        }
        student->account = "";
        homework_error(&student->paper, text_chars(&student->files),
                       "the platform's table has no such account and name; export it again, or "
                       "copy these points to the student's row of marks.csv");
    }
    for (uint32_t i = 0; roster && i < roster->students.count; i++) {
        const RosterStudent *listed = &roster->students.items[i];
        if (homework_student_of_account(homework, listed->account)) continue;
        Student *student = homework_add_student(homework, text_chars(&listed->name));
        student->account = listed->account;
        student->paper.is_ungraded = student->paper.is_absent = true;
        homework_note(student, "", "nothing was handed in");
    }
}
