/* questions.h -- Questions lists what a run has asked: its exercises in order, and then its predictions. They are plain
 * data, so the readers of tables need no Lua. */
#ifndef GRADING_QUESTIONS_H
#define GRADING_QUESTIONS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

#define QUESTION_NONE UINT32_MAX

typedef struct Question {
    Text name, question;
    Text choices;    /* the choices of a prediction, one on each line; "" for an exercise */
    Text cards;      /* the items of an exercise that has several, one on each line; or "" */
    Text label;      /* the caption beside a knob's control; "" for other questions */
    uint32_t most;   /* the maximum points; 0 for a prediction of which no choice came true */
    uint32_t number; /* the question's number for script_question and script_judge */
    bool is_named;   /* a prediction in a scenario that names its predictions for grading */
    uint32_t predictions_before; /* the number of prediction questions asked before this one */
} Question;
typedef ARRAY_OF(Question) Questions;

void questions_deinit(Questions *questions);
uint32_t questions_exercise_count(const Questions *questions);
/* Returns the index in `questions`, which lists exercises first, of the one that the run asked at `position`. */
uint32_t questions_in_run_order(const Questions *questions, uint32_t position);
/* Appends the names of the questions, joined by `separator`, as in "lost, share, predictions". */
void questions_append_names(const Questions *questions, const char *separator, Text *out);
/* Returns whether the question is graded when answers come as a text file. If the scenario has exercises, its
 * predictions (multiple-choice questions about the run) are graded only if it gives them names. */
bool questions_counts_in_text(const Questions *questions, uint32_t question);

#endif
