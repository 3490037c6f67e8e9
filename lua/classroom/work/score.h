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
    WORK_ASKS_CARD, /* one item (card) of an exercise; each is scored as a question */
    WORK_ASKS_GOAL
} WorkQuestionKind;

typedef struct WorkQuestion {
    WorkQuestionKind kind;
    uint32_t number, part; /* which prediction, lesson turn or goal, and which item of it */
    uint64_t seq;          /* the sequence number of the trace record that asks the question */
    uint32_t maximum;      /* points; 0 for a prediction of which no choice came true */
    uint32_t answer;       /* the correct choice of a multiple-choice question, from 1 */
    uint32_t index;        /* the question's number for script_question and script_judge */
    bool needs_forecast;
    bool tries_each_keystroke;
    Text name, text;
    Text choices; /* the labels of the choices, one on each line */
} WorkQuestion;

typedef struct WorkQuestions {
    ARRAY_OF(WorkQuestion) list; /* in the order of the run */
    uint64_t hash; /* of all questions and choices; shows whether they changed between versions */
} WorkQuestions;

/* Replaces *questions, which is zeroed or holds an earlier result, with the questions that the run has asked so far.
 * The list is complete once a lesson has ended without user actions, or a lab has listed its goals. */
void work_questions_read(WorkQuestions *questions, Script *script);
/* Runs a new script until all its questions are known, and then calls work_questions_read. */
[[nodiscard]] bool work_questions_play(WorkQuestions *questions, Script *script, RunGoal goal,
                                       Error *err);
/* Moves the questions whose record `keeps` does not accept to *removed. The hash stays that of the whole scenario. */
void work_questions_keep(WorkQuestions *questions, bool (*keeps)(const void *state, uint64_t seq),
                         const void *state, WorkQuestions *removed);
void work_questions_deinit(WorkQuestions *questions);

typedef enum WorkState {
    WORK_OPEN, /* no answer or try; a goal that the learner has not met */
    WORK_LATE, /* answered or tried only after the solution was shown */
    WORK_WRONG,
    WORK_RIGHT /* the learner has earned all points of the question */
} WorkState;

typedef struct WorkMark {
    WorkState state;
    uint32_t points;
    /* The count of distinct answers until one was right or the solution was shown. */
    uint32_t tries;
    uint32_t hints;
    bool saw_solution;
    /* The first answer or try; NULL if there is none. It is valid until the record changes. */
    const WorkEntry *first;
} WorkMark;

WorkMark work_mark(const WorkRecord *record, const WorkQuestion *question);
/* Sums a learner's points for all questions. The work counts as done if no question is WORK_OPEN (unanswered). */
WorkSummary work_score(const WorkRecord *record, const WorkQuestions *questions);
/* Returns whether the entry belongs to this question: it answers it, is a try at it, or meets it as a lab goal. */
bool work_answers(const WorkEntry *entry, const WorkQuestion *question);

#endif
