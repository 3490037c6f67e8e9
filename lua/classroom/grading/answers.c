/* answers.c -- see answers.h. */
#include "lua/classroom/grading/answers.h"

#include "lua/classroom/grading/words.h"

#include <string.h>

/* Limits the bytes of notes in a student's report, since each unrelated line of a long submission would add one. */
#define NOTES_MAX 2000

void answers_deinit(Answers *answers)
{
    for (uint32_t i = 0; i < answers->count; i++) {
        text_deinit(&answers->items[i].text);
        text_deinit(&answers->items[i].second);
    }
    array_deinit(NULL, answers);
}

static void begin(Answers *answers, uint32_t count)
{
    while (answers->count < count) array_push(NULL, answers, (Answer){.is_asked = false});
}

/* Reads answers such as "bab-c", a letter or "-" for each multiple-choice prediction. A wrong count adds an error to
 * the student's report; too few are padded with "-". Returns false if the text is blank or has too many letters. */
static bool read_letters(const Questions *questions, const char *text, Text *letters,
                         GradeReport *paper)
{
    uint32_t count = questions->count - questions_exercise_count(questions);
    for (const char *at = text; *at; at++) {
        if (!strchr(" ,;\"'", *at)) text_append_bytes(letters, strchr("?_", *at) ? "-" : at, 1);
    }
    if (columns_is_blank(text_chars(letters))) return false;
    if (letters->size != count)
        grade_report_add_error(
            paper, "predictions=%s: expected a letter for each of %u questions, or - for no answer",
            text, count);
    while (letters->size < count) text_append(letters, "-");
    return letters->size == count;
}

bool answers_are_letters(const Questions *questions, const char *text)
{
    Text letters = {0};
    GradeReport paper = {0};
    bool fits = read_letters(questions, text, &letters, &paper) && paper.errors.size == 0;
    grade_report_deinit(&paper);
    text_deinit(&letters);
    return fits;
}

/* --- a row --- */

/* Merges a table cell into the answer. A quiz form may have several columns for a question; each student fills one. */
static void take_cell(Answer *answer, const Answer *cell)
{
    const char *text = text_chars(&cell->text);
    answer->is_asked = true;
    if (columns_is_blank(text)) return;
    if (answer->text.size == 0) {
        answer->is_letter = cell->is_letter;
        text_append(&answer->text, "%s", text);
    } else if (answer->second.size == 0 && !words_same(text_chars(&answer->text), text)) {
        answer->is_second_letter = cell->is_letter;
        text_append(&answer->second, "%s", text);
    }
}

static void check_row(const AnswerColumns *sheet, uint32_t number, GradeReport *paper)
{
    const CsvRow *row = &sheet->cells->rows.items[number];
    if (row->has_open_quote)
        grade_report_add_error(paper,
                               "a quotation mark is unmatched; remove it or add the closing one");
    else if (row->used > sheet->columns.count)
        grade_report_add_error(
            paper,
            "%u cells, but %u columns; put an answer that contains \"%c\" in quotation marks",
            row->used, sheet->columns.count, sheet->cells->separator);
}

void answers_from_row(Answers *answers, const Questions *questions, const AnswerColumns *sheet,
                      uint32_t row, GradeReport *paper)
{
    uint32_t exercises = questions_exercise_count(questions);
    begin(answers, questions->count + sheet->challenges.count);
    check_row(sheet, row, paper);
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        const char *text = csv_at(sheet->cells, row, i);
        Text letters = {0};
        Answer cell = {.is_letter = column->kind == COLUMN_PREDICTIONS};
        bool has_letters = cell.is_letter && read_letters(questions, text, &letters, paper);
        for (uint32_t k = 0; k < questions->count; k++) {
            if (!columns_column_answers(column, questions, k)) continue;
            text_clear(&cell.text);
            if (has_letters) text_append_bytes(&cell.text, letters.chars + k - exercises, 1);
            if (!cell.is_letter) text_append(&cell.text, "%s", text);
            take_cell(&answers->items[k], &cell);
        }
        if (column->kind == COLUMN_CHALLENGE) {
            text_append(&cell.text, "%s", text);
            take_cell(&answers->items[questions->count + column->question], &cell);
        }
        text_deinit(&cell.text);
        text_deinit(&letters);
    }
}

/* --- a text --- */

typedef struct Reader {
    const ColumnQuiz *quiz;
    uint32_t exercises;
    Answers *answers;
    GradeReport *paper;
    Text bare; /* the last submitted line without "NAME ="; one that looks like an answer wins */
    uint32_t lines;
} Reader;

/* Sets the answer to a question. If the submitted text answers it several times, the last answer counts. */
static void replace(Reader *reader, uint32_t question, const char *text, uint32_t size)
{
    const ColumnQuiz *quiz = reader->quiz;
    uint32_t count = quiz->questions->count;
    const Question *asked = question < count ? &quiz->questions->items[question]
                                             : &quiz->challenges.items[question - count];
    Text *answer = &reader->answers->items[question].text;
    if (size == 0) return;
    if (answer->size > 0 && (answer->size != size || memcmp(answer->chars, text, size) != 0) &&
        reader->paper->note.size < NOTES_MAX)
        grade_report_add_note(reader->paper, "%s has several answers; the last one is graded.",
                              text_chars(&asked->name));
    text_clear(answer);
    text_append_bytes(answer, text, size);
}

