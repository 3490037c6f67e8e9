/* fuzz_class_table.c -- any bytes as the table of a class, and as the answers that one student hands in.
 *
 * A table that is refused has a sentence that says why. One that is accepted has students, and the table of grades
 * written for them is recognized as Slotscope's own. */
#include "tests/fuzz/targets.h"

#include "lua/classroom/grading/answers.h"
#include "lua/classroom/grading/gradebook.h"
#include "lua/syntax/source_text.h"
#include "sim/base/assert.h"

#include <string.h>

#define INPUT_MAX 4096

static void add_question(Questions *questions, const char *name, const char *text,
                         const char *choices)
{
    Question question = {.most = *choices ? 1 : 3, .predictions_before = *choices == '\0'};
    text_append(&question.name, "%s", name);
    text_append(&question.question, "%s", text);
    text_append(&question.choices, "%s", choices);
    array_push(NULL, questions, question);
}

static AnswerFit fit(void *state, uint32_t exercise, const char *cell)
{
    (void)state;
    if (strcmp(cell, exercise == 0 ? "nyn" : "33") == 0) return FIT_RIGHT;
    return strlen(cell) == 3 - exercise ? FIT_WRONG : FIT_MALFORMED;
}

static void write_grades(const AnswerColumns *sheet, const Questions *questions)
{
    Gradebook book = {.separator = ';'};
    Text heading = {0}, table = {0};
    FolderNames names = {0};
    text_append(&heading, "%s", columns_heading(sheet, 0));
    array_push(NULL, &book.headings, heading);
    for (uint32_t i = 0; i < sheet->students.count && i < 50; i++) {
        GradeReport paper = {0};
        Answers answers = {0};
        columns_student(sheet, sheet->students.items[i], &paper.student);
        answers_from_row(&answers, questions, sheet, sheet->students.items[i], &paper);
        SIM_ASSERT(!answers.items[2].is_letter || answers.items[2].text.size == 1);
        text_clear(&table);
        grade_report_text(&paper, &table);
        SIM_ASSERT(grade_report_is_text(text_chars(&table)));
        answers_deinit(&answers);
        array_push(NULL, &book.papers, paper);
    }
    text_clear(&table);
    gradebook_table(&book, &table);
    SIM_ASSERT(book.papers.count > 0 && gradebook_is_table(text_chars(&table)));
    gradebook_folders(&book, &names);
    for (uint32_t i = 0; i < names.count; i++)
        SIM_ASSERT(names.items[i].chars[0] != '.' && !strchr(names.items[i].chars, '/'));
    folder_names_deinit(&names);
    text_deinit(&table);
    gradebook_deinit(&book);
}

static void read_text(const Text *text)
{
    CsvTable cells;
    AnswerColumns sheet;
    Error err = {{0}};
    GradeReport paper = {0};
    Answers answers = {0};
    Questions questions = {0};
    ColumnQuiz quiz = {.questions = &questions, .fit = fit};
    add_question(&questions, "layouts", "Which layouts survive? A letter for each: y or n.", "");
    add_question(&questions, "lost", "How many writes are lost?", "");
    add_question(&questions, "prediction 1", "Who wins the vote?", "n1\nn2");
    csv_read(&cells, text_chars(text), text->size);
    if (columns_read(&sheet, &cells, &quiz, &err)) write_grades(&sheet, &questions);
    else SIM_ASSERT(err.text[0] != '\0');
    answers_from_text(&answers, &quiz, text_chars(text), &paper);
    answers_deinit(&answers);
    grade_report_deinit(&paper);
    columns_deinit(&sheet);
    csv_deinit(&cells);
    questions_deinit(&questions);
}

int fuzz_class_table(const uint8_t *bytes, size_t size)
{
    Text text = {0};
    SourceProblem problem;
    if (size <= INPUT_MAX &&
        source_text_read_table((Slice){(const char *)bytes, (uint32_t)size}, &text, &problem))
        read_text(&text);
    text_deinit(&text);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_class_table(bytes, size);
}
