/* score.h -- the points of a work record, for the end card and for `slotscope grade`. */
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
    uint32_t number, part; /* as in its entries */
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
    uint64_t hash; /* equal for editions that ask the same and offer the same choices */
} WorkQuestions;

/* Replaces *questions, which is zeroed or holds an earlier result, with those that the run has asked so far. That is
 * all of them once a lesson has ended without user actions, or a lab has listed its goals. */
void work_questions_read(WorkQuestions *questions, Script *script);
/* The same after running a new script that far. */
bool work_questions_play(WorkQuestions *questions, Script *script, RunGoal goal, Error *err);
void work_questions_deinit(WorkQuestions *questions);

typedef enum WorkState {
    WORK_OPEN, /* no answer or try; a goal that the learner has not met */
    WORK_LATE, /* answered or tried only after the solution was shown */
    WORK_WRONG,
    WORK_RIGHT /* all its points */
} WorkState;

typedef struct WorkMark {
    WorkState state;
    uint32_t points;
    uint32_t tries; /* different answers or tries, up to the first right one or the solution */
    uint32_t hints;
    bool saw_solution;
    const WorkEntry *first; /* answer or try; NULL if it is open. Valid until the record changes. */
} WorkMark;

WorkMark work_mark(const WorkRecord *record, const WorkQuestion *question);
/* The sum of the marks. The work is done if no question is open. */
WorkSummary work_score(const WorkRecord *record, const WorkQuestions *questions);
/* Is the entry an answer to the question, a try at it, or its met goal? */
bool work_answers(const WorkEntry *entry, const WorkQuestion *question);

#endif
