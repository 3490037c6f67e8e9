/* answers.h -- These functions extract one student's answers from a row of a class table or from a submitted text, so
 * that both are graded by the same code. */
#ifndef GRADING_ANSWERS_H
#define GRADING_ANSWERS_H

#include "lua/classroom/grading/columns.h"
#include "lua/classroom/grading/grade_report.h"

typedef struct Answer {
    bool is_asked;  /* the question counts, even if the text is empty */
    bool is_letter; /* the text is one character of a series such as "bab-c" */
    Text text;
    bool is_second_letter;
    Text second; /* another text from a second column for this question; it may mean the same */
} Answer;
/* There is one Answer for each question, followed by one for each knob or challenge. */
typedef ARRAY_OF(Answer) Answers;

/* Fills *answers, which must be empty, from a row of the table. Errors of format are added to the paper. */
void answers_from_row(Answers *answers, const Questions *questions, const AnswerColumns *sheet,
                      uint32_t row, GradeReport *paper);
/* Like answers_from_row, for a text with lines such as "lost = 33". Which questions count does not depend on the
 * text. */
void answers_from_text(Answers *answers, const ColumnQuiz *quiz, const char *text,
                       GradeReport *paper);
/* Has the text exactly one letter for each prediction, as in "bab-c"? */
bool answers_are_letters(const Questions *questions, const char *text);
void answers_deinit(Answers *answers);

#endif
