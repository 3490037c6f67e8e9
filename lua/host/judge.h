/* judge.h -- This module lists the questions that a run has asked, and judges answers to them with the rules of
 * lua/api/questions.
 *
 * The window, `run --set` and `grade` all call it. Judging changes neither the run nor its trace. */
#ifndef HOST_JUDGE_H
#define HOST_JUDGE_H

#include "lua/host/script.h"

#define JUDGE_NO_QUESTION UINT32_MAX

typedef enum QuestionKind {
    QUESTION_PREDICTION,
    QUESTION_EXERCISE,
    QUESTION_KNOB,
    QUESTION_CHALLENGE
} QuestionKind;

typedef struct ScriptQuestion { /* its strings belong to the script */
    QuestionKind kind;
    const char *name;    /* such as "lost" or "prediction 2"; need not be unique */
    const char *text;    /* the question or the goal, with markup */
    const char *choices; /* the labels of its choices or moves, one a line; or "" */
    const char *cards;   /* the texts of its cards, one a line; or "" */
    const char *label;   /* beside the control of a knob; or "" */
    /* The maximum points: one for each card or letter, or else 1. A prediction has 0 until a choice has come true. */
    uint32_t most;
    uint64_t seq; /* its PREDICT or TURN record; 0 if it has none */
    /* True for a knob or challenge that has the name of an exercise or prediction. A table of answers grades that
     * instead. */
    bool is_replaced;
} ScriptQuestion;

/* Returns the number of questions that the run has reached. They are numbered in that order. */
uint32_t script_question_count(const Script *script);
ScriptQuestion script_question(const Script *script, uint32_t number);
/* The number of the question with this record, or JUDGE_NO_QUESTION. */
uint32_t script_question_at(const Script *script, uint64_t seq);

typedef struct CardGrade {
    bool is_right;
    Text readable; /* the label that was chosen; "" for a blank */
} CardGrade;

typedef struct AnswerGrade {
    uint32_t points;
    Text sentence; /* such as "3 of 5 are correct"; never contains the answer key */
    Text why;      /* the author's explanation of a wrong answer, or the verdict of a lost try */
    /* The answer as --set takes it: "2731" for "2,731 slots", "vam" for three labels. */
    Text plainest;
    Text readable;             /* the answer with labels, equal for all spellings; "" for a blank */
    Text note;                 /* how an incomplete answer was read; or "" */
    bool is_doubtful;          /* the answer was judged, but may be meant for another question */
    ARRAY_OF(CardGrade) cards; /* one for each point, for the types cards and order */
} AnswerGrade;

/* The next three functions fill *grade, which must be empty. For an answer of the wrong form, they return false and set
 * *err to "NAME=ANSWER: expected ...". */

/* Judges an answer as a student writes it. The try of a knob or a challenge ("5s", "acd@b") is played on a branch. */
bool script_judge(Script *script, uint32_t number, const char *answer, AnswerGrade *grade,
                  Error *err);
/* Judges the button `choice` (from 1) of one card (from 0), for 0 or 1 point. For a prediction, `card` is 0. */
bool script_judge_choice(Script *script, uint32_t number, uint32_t card, uint32_t choice,
                         AnswerGrade *grade, Error *err);
/* Only parses the answer: it fills `plainest` and `readable`, and plays no branch. */
bool script_read_answer(Script *script, uint32_t number, const char *answer, AnswerGrade *grade,
                        Error *err);
void answer_grade_deinit(AnswerGrade *grade);

/* Returns false and sets *err if some exercise has no answer that earns all its points. */
bool script_check_solvable(Script *script, Error *err);

#endif
