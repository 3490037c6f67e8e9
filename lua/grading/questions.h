/* questions.h -- what a run has asked: its exercises in their order, then its predictions. */
#ifndef GRADING_QUESTIONS_H
#define GRADING_QUESTIONS_H

#include "sim/base/array.h"
#include "sim/base/text.h"
#include "sim/trace/trace.h"

#define QUESTION_NONE UINT32_MAX

typedef struct Question {
    Text name, question;
    Text choices;                /* of a prediction, one a line; "" for an exercise */
    uint32_t most;               /* points; 0 for a prediction of which nothing came true */
    uint32_t answer;             /* of a prediction: the choice that came true, 1.. */
    uint32_t predictions_before; /* how many the run had asked before this question */
} Question;
typedef ARRAY_OF(Question) Questions;

/* Adds the predictions of a run that is over. */
void questions_add_predictions(Questions *questions, const Trace *trace);
void questions_deinit(Questions *questions);
uint32_t questions_exercise_count(const Questions *questions);
/* The question that the run asked in the given position, from 0 on. */
uint32_t questions_in_run_order(const Questions *questions, uint32_t position);
/* "lost, share, predictions", with this separator. */
void questions_append_names(const Questions *questions, const char *separator, Text *out);

/* The choice that a student means, 1..: by its text, its letter or its number. 0: none of them. */
uint32_t question_choice(const Question *question, const char *given);
/* The same for one character of "bab-c", which is never the text of a choice. */
uint32_t question_choice_by_letter(const Question *question, char letter);

#endif
