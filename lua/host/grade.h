/* grade.h -- These functions extract the answer keys of a run, so that one run can grade a whole class
 * (docs/reference/grading.md).
 *
 * A run that has ended grades any number of answers against its keys. lua/classroom/keys/answer_keys.h makes sure that
 * these keys do not depend on the answers. */
#ifndef HOST_GRADE_H
#define HOST_GRADE_H

#include "lua/host/judge.h"

bool script_names_predictions(Script *script); /* true if any prediction has the option `name` */

/* Call this before the run, so that a malformed answer counts as wrong instead of ending the run. With `asks_retired`,
 * the run finally asks the questions that the lesson with this file name had in release 1.0. */
void script_begin_grading(Script *script, bool asks_retired);
/* Returns true if the run read an exercise's answer with setting() before its last answer key was fixed. */
bool script_reads_answers(Script *script);

typedef struct AnswerKey {
    Text key;          /* equal for exercises that accept the same answers */
    Text right, other; /* two different answers, in the form that --set takes */
    bool is_guessed;   /* the answer could be read as a word or as a series of letters */
} AnswerKey;
/* Fills *key for a prediction or an exercise. `number` is as for script_question (judge.h). */
bool script_answer_key(Script *script, uint32_t number, AnswerKey *key, Error *err);
void answer_key_deinit(AnswerKey *key);

#endif
