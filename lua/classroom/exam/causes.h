/* causes.h -- This module lists the causes that a student can diagnose under version 2 of the exam's rules, and selects
 * the true one for a seed (docs/howto/exam.md).
 *
 * A choice is a cause with a node: cause * EXAM_HOSTS + host. faults_2.lua injects the faults. */
#ifndef EXAM_CAUSES_H
#define EXAM_CAUSES_H

#include "lua/classroom/exam/exam.h"

typedef struct ExamCause {
    const char *word;     /* the cause's one-word name, as in the command "cause frozen n2" */
    const char *sentence; /* describes the cause; @ stands for the node */
    const char *lesson;   /* the lesson that teaches the cause, with its title in quotes */
} ExamCause;

extern const ExamCause exam_causes[EXAM_CAUSES];

#define EXAM_LOST_MACHINES                                                                         \
    "A machine that is off stays off. It is never the answer: a cluster should survive that."

void exam_cause_text(uint32_t cause, const char *node, Text *out);
uint32_t exam_choice_of_seed(uint64_t seed);

#endif
