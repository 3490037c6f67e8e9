/* retired.h -- These functions decide whether answers are meant for the questions that a lesson had in version 1.0,
 * so that a quiz that a teacher made for that version can still be graded. */
#ifndef KEYS_RETIRED_H
#define KEYS_RETIRED_H

#include "lua/classroom/grading/answers.h"
#include "lua/classroom/keys/answer_keys.h"

/* Finds a lesson's correct answers in version 1.0. Returns false unless its questions have changed since. */
bool retired_open(AnswerKeys *retired, const AnswerKeys *present);
/* These return true if students' answers fit a lesson's questions of version 1.0 better than the present ones. */
bool retired_fits_table(ColumnQuiz retired, ColumnQuiz present, const CsvTable *cells);
bool retired_fits_text(ColumnQuiz retired, ColumnQuiz present, const char *text);
/* Swaps the correct answers of version 1.0 with the present ones, and appends a notice that the old ones are used. */
void retired_swap(AnswerKeys *retired, AnswerKeys *present, Text *notice);

#endif
