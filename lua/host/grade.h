/* grade.h -- These functions extract the answer keys of a run, so that one run can grade a whole class
 * (docs/reference/grading.md).
 *
 * A run that has ended grades any number of answers against its keys. lua/classroom/keys/answer_keys.h makes sure that
 * these keys do not depend on the answers. */
#ifndef HOST_GRADE_H
#define HOST_GRADE_H

#include "lua/host/judge.h"

/* Returns true if the scenario gives a `name` to any of its multiple-choice predictions. */
bool script_names_predictions(Script *script);

/* Call this before the run, so that a malformed answer counts as wrong instead of ending the run. With `asks_retired`,
 * the run finally asks the questions that the lesson with this file name had in release 1.0. */
void script_begin_grading(Script *script, bool asks_retired);
/* Returns true if the scenario read a student's answer with setting() before it had fixed all correct answers. */
bool script_reads_answers(Script *script);

typedef struct AnswerKey {
    Text key; /* describes the correct answers; equal for exercises that accept the same ones */
    Text right, other; /* the correct answer and a different one, in the form that --set takes */
    bool is_guessed; /* it is unclear whether the correct answer is a word or a series of choices */
} AnswerKey;
/* Fills *key with the correct answer to a prediction or exercise. `number` counts the run's questions from 0. */
[[nodiscard]] bool script_answer_key(Script *script, uint32_t number, AnswerKey *key, Error *err);
void answer_key_deinit(AnswerKey *key);

#endif
