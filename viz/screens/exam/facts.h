/* facts.h -- what the window and the browser show of an exam, derived from what the student has seen. */
#ifndef SCREENS_EXAM_FACTS_H
#define SCREENS_EXAM_FACTS_H

#include "viz/screens/exam/screen.h"

/* Every reply comes after a multiple of this time: how long the simulator has worked would reveal
 * how much is happening in the cluster. */
#define EXAM_REPLY_MS 500u

const char *exam_look_title(ExamLook look);
/* A line of a repair; NULL after the last one. */
const char *exam_example(const Exam *exam, uint32_t index);
/* The lists of the diagnosis: a choice is cause * exam_hosts_per_cause + host. */
uint32_t exam_cause_count(const Exam *exam);
uint32_t exam_hosts_per_cause(const Exam *exam); /* 1 if the causes name their nodes */
void exam_rules_text(const Exam *exam,
                     Text *out); /* what a student must know before the first step */

uint32_t exam_minutes_left(const ExamScreen *desk);
SimTime exam_errors_end(const ExamScreen *desk); /* now, while the exam lasts */
uint32_t exam_minutes_since(const ExamScreen *desk, const SessionLook *look);
bool exam_is_stale(const ExamScreen *desk, const SessionLook *look);

typedef enum ExamRole {
    EXAM_ROLE_UNSEEN,
    EXAM_ROLE_LOG_ONLY,
    EXAM_ROLE_NO_REPLY,
    EXAM_ROLE_PRIMARY,
    EXAM_ROLE_REPLICA
} ExamRole;

const char *exam_role_text(ExamRole role); /* "says: primary", "no reply", "not inspected" */
/* What a node last said of itself. */
ExamRole exam_role(const ExamScreen *desk, uint32_t host);
bool exam_has_flags(const ExamScreen *desk, uint32_t host); /* it has replied to CLUSTER NODES */
/* What such a node has reported of another: '.' ok, '?' PFAIL, '!' FAIL, ' ' nothing. */
char exam_flag(const ExamScreen *desk, uint32_t host, uint32_t other);
bool exam_line_is_bad(const char *line); /* of a reply */

#endif
