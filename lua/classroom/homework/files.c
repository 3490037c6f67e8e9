/* files.c -- classifies the files of a class by their contents, not by their names (homework.h). */
#include "lua/classroom/exam/record.h"
#include "lua/classroom/grading/cells.h"
#include "lua/classroom/homework/homework.h"
#include "lua/syntax/source_text.h"

#include <string.h>

static void describe_foreign(HomeworkFile *file, const Text *bytes, const Text *text)
{
    ExamRecord exam = {0};
    exam_record_read(&exam, text_chars(text));
    file->is_exam = exam.seed_line > 0;
    exam_record_deinit(&exam);
    const char *name = text_file_name(text_chars(&file->path));
    if (file->is_exam) {
        error_set(&file->problem, "it is a recorded exam; grade exams in a folder of their own");
    } else if (strncmp(text_chars(bytes), "PK\x03\x04", 4) == 0) {
        error_set(&file->problem, "it is an archive or a document; unpack any hand-in file in it");
    } else if (strstr(name, ".slotscope") && strstr(name, ".json")) {
        file->status = HAND_IN_DAMAGED;
        error_set(&file->problem, "it is empty or damaged; it must be handed in again");
    }
}

void homework_add_file(Homework *homework, const char *path, const Text *bytes, bool is_read)
{
    Text text = {0};
    SourceProblem ignored;
    array_push(NULL, &homework->files, (HomeworkFile){0});
    HomeworkFile *file = &homework->files.items[homework->files.count - 1];
    text_append(&file->path, "%s", path);
    if (!source_text_read_pasted((Slice){text_chars(bytes), bytes->size}, &text, &ignored)) {
        text_clear(&text);
        text_append(&text, "%s", text_chars(bytes));
    }
    if (text_chars(&text)[strspn(text_chars(&text), " \t\n")] == '<') { /* Moodle's online text */
        Text html = text;
        text = (Text){0};
        cells_html_to_text(text_chars(&html), &text);
        text_deinit(&html);
    }
    file->status = hand_in_read(&file->contents, text_chars(&text), &file->problem);
    if (file->status == HAND_IN_FOREIGN) describe_foreign(file, bytes, &text);
    if (file->status == HAND_IN_DAMAGED && bytes->size > HAND_IN_SIZE_MAX)
        error_set(&file->problem, "it exceeds %u MiB; hand in each lesson separately",
                  HAND_IN_SIZE_MAX >> 20);
    if (!is_read) error_set(&file->problem, "it cannot be read; check its type and permissions");
    text_deinit(&text);
}

void homework_deinit(Homework *homework)
{
    for (uint32_t i = 0; i < homework->students.count; i++) {
        grade_report_deinit(&homework->students.items[i].paper);
        grade_report_deinit(&homework->students.items[i].withheld);
        text_deinit(&homework->students.items[i].key);
        text_deinit(&homework->students.items[i].files);
        array_deinit(NULL, &homework->students.items[i].uploads);
        text_deinit(&homework->students.items[i].notices);
        for (uint32_t k = 0; k < homework->students.items[i].work.count; k++)
            array_deinit(NULL, &homework->students.items[i].work.items[k].open);
        array_deinit(NULL, &homework->students.items[i].work);
    }
    for (uint32_t i = 0; i < homework->files.count; i++) {
        hand_in_deinit(&homework->files.items[i].contents);
        text_deinit(&homework->files.items[i].path);
        text_deinit(&homework->files.items[i].account);
        text_deinit(&homework->files.items[i].account_name);
    }
    array_deinit(NULL, &homework->students);
    array_deinit(NULL, &homework->files);
    grade_report_deinit(&homework->unread);
}
