/* accounts.c -- finds the accounts that learning platforms put into the paths of their downloads (homework.h).
 *
 *   Moodle   Anna Berg_4711_assignsubmission_file/NAME
 *   Canvas   berganna_4711_98765_NAME or berganna_LATE_4711_98765_NAME: the name, the user and the upload
 *
 * Students name their own files like those of Canvas, as in db2_3_20261234_Yara.json. So that pattern counts only if
 * the contents of the files confirm it. */
#include "lua/classroom/grading/students.h"
#include "lua/classroom/homework/homework.h"

#include <stdio.h>
#include <string.h>

#define ID_SIZE       24
#define WORD_SIZE_MIN 2

typedef struct CanvasFile {
    HomeworkFile *file;
    Text name; /* the "berganna" of berganna_4711_98765_a.json, normalised for comparison */
    char user[ID_SIZE], upload[ID_SIZE];
    /* 1 if the file name fits the student named inside the file, -1 if it does not, and 0 if no student is named. */
    int vote;
} CanvasFile;
typedef ARRAY_OF(CanvasFile) CanvasFiles;

static bool find_moodle_account(HomeworkFile *file)
{
    const char *path = text_chars(&file->path), *end = strstr(path, "_assignsubmission_"), *start;
    Text folder = {0};
    if (!end) return false;
    for (start = end; start > path && start[-1] != '/';) start--;
    text_append_bytes(&folder, start, (uint32_t)(end - start));
    student_key(text_chars(&folder), &file->account);
    text_deinit(&folder);
    return true;
}

/* Returns whether a word of the student's name begins or ends `joined`, in which Canvas joins the last and first
 * names. */
static bool has_word_of(const Text *joined, const char *student)
{
    Text key = {0};
    bool found = false;
    student_key(student, &key);
    for (const char *word = text_chars(&key); *word; word += strspn(word, " ,-")) {
        size_t size = strcspn(word, " ,-");
        found |= size >= WORD_SIZE_MIN && size <= joined->size &&
                 (memcmp(joined->chars, word, size) == 0 ||
                  memcmp(joined->chars + joined->size - size, word, size) == 0);
        word += size;
    }
    text_deinit(&key);
    return found;
}

static void add_if_like_canvas(CanvasFiles *files, HomeworkFile *file)
{
    CanvasFile found = {.file = file};
    Text name = {0};
    int size = 0;
    const char *start = text_file_name(text_chars(&file->path)), *end = strchr(start, '_');
    if (!end) return;
    const char *numbers = strncmp(end, "_LATE_", 6) == 0 ? end + 5 : end;
    if (sscanf(numbers, "_%20[0-9]_%20[0-9]_%n", found.user, found.upload, &size) != 2 ||
        size == 0 || strlen(found.upload) < 4)
        return;
    text_append_bytes(&name, start, (uint32_t)(end - start));
    student_key(text_chars(&name), &found.name);
    if (file->contents.student.size > 0)
        found.vote = has_word_of(&found.name, text_chars(&file->contents.student)) ? 1 : -1;
    array_push(NULL, files, found);
    text_deinit(&name);
}

/* Decides whether Canvas, not a student, made a file name like berganna_4711_98765_a.json (name, user ID, upload ID).
 * It did not if that upload ID occurs with another user ID. Otherwise "berganna" must fit the student named inside at
 * least half of its files; if they name nobody, one such fit anywhere in the class suffices. */
static bool is_from_canvas(const CanvasFiles *files, const CanvasFile *file)
{
    int votes = 0;
    bool has_vote = false, is_any_confirmed = false;
    for (uint32_t i = 0; i < files->count; i++) {
        const CanvasFile *other = &files->items[i];
        if (strcmp(file->upload, other->upload) == 0 && strcmp(file->user, other->user) != 0)
            return false;
        is_any_confirmed |= other->vote > 0;
        if (strcmp(text_chars(&file->name), text_chars(&other->name)) != 0) continue;
        votes += other->vote;
        has_vote |= other->vote != 0;
    }
    return has_vote ? votes >= 0 : is_any_confirmed;
}

void homework_find_accounts(Homework *homework)
{
    CanvasFiles files = {0};
    for (uint32_t i = 0; i < homework->files.count; i++) {
        if (!find_moodle_account(&homework->files.items[i]))
            add_if_like_canvas(&files, &homework->files.items[i]);
    }
    for (uint32_t i = 0; i < files.count; i++) {
        const CanvasFile *file = &files.items[i];
        if (is_from_canvas(&files, file))
            text_append(&file->file->account, "%s_%s", text_chars(&file->name), file->user);
    }
    for (uint32_t i = 0; i < files.count; i++) text_deinit(&files.items[i].name);
    array_deinit(NULL, &files);
}