static void take_letters(Reader *reader, const char *text)
{
    Text letters = {0};
    bool ok = read_letters(reader->quiz->questions, text, &letters, reader->paper);
    for (uint32_t i = 0; ok && i < letters.size; i++) {
        replace(reader, i, letters.chars + i, letters.chars[i] != '-');
        reader->answers->items[i].is_letter = true;
    }
    text_deinit(&letters);
}

/* Stores the answer to the question with this name. Returns false if no graded question has the name. */
static bool take_named(Reader *reader, const char *name, const char *text)
{
    const Questions *questions = reader->quiz->questions;
    bool is_known = reader->exercises == 0 && words_same(name, "predictions");
    if (is_known) take_letters(reader, text);
    for (uint32_t i = 0; i < questions->count; i++) {
        if (!reader->answers->items[i].is_asked ||
            heading_match(name, &questions->items[i]) < MATCH_DECORATED)
            continue;
        replace(reader, i, text, (uint32_t)strlen(text));
        reader->answers->items[i].is_letter = false;
        is_known = true;
    }
    uint32_t challenge = columns_find_challenge(&reader->quiz->challenges, name);
    if (is_known || challenge == QUESTION_NONE) return is_known;
    replace(reader, questions->count + challenge, text, (uint32_t)strlen(text));
    return true;
}

static void note_unknown(Reader *reader, const char *name)
{
    const char *near = columns_near_name(reader->quiz->questions, name);
    if (reader->paper->note.size >= NOTES_MAX) return;
    if (near && !words_same(near, name))
        grade_report_add_note(reader->paper, "\"%s\" is not an exercise; did you mean \"%s\"?",
                              name, near);
    else grade_report_add_note(reader->paper, "\"%s\" is not an exercise.", name);
}

/* Handles a submitted line without "NAME =". It is taken as the answer only if the scenario has at most one exercise. A
 * line that does not look like an answer, such as a greeting, does not replace an earlier one. */
static void take_bare(Reader *reader, const char *text)
{
    const ColumnQuiz *quiz = reader->quiz;
    if (reader->exercises > 1) {
        if (reader->paper->note.size < NOTES_MAX)
            grade_report_add_note(reader->paper, "This line has no answer: %s", text);
        return;
    }
    bool is_well_formed = reader->exercises == 1 ? quiz->fit(quiz->state, 0, text) != FIT_MALFORMED
                                                 : text[strspn(text, "abcdeABCDE12345-, ")] == '\0';
    if (!is_well_formed && reader->bare.size > 0) return;
    text_clear(&reader->bare);
    text_append(&reader->bare, "%s", text);
}

static char *trim(char *start)
{
    start += strspn(start, " \t");
    for (size_t size = strlen(start); size > 0 && strchr(" \t", start[size - 1]);)
        start[--size] = '\0';
    return start;
}

/* Reads "lost = 33" or "lost: 33". The name may be the text of a question, which can itself contain a colon. */
static void read_assignment(Reader *reader, char *line)
{
    line = trim(line);
    char *first = strpbrk(line, "=:"), *last = first;
    if (*line == '\0') return;
    if (!first) {
        take_bare(reader, line);
        return;
    }
    while (strpbrk(last + 1, "=:")) last = strpbrk(last + 1, "=:");
    char sign = *first;
    *first = '\0';
    if (take_named(reader, line, first + 1 + strspn(first + 1, " \t"))) return;
    *first = sign;
    *last = '\0';
    if (last > first && take_named(reader, line, trim(last + 1))) return;
    *first = '\0';
    note_unknown(reader, trim(line));
}

/* Reads the answers in a submitted line, which may be a whole command: "slotscope run 15 --set a=1 --set b=2". */
static void read_line(Reader *reader, char *line)
{
    static const char option[] = "--set ";
    line = trim(line);
    if (*line == '\0' || *line == '#') return;
    reader->lines++;
    char *comment = strstr(line, " # ");
    if (comment) *comment = '\0';
    char *at = strstr(line, option);
    if (!at) read_assignment(reader, line);
    while (at) {
        char *start = at + strlen(option), *end = strstr(start, " --");
        at = end ? strstr(end, option) : NULL;
        if (end) *end = '\0';
        read_assignment(reader, start);
    }
}

void answers_from_text(Answers *answers, const ColumnQuiz *quiz, const char *text,
                       GradeReport *paper)
{
    Text line = {0};
    const Questions *questions = quiz->questions;
    Reader reader = {quiz, questions_exercise_count(questions), answers, paper, {0}, 0};
    begin(answers, questions->count + quiz->challenges.count);
    for (uint32_t i = 0; i < answers->count; i++)
        answers->items[i].is_asked =
            i >= questions->count || questions_counts_in_text(questions, i);
    while (*text != '\0') {
        size_t size = strcspn(text, "\n");
        text_clear(&line);
        text_append_bytes(&line, text, (uint32_t)size);
        if (size > 0) read_line(&reader, line.chars);
        text += size + (text[size] == '\n');
    }
    const char *first =
        reader.exercises > 0 ? text_chars(&questions->items[0].name) : "predictions";
    bool is_answered = false;
    for (uint32_t i = 0; i < answers->count; i++) is_answered |= answers->items[i].text.size > 0;
    if (!is_answered && reader.bare.size > 0) take_named(&reader, first, text_chars(&reader.bare));
    if (reader.lines == 0)
        grade_report_add_note(
            paper, "No answer was submitted. Submit a file answers.txt with this line: %s = ...",
            first);
    text_deinit(&reader.bare);
    text_deinit(&line);
}
