/* programs.c -- assigns a class's program files to students, and finds the file that starts each (homework.h). */
#include "lua/classroom/homework/homework.h"
#include "sim/base/text/scan.h"

/* Without an account, each subfolder is a student's, and so are the files of the top folder that share a stem. */
static Student *student_of_path(Homework *homework, HomeworkFile *file, const char *folder)
{
    Text name = {};
    Student *found = nullptr;
    Slice path = slice_of(text_chars(&file->path));
    uint32_t start = scan_over(path, (uint32_t)strlen(folder), "/");
    const char *top = path.chars + start, *slash = strchr(top, '/'), *dot = strrchr(top, '.');
    const char *end = slash ? slash : dot && dot > top ? dot : path.chars + path.size;
    file->name_start = slash ? (uint32_t)(slash + 1 - path.chars) : start;
    text_append_bytes(&name, top, (uint32_t)(end - top));
    for (uint32_t i = 0; i < homework->students.count; i++) {
        Student *student = &homework->students.items[i];
        if (!*student->account &&
            strcmp(text_chars(&student->paper.student), text_chars(&name)) == 0)
            found = student;
    }
    if (!found) found = homework_add_student(homework, text_chars(&name));
    text_deinit(&name);
    return found;
}

void homework_find_programs(Homework *homework, const char *folder)
{
    for (uint32_t i = 0; i < homework->files.count; i++) {
        HomeworkFile *file = &homework->files.items[i];
        Student *student = file->account.size == 0
                               ? student_of_path(homework, file, folder)
                               : homework_student_of_account(homework, text_chars(&file->account));
        if (!student) student = homework_add_student(homework, text_chars(&file->account_name));
        homework_give_file(student, file);
    }
}

const char *homework_own_name(const HomeworkFile *file)
{
    return text_chars(&file->path) + file->name_start;
}

/* How well a student's file stands for a word such as "client.py". Canvas renames a second upload to "client-1.py". */
static uint32_t likeness(const char *name, const char *word)
{
    const char *base = text_file_name(word), *ending = strrchr(base, '.');
    if (strcmp(name, word) == 0) return 4;
    if (!ending || !scan_ends(slice_of(name), ending)) return 0;
    if (strcmp(text_file_name(name), base) == 0) return 3;
    return strncmp(text_file_name(name), base, (size_t)(ending - base)) == 0 ? 2 : 1;
}

uint32_t homework_find_program(const Student *student, const char *word, const char **name)
{
    uint32_t best = 1, count = 0;
    if (!strpbrk(word, "./") || strpbrk(word, " :\\") || scan_is_in(*word, "-/")) return 0;
    if (strncmp(word, "./", 2) == 0) word += 2;
    for (uint32_t i = 0; i < student->uploads.count; i++) {
        const char *own = homework_own_name(student->uploads.items[i]);
        uint32_t rank = likeness(own, word);
        if (rank < best) continue;
        count = rank > best ? 1 : count + 1;
        best = rank;
        *name = own;
    }
    return count;
}
