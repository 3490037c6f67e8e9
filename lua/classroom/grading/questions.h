/* questions.h -- Questions lists what a run has asked: its exercises in order, and then its predictions. They are plain
 * data, so the readers of tables need no Lua. */
#ifndef GRADING_QUESTIONS_H
#define GRADING_QUESTIONS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

#define QUESTION_NONE UINT32_MAX

typedef struct Question {
    Text name, question;
    Text choices;    /* of a prediction, one a line; "" for an exercise */
    Text cards;      /* of an exercise, one a line; or "" */
    Text label;      /* of a knob; or "" */
    uint32_t most;   /* the maximum points; 0 for a prediction of which no choice came true */
    uint32_t number; /* identifies the question in lua/host/judge.h */
    bool is_named;   /* a prediction of a scenario that uses the option `name` */
    uint32_t predictions_before; /* how many the run had asked before this question */
} Question;
typedef ARRAY_OF(Question) Questions;

void questions_deinit(Questions *questions);
uint32_t questions_exercise_count(const Questions *questions);
/* The question that the run asked in the given position, from 0 on. */
uint32_t questions_in_run_order(const Questions *questions, uint32_t position);
/* Appends the names with this separator, as in "lost, share, predictions". */
void questions_append_names(const Questions *questions, const char *separator, Text *out);
/* Returns whether the question is graded in a submitted text. If there are exercises, predictions are graded only if
 * the scenario names them. */
bool questions_counts_in_text(const Questions *questions, uint32_t question);

#endif
