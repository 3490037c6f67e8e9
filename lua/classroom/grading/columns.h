/* columns.h -- This module interprets a class table, such as the export of a quiz: it finds the rows of the students,
 * the columns that identify them, and the question that each other column answers.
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
    COLUMN_ABOUT,       /* information about the student; copied to the table of grades */
    COLUMN_NAME,        /* the student's name; also copied to the table of grades */
    COLUMN_ANSWER,      /* answers one question */
    COLUMN_PREDICTIONS, /* answers all multiple-choice predictions, with a letter for each */
    COLUMN_CHALLENGE    /* a student's try at one challenge or knob */
} ColumnKind;

typedef struct Column {
    ColumnKind kind;
    uint32_t question;
    bool is_shared; /* the column answers every exercise that has the same name as `question` */
    HeadingRole role;
    uint32_t number;     /* the 2 of a heading such as "Response 2"; or 0 */
    bool is_companion;   /* the column holds the points or feedback for another column */
    bool is_in_grid;     /* one of several columns, one per item of an exercise, to be joined */
    uint32_t card;       /* which item (card) of the exercise the column answers, from 1 */
    bool is_by_position; /* its heading names no item of the exercise, so its position decides */
} Column;

/* A message to the teacher about the table. */
typedef struct ColumnRemark {
    uint32_t line;
    bool is_error; /* true: some answers were not graded; false: the message is only informative */
    Error text;
} ColumnRemark;

typedef struct AnswerColumns {
    /* The class table: the original, or a private copy once a cell is changed. */
    const CsvTable *cells;
    CsvTable *rewritten;
    bool is_shuffled;     /* each student's row has the questions in an order of its own */
    Questions challenges; /* the scenario's challenges and knobs; borrowed from the ColumnQuiz */
    ARRAY_OF(Column) columns;
    ARRAY_OF(uint32_t) students; /* the row of each student */
    bool has_heading;
    uint32_t heading_row;
    ARRAY_OF(ColumnRemark) remarks;
} AnswerColumns;

typedef enum AnswerFit { FIT_MALFORMED, FIT_WRONG, FIT_RIGHT } AnswerFit;

/* The questions of a scenario, and a function that judges a cell as the answer to one of them. */
typedef struct ColumnQuiz {
    const Questions *questions;
    AnswerFit (*fit)(void *state, uint32_t question, const char *cell);
    void *state;
    /* The challenges and knobs. Their columns are found only by heading, never by position. */
    Questions challenges;
} ColumnQuiz;

/* Classifies the rows and columns. Returns false and sets *err, which begins with the line number, if the table has no
 * student or no column with answers. */
[[nodiscard]] bool columns_read(AnswerColumns *sheet, const CsvTable *cells, const ColumnQuiz *quiz,
                                Error *err);
void columns_deinit(AnswerColumns *sheet);
/* Returns the heading of a column, or "" if the table has no row of headings. */
const char *columns_heading(const AnswerColumns *sheet, uint32_t column);
/* Appends the student's name, or else the e-mail address or student number; nothing if the row has none. */
void columns_student(const AnswerColumns *sheet, uint32_t row, Text *out);
/* Appends the name, e-mail address and student number, which are equal for two submissions of one student. */
void columns_identity(const AnswerColumns *sheet, uint32_t row, Text *out);
bool columns_column_answers(const Column *column, const Questions *questions, uint32_t question);
/* Returns the index of the challenge or knob that a column heading names, or QUESTION_NONE. */
uint32_t columns_find_challenge(const Questions *challenges, const char *heading);
/* Returns true for an empty cell, and for the "-" that Moodle writes instead. */
bool columns_is_blank(const char *cell);

/* --- between the files columns*.c --- */

/* Adds a message for the teacher about the row of headings, and returns its text for the caller to fill in. */
Error *columns_add_remark(AnswerColumns *sheet, bool is_error);
void columns_set_cell(AnswerColumns *sheet, uint32_t row, uint32_t column, const char *text);
/* Returns the index of the question whose name or wording matches `text` best, or QUESTION_NONE. */
uint32_t columns_find_question(const AnswerColumns *sheet, const Questions *questions,
                               const char *text);
/* Given a column headed "Response 2", returns the column headed "Question 2"; COLUMN_NONE if there is none. */
uint32_t columns_question_column(const AnswerColumns *sheet, uint32_t response);
/* Returns whether the column has the layout of Canvas: a heading such as "4711: Who wins?", followed by a column of
 * points. */
bool columns_is_canvas(const AnswerColumns *sheet, uint32_t column);
/* For a quiz that shuffled its questions, reorders each student's row so that a column always answers one question.
 * Call it before changing any cell. Returns false and sets *err if the rows have different questions. */
[[nodiscard]] bool columns_unshuffle(AnswerColumns *sheet, const Questions *questions, Error *err);
void columns_match_grids(AnswerColumns *sheet, const Questions *questions);
/* Google Forms exports a grid question as a column for each item. This joins their answers in the first column. */
void columns_join_grids(AnswerColumns *sheet, const Questions *questions);
void columns_clean_cells(AnswerColumns *sheet, const ColumnQuiz *quiz);

/* Assigns each column to the question that its heading names, and returns how many were assigned. */
uint32_t columns_match_headings(AnswerColumns *sheet, const Questions *questions);
/* Assigns the columns whose headings name no question to questions by their position. Adds a message for the teacher
 * about each column that seems to hold answers but matches no question. */
[[nodiscard]] bool columns_match_others(AnswerColumns *sheet, const ColumnQuiz *quiz, Error *err);
/* Returns the name of the exercise of which this heading may be a misspelling; NULL if there is none. */
const char *columns_near_name(const Questions *questions, const char *heading);

#endif
