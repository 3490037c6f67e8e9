/* columns.h -- what the rows and columns of a class table are: who the student is, and which question a column answers.
 *
 *     name;answers             Anna;nnyyyynn            headings name the exercises of the scenario
 *     Anna;nnyyyynn                                     without: the student, then the exercises in their order
 *     name;predictions;lost    Anna;bab-c;33            a letter for each question of the run, - for none
 *
 * A heading may also be the question itself, or its number (headings.h). columns.c finds the rows and the students,
 * columns_answers.c the columns with answers. columns_shuffled.c, columns_grid.c and columns_cells.c rewrite the
 * layouts of course systems, in a copy of the table, so that a column holds plain answers to one question. */
#ifndef GRADING_COLUMNS_H
#define GRADING_COLUMNS_H

#include "lua/classroom/grading/csv.h"
#include "lua/classroom/grading/headings.h"
#include "sim/base/error.h"

#define COLUMN_NONE  UINT32_MAX
#define STUDENTS_MAX 10000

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
    uint32_t number;     /* of "Response 2" */
    bool is_companion;   /* the points or feedback for another column */
    bool is_in_grid;     /* it answers one card, until the grid is joined */
    uint32_t card;       /* from 1 on */
    bool is_by_position; /* its label names no card */
} Column;

/* What the teacher must know about the table. */
typedef struct ColumnRemark {
    uint32_t line;
    bool is_error; /* answers were not graded; else it only says how the table was read */
    Error text;
} ColumnRemark;

typedef struct AnswerColumns {
    const CsvTable *cells; /* the caller's, or `rewritten` */
    CsvTable *rewritten;
    bool is_shuffled;     /* so the position of a question means nothing */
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

/* --- between the files columns*.c --- */

Error *columns_add_remark(AnswerColumns *sheet, bool is_error); /* about the row of headings */
void columns_set_cell(AnswerColumns *sheet, uint32_t row, uint32_t column, const char *text);
/* The question that a text names best, or QUESTION_NONE. */
uint32_t columns_find_question(const AnswerColumns *sheet, const Questions *questions,
                               const char *text);
/* The column "Question 2" for "Response 2", or COLUMN_NONE. */
uint32_t columns_question_column(const AnswerColumns *sheet, uint32_t response);
/* "4711: Who wins?", followed by its points. */
bool columns_is_canvas(const AnswerColumns *sheet, uint32_t column);
/* Call it before any cell is set. False and *err if the rows have different questions. */
bool columns_unshuffle(AnswerColumns *sheet, const Questions *questions, Error *err);
void columns_match_grids(AnswerColumns *sheet, const Questions *questions);
/* Moves the answers of each grid into its first column. */
void columns_join_grids(AnswerColumns *sheet, const Questions *questions);
void columns_clean_cells(AnswerColumns *sheet, const ColumnQuiz *quiz);

/* Gives columns to the questions that their headings name; returns how many. */
uint32_t columns_match_headings(AnswerColumns *sheet, const Questions *questions);
/* Gives columns to questions by their position, and reports each column that looks like an answer and has none. */
bool columns_match_others(AnswerColumns *sheet, const ColumnQuiz *quiz, Error *err);
/* The exercise of which this heading may be a misspelling; NULL if there is none. */
const char *columns_near_name(const Questions *questions, const char *heading);

#endif
