/* answers.h -- what one student has answered, from a row of a class table or from the text of a submission. */
#ifndef GRADING_ANSWERS_H
#define GRADING_ANSWERS_H

#include "lua/grading/columns.h"
#include "lua/grading/grade_report.h"

typedef struct Answer {
    bool is_asked;  /* the question counts, even if the text is empty */
    bool is_letter; /* one character of "bab-c" */
    Text text;
} Answer;
typedef ARRAY_OF(Answer) Answers; /* one for each question, and then one for each challenge */

/* Both fill *answers, which is empty before, and add errors of form to the paper. */
void answers_from_row(Answers *answers, const Questions *questions, const AnswerColumns *sheet,
                      uint32_t row, GradeReport *paper);
/* Lines such as "lost = 33". The exercises count; in a scenario without exercises, the predictions do. */
void answers_from_text(Answers *answers, const ColumnQuiz *quiz, const char *text,
                       GradeReport *paper);
void answers_deinit(Answers *answers);

/* The choice of a prediction, 1..; 0 if the answer names none. */
uint32_t answer_choice(const Answer *answer, const Question *question);

#endif
