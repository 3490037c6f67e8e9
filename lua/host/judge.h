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

typedef struct ScriptQuestion { /* a question that the run has asked; borrows its strings */
    QuestionKind kind;
    const char *name;    /* such as "lost" or "prediction 2"; need not be unique */
    const char *text;    /* the question or the goal, with markup */
    const char *choices; /* the labels of its choices or moves, one a line; or "" */
    const char *cards;   /* the items of an exercise that has several, one a line; or "" */
    const char *label;   /* the caption beside a knob's control; "" for other questions */
    /* The maximum points: one for each item of an exercise, or else 1. A prediction has 0 until a choice comes true. */
    uint32_t most;
    uint64_t seq; /* the sequence number of the trace record that asks it; 0 if there is none */
    /* A knob or challenge with the name of an exercise or prediction; in a class table, the name means the latter. */
    bool is_replaced;
} ScriptQuestion;

/* Returns the number of questions that the run has reached. They are numbered in that order. */
uint32_t script_question_count(const Script *script);
ScriptQuestion script_question(const Script *script, uint32_t number);
/* Returns the number of the question that trace record `seq` asks, or JUDGE_NO_QUESTION. */
uint32_t script_question_at(const Script *script, uint64_t seq);

typedef struct CardGrade {
    bool is_right;
    Text readable; /* the label of the choice that the student made; "" if unanswered */
} CardGrade;

typedef struct AnswerGrade {
    uint32_t points;
    Text sentence; /* such as "3 of 5 are correct"; never contains the answer key */
    Text why;      /* the scenario's explanation of why the answer is wrong or the try was lost */
    /* The answer in the canonical form of --set: "2731" for "2,731 slots", or a letter for each choice, as in "vam". */
    Text plainest;
    Text readable;    /* the answer in the wording of the choices, however it was spelled; or "" */
    Text note;        /* a remark on how an incomplete answer was interpreted; or "" */
    bool is_doubtful; /* the answer was judged, but may be meant for another question */
    ARRAY_OF(CardGrade) cards; /* the result of each item, if the exercise has several */
} AnswerGrade;

/* The next three functions fill *grade, which must be empty. For an answer of the wrong form, they return false and set
 * *err to "NAME=ANSWER: expected ...". */

/* Judges an answer as a student writes it. The try of a knob or a challenge ("5s", "acd@b") is played on a branch. */
[[nodiscard]] bool script_judge(Script *script, uint32_t number, const char *answer,
                                AnswerGrade *grade, Error *err);
/* Judges `choice` (from 1) for item `card` (from 0) of an exercise, for 0 or 1 point. For a prediction, `card` is 0. */
[[nodiscard]] bool script_judge_choice(Script *script, uint32_t number, uint32_t card,
                                       uint32_t choice, AnswerGrade *grade, Error *err);
/* Parses an answer without judging it: fills only grade->plainest and grade->readable, and simulates nothing. */
[[nodiscard]] bool script_read_answer(Script *script, uint32_t number, const char *answer,
                                      AnswerGrade *grade, Error *err);
void answer_grade_deinit(AnswerGrade *grade);

/* Returns false and sets *err if some exercise has no answer that earns all its points. */
[[nodiscard]] bool script_check_solvable(Script *script, Error *err);
/* Plays the solution of each knob and challenge; returns false and sets *err if one loses. A run with settings passes,
 * because it is not the lesson that the solutions were written for. */
[[nodiscard]] bool script_check_solutions(Script *script, Error *err);

#endif
