/* columns.h -- what the rows and columns of a class table are: who the student is, and which question a column answers.
 *
 *     name;answers             Anna;nnyyyynn            headings name the exercises of the scenario
 *     Anna;nnyyyynn                                     without: the student, then the exercises in their order
 *     name;predictions;lost    Anna;bab-c;33            a letter for each question of the run, - for none
 *
 * A heading may also be the question itself, or its number (headings.h). columns.c finds the rows and the students,
 * columns_answers.c the columns with answers. */
#ifndef GRADING_COLUMNS_H
#define GRADING_COLUMNS_H

#include "lua/grading/csv.h"
#include "lua/grading/headings.h"
#include "sim/base/error.h"

typedef enum ColumnKind {
    COLUMN_ABOUT,       /* about the student; copied to the table of grades */
    COLUMN_NAME,        /* the same, and it names the student */
    COLUMN_ANSWER,      /* to one question */
    COLUMN_PREDICTIONS, /* to all predictions, a letter each */
    COLUMN_CHALLENGE    /* the moves for one challenge */
} ColumnKind;

typedef struct Column {
    ColumnKind kind;
    uint32_t question;
    bool is_shared; /* it also answers the other exercises of that name */
    HeadingRole role;
    uint32_t number; /* of "Response 2" */
} Column;

/* What the teacher must know about the table. */
typedef struct ColumnRemark {
    uint32_t line;
    bool is_error; /* answers were not graded; else it only says how the table was read */
    Error text;
} ColumnRemark;

typedef struct AnswerColumns {
    const CsvTable *cells;
    Questions challenges; /* borrowed from the quiz */
    ARRAY_OF(Column) columns;
    ARRAY_OF(uint32_t) students; /* their rows */
    bool has_heading;
    uint32_t heading_row;
    ARRAY_OF(ColumnRemark) remarks;
} AnswerColumns;

typedef enum AnswerFit { FIT_MALFORMED, FIT_WRONG, FIT_RIGHT } AnswerFit;

/* The questions, and how a cell fits one of them. */
typedef struct ColumnQuiz {
    const Questions *questions;
    AnswerFit (*fit)(void *state, uint32_t question, const char *cell);
    void *state;
    /* Knobs too. They are found only by their headings, never by their positions. */
    Questions challenges;
} ColumnQuiz;

/* False and *err, which begins with the line, when the table has no student or no column with answers. */
bool columns_read(AnswerColumns *sheet, const CsvTable *cells, const ColumnQuiz *quiz, Error *err);
void columns_deinit(AnswerColumns *sheet);
const char *columns_heading(const AnswerColumns *sheet, uint32_t column); /* "" without headings */
/* The name, or else the e-mail address or number; "" when the row has none. */
void columns_student(const AnswerColumns *sheet, uint32_t row, Text *out);
/* The same with the e-mail address and number: equal for two submissions of one student. */
void columns_identity(const AnswerColumns *sheet, uint32_t row, Text *out);
bool columns_column_answers(const Column *column, const Questions *questions, uint32_t question);
/* The challenge that a heading names, or QUESTION_NONE. */
uint32_t columns_find_challenge(const Questions *challenges, const char *heading);
/* An empty cell, or the "-" that Moodle writes for it. */
bool columns_is_blank(const char *cell);

/* --- between columns.c and columns_answers.c --- */

/* Gives columns to the questions that their headings name; returns how many. */
uint32_t columns_match_headings(AnswerColumns *sheet, const Questions *questions);
/* Gives columns to questions by their position, and reports each column that looks like an answer and has none. */
bool columns_match_others(AnswerColumns *sheet, const ColumnQuiz *quiz, Error *err);
/* The exercise of which this heading may be a misspelling; NULL if there is none. */
const char *columns_near_name(const Questions *questions, const char *heading);

#endif
