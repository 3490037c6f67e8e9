/* answer_keys.h -- the answer keys of a scenario, which are the same for every student.
 *
 * A scenario can see an answer before it has fixed its keys: through setting(), or through what exercise returns. Such
 * a scenario may compute a key only when there is an answer. It is therefore played with trial answers until two
 * different sets of them give the same keys, and again with each student's answers, to confirm them. If the keys
 * differ, nobody is graded. All other scenarios are played once. */
#ifndef CLI_ANSWER_KEYS_H
#define CLI_ANSWER_KEYS_H

#include "lua/classroom/grading/questions.h"
#include "lua/host/grade.h"
#include "viz/cli/origin.h"

/* One run that has ended. */
typedef struct KeyRun {
    Origin
        origin; /* a copy of the caller's that owns nothing; with the answers among its settings */
    ARRAY_OF(Text) settings; /* their names and values */
    Script *script;
    Questions questions;
    ARRAY_OF(AnswerKey) keys; /* one for each question */
    Questions challenges;     /* and knobs */
    bool asks_retired;
} KeyRun;

typedef struct AnswerKeys {
    KeyRun *run;        /* grades all answers */
    KeyRun *unanswered; /* NULL if the scenario cannot see answers in time */
} AnswerKeys;

/* It also refuses an exercise that no answer solves. */
bool answer_keys_find(AnswerKeys *keys, const Origin *origin, Error *err);
/* The keys that a lesson of the course had in version 1.0. The scenario is not played. */
bool answer_keys_find_retired(AnswerKeys *keys, const Origin *origin, Error *err);
/* False and *err if these answers change a key. answers[i] is the plainest form of the answer to
 * exercise i, or empty. */
bool answer_keys_confirm(const AnswerKeys *keys, const Origin *origin, const Text *answers,
                         Error *err);
void answer_keys_deinit(AnswerKeys *keys);

#endif
