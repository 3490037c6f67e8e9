/* answers.h -- what one student has answered, from a row of a class table or from the text of a submission. */
#ifndef GRADING_ANSWERS_H
#define GRADING_ANSWERS_H

#include "lua/classroom/grading/columns.h"
#include "lua/classroom/grading/grade_report.h"

typedef struct Answer {
    bool is_asked;  /* the question counts, even if the text is empty */
    bool is_letter; /* one character of "bab-c" */
    Text text;
    bool is_second_letter;
    Text second; /* another text from a second column for this question; it may mean the same */
} Answer;
/* One for each question, and then one for each knob or challenge. */
typedef ARRAY_OF(Answer) Answers;

/* Both fill *answers, which is empty before, and add errors of form to the paper. */
void answers_from_row(Answers *answers, const Questions *questions, const AnswerColumns *sheet,
                      uint32_t row, GradeReport *paper);
/* Lines such as "lost = 33". The same questions count whatever the text has. */
void answers_from_text(Answers *answers, const ColumnQuiz *quiz, const char *text,
                       GradeReport *paper);
/* Has the text exactly one letter for each prediction, as in "bab-c"? */
bool answers_are_letters(const Questions *questions, const char *text);
void answers_deinit(Answers *answers);

#endif
