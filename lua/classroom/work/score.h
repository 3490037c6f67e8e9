/* score.h -- This module computes the points of a work record. The end card of a lesson and `slotscope grade` both use
 * it, so the learner and the teacher see the same score. */
#ifndef WORK_SCORE_H
#define WORK_SCORE_H

#include "lua/run/runner.h"
#include "lua/classroom/work/work.h"

typedef enum WorkQuestionKind {
    WORK_ASKS_PREDICTION,
    WORK_ASKS_TRY, /* a knob or a challenge */
    WORK_ASKS_EXERCISE,
    WORK_ASKS_CARD, /* each card is a question */
    WORK_ASKS_GOAL
} WorkQuestionKind;

typedef struct WorkQuestion {
    WorkQuestionKind kind;
    uint32_t number, part; /* as in the WorkEntry of an answer to it */
    uint64_t seq;          /* of its PREDICT or TURN record */
    uint32_t maximum;      /* 0 for a prediction without an outcome */
    uint32_t answer;       /* of a prediction or a card: the right choice, from 1 */
    uint32_t index;        /* for script_judge */
    bool needs_forecast;
    bool tries_each_keystroke;
    Text name, text;
    Text choices; /* one label a line */
} WorkQuestion;

typedef struct WorkQuestions {
    ARRAY_OF(WorkQuestion) list; /* in the order of the run */
    uint64_t hash;               /* equal for editions with the same questions and choices */
} WorkQuestions;

/* Replaces *questions, which is zeroed or holds an earlier result, with the questions that the run has asked so far.
 * The list is complete once a lesson has ended without user actions, or a lab has listed its goals. */
void work_questions_read(WorkQuestions *questions, Script *script);
/* Runs a new script until all its questions are known, and then calls work_questions_read. */
bool work_questions_play(WorkQuestions *questions, Script *script, RunGoal goal, Error *err);
void work_questions_deinit(WorkQuestions *questions);

typedef enum WorkState {
    WORK_OPEN, /* no answer or try; a goal that the learner has not met */
    WORK_LATE, /* answered or tried only after the solution was shown */
    WORK_WRONG,
    WORK_RIGHT /* it has earned all points of the question */
} WorkState;

typedef struct WorkMark {
    WorkState state;
    uint32_t points;
    uint32_t tries; /* different answers or tries, up to the first right one or the solution */
    uint32_t hints;
    bool saw_solution;
    /* The first answer or try; NULL if there is none. It is valid until the record changes. */
    const WorkEntry *first;
} WorkMark;

WorkMark work_mark(const WorkRecord *record, const WorkQuestion *question);
/* Sums the marks of all questions. The work is done if none of them is WORK_OPEN. */
WorkSummary work_score(const WorkRecord *record, const WorkQuestions *questions);
/* Is the entry an answer to the question, a try at it, or its met goal? */
bool work_answers(const WorkEntry *entry, const WorkQuestion *question);

#endif
