/* answer_keys.h -- This module finds the answer keys (the correct answers) of a scenario, and makes sure that they are
 * the same for every student.
 *
 * Most scenarios are run once. But some read the student's answer (through setting(), or as the result of exercise)
 * before computing a key, so the key could depend on it. Such a scenario is run with made-up answers until two
 * different sets of them give the same keys, and then with each student's answers. If a key changes, nobody is
 * graded. */
#ifndef KEYS_ANSWER_KEYS_H
#define KEYS_ANSWER_KEYS_H

#include "lua/classroom/grading/questions.h"
#include "lua/host/grade.h"
#include "lua/run/runner.h"

/* A scenario whose correct answers (keys) are to be found. The caller owns everything that it points to. */
typedef struct KeyScenario {
    const char *path;
    Slice source; /* followed by a NUL */
    ScriptOptions options;
    RunGoal goal;
    /* Called after the first run. Returns false and sets *err to refuse settings that the scenario has not read. */
    bool (*check_settings)(Script *script, RunStatus status, Error *err);
} KeyScenario;

/* A finished run of the scenario, with its questions and their correct answers (keys). */
typedef struct KeyRun {
    KeyScenario scenario;                     /* its options point to `settings` */
    ScriptSetting settings[RUN_SETTINGS_MAX]; /* the caller's settings, plus one for each answer */
    ARRAY_OF(Text) texts; /* owns the strings of the settings that pass answers to the run */
    Script *script;
    Questions questions;
    ARRAY_OF(AnswerKey) keys; /* one for each question */
    Questions challenges;     /* the scenario's challenges and knobs */
    bool asks_retired;
} KeyRun;

typedef struct AnswerKeys {
    KeyRun *run;        /* the run that grades all answers */
    KeyRun *unanswered; /* the run without answers; NULL if the scenario cannot see answers */
} AnswerKeys;

/* Runs a scenario to find its correct answers. Returns false and sets *err if they depend on the student's answers, or
 * if no answer earns all points of some exercise. */
[[nodiscard]] bool answer_keys_play(AnswerKeys *keys, const KeyScenario *scenario, Error *err);
/* Finds the correct answers that a built-in lesson had in Slotscope 1.0. The scenario's source is not run. */
[[nodiscard]] bool answer_keys_play_retired(AnswerKeys *keys, const KeyScenario *scenario,
                                            Error *err);
/* Returns false and sets *err if running the scenario with a student's answers changes what is correct. answers[i] is
 * the canonical form of the answer to exercise i (AnswerGrade.plainest), or empty. */
[[nodiscard]] bool answer_keys_check(const AnswerKeys *keys, const Text *answers, Error *err);
void answer_keys_deinit(AnswerKeys *keys);

#endif
