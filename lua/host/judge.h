/* judge.h -- the questions that a run has asked, and the one judge of their answers (lua/api/questions).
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

typedef struct ScriptQuestion { /* its texts belong to the script */
    QuestionKind kind;
    const char *name;    /* "lost", "prediction 2"; a scenario may use one twice */
    const char *text;    /* the question or the goal, with markup */
    const char *choices; /* the labels of its choices or moves, one a line; or "" */
    const char *cards;   /* the texts of its cards, one a line; or "" */
    const char *label;   /* beside the control of a knob; or "" */
    /* Points: one for each card or letter, or else one. A prediction has 0 until a choice has come true. */
    uint32_t most;
    uint64_t seq; /* its PREDICT or TURN record; 0 if it has none */
    /* A knob or challenge with the name of an exercise or prediction, which a table grades in its place. */
    bool is_replaced;
} ScriptQuestion;

/* Those that the run has reached, in its order. */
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
    Text sentence;    /* "3 of 5 are correct"; it never contains the key */
    Text why;         /* the author's explanation of a wrong answer, or the verdict of a lost try */
    Text plainest;    /* as --set takes it: "2731" for "2,731 slots", "vam" for three labels */
    Text readable;    /* the same with labels; equal for all spellings; "" for a blank */
    Text note;        /* how an incomplete answer was read; or "" */
    bool is_doubtful; /* it was judged, but may not be meant for this question */
    ARRAY_OF(CardGrade) cards; /* one for each point, for the types cards and order */
} AnswerGrade;

/* All three fill *grade, which is empty before. False and *err, "NAME=ANSWER: expected ...", for an answer of the wrong
 * form. */

/* An answer as a student writes it. The try of a knob or a challenge ("5s", "acd@b") is played on a branch. */
bool script_judge(Script *script, uint32_t number, const char *answer, AnswerGrade *grade,
                  Error *err);
/* The button `choice`, from 1 on, of one card, from 0 on, for 0 or 1 point. A prediction is its own card 0. */
bool script_judge_choice(Script *script, uint32_t number, uint32_t card, uint32_t choice,
                         AnswerGrade *grade, Error *err);
/* Only `plainest` and `readable`; nothing is played. */
bool script_read_answer(Script *script, uint32_t number, const char *answer, AnswerGrade *grade,
                        Error *err);
void answer_grade_deinit(AnswerGrade *grade);

/* False and *err if no answer can earn all points of some exercise. */
bool script_check_solvable(Script *script, Error *err);

#endif
