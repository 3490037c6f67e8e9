/* exam.h -- This module implements the exam "3 a.m.", in which a student diagnoses and repairs a broken cluster
 * (docs/howto/exam.md). The terminal, the window and the grader all use it, so they share its rules and points.
 *
 *     Exam *exam = exam_create(7, EXAM_RULES_2, &err);
 *     exam_look(exam, 2, EXAM_NODES, &reply, &err);        n3's CLUSTER NODES; costs points and 30 s
 *     exam_choose_cause(exam, choice, &err);               submits the diagnosis, only once
 *     exam_try(exam, script, &outcome, &err);              tests a repair on a copy of the cluster
 *     exam_repair(exam, script, &outcome, &err);           ends the exam; exam_truth then names the fault
 *
 * night.lua has the cluster and its faults. The same seed and the same steps give the same exam. A user interface may
 * show the student what these functions return, but must not inspect the simulator, which would reveal the fault. */
#ifndef EXAM_EXAM_H
#define EXAM_EXAM_H

#include "lua/host/script.h"

#define EXAM_HOSTS   6  /* the nodes of the exam's cluster, n1 to n6 */
#define EXAM_CAUSES  10 /* the kinds of fault that a student can diagnose */
#define EXAM_CHOICES 60 /* the possible diagnoses: each cause on each node */
#define EXAM_OFFERED 4  /* the diagnoses to choose from under version 1 of the exam's rules */
#define EXAM_PASS    60
#define EXAM_MOST    100

/* The versions of the exam's rules. A recorded exam is replayed under the version that it was taken with. */
typedef enum ExamRules {
    EXAM_RULES_1 = 1, /* up to Slotscope 1.0: four diagnoses on offer; a repair alone can pass */
    EXAM_RULES_2      /* passing requires a diagnosis with the right cause and the right node */
} ExamRules;

/* The points that each action of the student costs or earns. The cost of lost writes is in marks.c. */
enum {
    EXAM_PRICE_INFO = 1,
    EXAM_PRICE_NODES = 2,
    EXAM_PRICE_LOG = 3,
    EXAM_PRICE_TRY = 5,
    EXAM_PRICE_MINUTE = 1, /* for each minute in which requests fail */
    EXAM_PRICE_ACTION = 2,
    EXAM_PRICE_NEEDLESS = 15, /* extra cost of a repair action on a healthy node */
    EXAM_PRICE_UNREPAIRED = 40,
    EXAM_CAUSE_RIGHT = 10,
    EXAM_CAUSE_WRONG = 50, /* deducted for a wrong or missing diagnosis */
    EXAM_OFFERED_WRONG = 5
};

/* The moments of the exam's simulated night, in virtual time. */
#define EXAM_NIGHT   ((SimTime)180 * SIM_SEC)   /* 03:00: the errors begin */
#define EXAM_REPLAY  (EXAM_NIGHT - 5 * SIM_SEC) /* where the playback of a finished exam begins */
#define EXAM_ARRIVAL ((SimTime)300 * SIM_SEC)   /* 03:02: the student starts to work */
#define EXAM_MORNING ((SimTime)1980 * SIM_SEC)  /* 03:30: the exam ends */

#define EXAM_LOOK_TIME (30 * SIM_SEC) /* whatever a node answers, and whether it does */

typedef enum ExamLook { EXAM_INFO, EXAM_NODES, EXAM_LOG, EXAM_LOOKS } ExamLook;

/* The items for which points are deducted or added. */
typedef enum ExamItem {
    EXAM_LOOKED,
    EXAM_TRIED,
    EXAM_MINUTES, /* minutes in which requests failed */
    EXAM_LOST,    /* lost writes */
    EXAM_ACTIONS,
    /* Repair actions on healthy nodes; this and later items are shown only if they occurred. */
    EXAM_NEEDLESS,
    EXAM_UNREPAIRED,
    EXAM_CAUSE,
    EXAM_LIMIT, /* what keeps the sum between 0 and EXAM_MOST */
    EXAM_ITEMS
} ExamItem;

/* The result of running a repair script. */
typedef struct ExamOutcome {
    bool is_served; /* requests no longer fail */
    SimSpan after;  /* time from the start of the repair to the end of the errors */
    uint32_t lost, actions;
    uint32_t needless; /* how many of the repair's actions were on healthy nodes */
    /* The error that ended the script, or a server's first refusal; "" if there was none. */
    Error trouble;
} ExamOutcome;

typedef struct Exam Exam; /* one student's exam; defined in exam_internal.h */

Exam *exam_create(uint64_t seed, ExamRules rules, Error *err);
void exam_destroy(Exam *exam);
uint64_t exam_seed(const Exam *exam);
ExamRules exam_rules(const Exam *exam);

/* --- the student's steps; an impossible step returns false, sets *err and costs nothing --- */

/* Inspects a node, which costs points and 30 s, and gives its reply. `host` counts from 0. */
[[nodiscard]] bool exam_look(Exam *exam, uint32_t host, ExamLook look, Text *reply, Error *err);
[[nodiscard]] bool exam_choose_cause(Exam *exam, uint32_t choice,
                                     Error *err); /* only once, before the repair */
/* Returns false and sets *err if the student must still submit a diagnosis. Trial repairs require one, because their
 * results would reveal the fault. */
[[nodiscard]] bool exam_check_diagnosed(const Exam *exam, Error *err);
[[nodiscard]] bool exam_try(Exam *exam, const char *script, ExamOutcome *outcome, Error *err);
[[nodiscard]] bool exam_repair(Exam *exam, const char *script, ExamOutcome *outcome, Error *err);
void exam_give_up(Exam *exam); /* ends the exam unrepaired; errors count until EXAM_MORNING */

/* --- what the student may see --- */

SimTime exam_now(const Exam *exam);
void exam_clock_text(SimTime time, Text *out); /* appends the time of day, as in "03:04:30" */
bool exam_is_failing(const Exam *exam);        /* whether requests failed in the last ten seconds */
/* The next two functions withhold the percentage of failed requests and the clients' errors until the student has
 * submitted a required diagnosis, because both narrow down the cause. */
void exam_alarm_text(const Exam *exam, Text *out); /* appends, e.g., "20% of requests fail" */
const char *exam_errors(const Exam *exam);         /* the clients' recent errors, one per line */
const char *exam_cause(const Exam *exam, uint32_t choice);
uint32_t exam_chosen(const Exam *exam); /* the student's diagnosis; EXAM_CHOICES if there is none */
bool exam_is_over(const Exam *exam);
const ExamOutcome *exam_outcome(const Exam *exam); /* the result of the student's final repair */
/* Returns the description of the real fault. The exam must be over. */
const char *exam_truth(const Exam *exam);
/* Returns the trace of the exam's whole run. The exam must be over. */
const Trace *exam_trace(const Exam *exam);
/* Appends the correct diagnosis and the lesson that teaches it; nothing under EXAM_RULES_1. The exam must be over. */
void exam_answer_text(const Exam *exam, Text *out);

/* --- marks --- */

uint32_t exam_price(ExamLook look);
int exam_wrong_price(const Exam *exam); /* the cost of a wrong diagnosis */
/* Returns the points for an item, negative for a deduction, and sets *count to how often the item occurred. */
int exam_item(const Exam *exam, ExamItem item, uint32_t *count);
uint32_t exam_points(const Exam *exam); /* from 0 to EXAM_MOST */
/* Appends the label of one item of the score, such as "4 inspections". */
void exam_item_text(const Exam *exam, ExamItem item, Text *out);

#endif
