/* exam.h -- the exam "3 a.m.": rules, prices and marks, for every form of it (docs/howto/exam.md).
 *
 *     Exam *exam = exam_create(7, EXAM_RULES_2, &err);
 *     exam_look(exam, 2, EXAM_NODES, &reply, &err);        what n3 says of the others: costs points and half a minute
 *     exam_choose_cause(exam, choice, &err);               the diagnosis: once
 *     exam_try(exam, script, &outcome, &err);              on a copy
 *     exam_repair(exam, script, &outcome, &err);           once; then it is over, and exam_truth tells what was broken
 *
 * night.lua has the cluster and its faults. The same seed and the same steps give the same exam. Whatever is read here
 * before the end is known to the student, but for nothing else: a form of the exam must not look into the simulator. */
#ifndef EXAM_EXAM_H
#define EXAM_EXAM_H

#include "lua/host/script.h"

#define EXAM_HOSTS   6  /* n1 to n6 */
#define EXAM_CAUSES  10 /* causes.h */
#define EXAM_CHOICES 60 /* diagnoses: each cause on each node */
#define EXAM_OFFERED 4  /* the choices under rules 1 */
#define EXAM_PASS    60
#define EXAM_MOST    100

/* A record is replayed under the rules that it was taken with. */
typedef enum ExamRules {
    EXAM_RULES_1 = 1, /* up to version 1.0: four choices, and a repair alone can pass */
    EXAM_RULES_2      /* passing needs the right cause and node */
} ExamRules;

/* Prices: here and in marks.c, for every form of the exam. */
enum {
    EXAM_PRICE_INFO = 1,
    EXAM_PRICE_NODES = 2,
    EXAM_PRICE_LOG = 3,
    EXAM_PRICE_TRY = 5,
    EXAM_PRICE_MINUTE = 1, /* of errors */
    EXAM_PRICE_ACTION = 2,
    EXAM_PRICE_NEEDLESS = 15, /* in addition, for an action on a healthy node */
    EXAM_PRICE_UNREPAIRED = 40,
    EXAM_CAUSE_RIGHT = 10,
    EXAM_CAUSE_WRONG = 50, /* or missing */
    EXAM_OFFERED_WRONG = 5
};

/* The night in virtual time. */
#define EXAM_NIGHT   ((SimTime)180 * SIM_SEC)   /* 03:00: the errors begin */
#define EXAM_REPLAY  (EXAM_NIGHT - 5 * SIM_SEC) /* a replay begins */
#define EXAM_ARRIVAL ((SimTime)300 * SIM_SEC)   /* 03:02: the student comes */
#define EXAM_MORNING ((SimTime)1980 * SIM_SEC)  /* 03:30: it is over */

typedef enum ExamLook { EXAM_INFO, EXAM_NODES, EXAM_LOG, EXAM_LOOKS } ExamLook;

/* What points are taken away or given for. */
typedef enum ExamItem {
    EXAM_LOOKED,
    EXAM_TRIED,
    EXAM_MINUTES, /* of errors */
    EXAM_LOST,    /* writes */
    EXAM_ACTIONS,
    EXAM_NEEDLESS, /* those on healthy nodes; from here on, an item is shown only if it applies */
    EXAM_UNREPAIRED,
    EXAM_CAUSE,
    EXAM_ITEMS
} ExamItem;

/* What a repair has come to. */
typedef struct ExamOutcome {
    bool is_served; /* no errors any more */
    SimSpan after;  /* so long after its begin the errors ended */
    uint32_t lost, actions;
    uint32_t needless; /* of these actions, on healthy nodes */
    Error trouble;     /* the script has ended with this mistake; "" it has not */
} ExamOutcome;

typedef struct Exam Exam; /* opaque; exam.c */

Exam *exam_create(uint64_t seed, ExamRules rules, Error *err);
void exam_destroy(Exam *exam);
uint64_t exam_seed(const Exam *exam);
ExamRules exam_rules(const Exam *exam);

/* --- what can be done; false and *err for what is not possible, which costs nothing --- */

/* `host` from 0 on. */
bool exam_look(Exam *exam, uint32_t host, ExamLook look, Text *reply, Error *err);
bool exam_choose_cause(Exam *exam, uint32_t choice, Error *err); /* once, before the repair */
/* False if the diagnosis is still due. Trials require it, because their results would reveal the fault. */
bool exam_check_diagnosed(const Exam *exam, Error *err);
bool exam_try(Exam *exam, const char *script, ExamOutcome *outcome, Error *err);
bool exam_repair(Exam *exam, const char *script, ExamOutcome *outcome, Error *err);
void exam_give_up(Exam *exam); /* the errors go on until the morning */

/* --- what is known --- */

SimTime exam_now(const Exam *exam);
void exam_clock_text(SimTime time, Text *out); /* "03:04:30" */
bool exam_is_failing(const Exam *exam);        /* in the last ten seconds */
/* The share of failures and the errors of the clients narrow down the cause, so they are withheld while
 * the diagnosis is due. */
void exam_alarm_text(const Exam *exam, Text *out); /* "20% of requests fail" */
const char *exam_errors(const Exam *exam);         /* a line each */
const char *exam_cause(const Exam *exam, uint32_t choice);
uint32_t exam_chosen(const Exam *exam); /* EXAM_CHOICES: none */
bool exam_is_over(const Exam *exam);
const ExamOutcome *exam_outcome(const Exam *exam); /* of the repair */
const char *exam_truth(const Exam *exam);          /* its diagnosis; only when it is over */
const Trace *exam_trace(const Exam *exam);         /* the night; only when it is over */
/* The right choice and where the course teaches it; only when it is over. Nothing under rules 1. */
void exam_answer_text(const Exam *exam, Text *out);

/* --- marks --- */

uint32_t exam_price(ExamLook look);
int exam_wrong_price(const Exam *exam);                          /* of a wrong diagnosis */
int exam_item(const Exam *exam, ExamItem item, uint32_t *count); /* points, and for how many */
uint32_t exam_points(const Exam *exam);                          /* of EXAM_MOST */
/* "4 looks" */
void exam_item_text(const Exam *exam, ExamItem item, Text *out);

#endif
