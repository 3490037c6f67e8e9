/* answers.h -- These functions extract one student's answers from a row of a class table or from a submitted text, so
 * that both are graded by the same code. */
#ifndef GRADING_ANSWERS_H
#define GRADING_ANSWERS_H

#include "lua/classroom/grading/columns.h"
#include "lua/classroom/grading/grade_report.h"

typedef struct Answer {
    bool is_asked;  /* the question is graded, even if the student left it blank */
    bool is_letter; /* the answer is one letter from a series of choices such as "bab-c" */
    Text text;
    bool is_second_letter;
    Text second; /* set if two columns answer this question differently: the second one's text */
} Answer;
/* There is one Answer for each question, followed by one for each knob or challenge. */
typedef ARRAY_OF(Answer) Answers;

/* Fills *answers, which must be empty, from a student's row of the table. Format errors go to the report *paper. */
void answers_from_row(Answers *answers, const Questions *questions, const AnswerColumns *sheet,
                      uint32_t row, GradeReport *paper);
/* Fills *answers, which must be empty, from a submitted text with lines such as "lost = 33". The scenario alone decides
 * which questions are graded, so an omitted answer counts as blank. */
void answers_from_text(Answers *answers, const ColumnQuiz *quiz, const char *text,
                       GradeReport *paper);
/* Returns whether the text has exactly one letter for each multiple-choice prediction, as in "bab-c". */
bool answers_are_letters(const Questions *questions, const char *text);
void answers_deinit(Answers *answers);

#endif
