/* facts.h -- These functions derive the values that an exam displays from what the student has inspected so far. The
 * window and the browser share them, so that both show the same. */
#ifndef SCREENS_EXAM_FACTS_H
#define SCREENS_EXAM_FACTS_H

#include "viz/screens/exam/screen.h"

/* Every reply is delayed to a multiple of this time, because the simulator's computing time would otherwise reveal how
 * much is happening in the cluster. */
#define EXAM_REPLY_MS 500u

const char *exam_look_title(ExamLook look);
/* Returns an example line of a repair script, or NULL after the last one. */
const char *exam_example(const Exam *exam, uint32_t index);
/* Returns how many possible causes of the outage the student can choose from in the diagnosis. */
uint32_t exam_cause_count(const Exam *exam);
/* Returns how many hosts the student can blame for a cause; 1 if the exam does not ask for a host. */
uint32_t exam_hosts_per_cause(const Exam *exam);
void exam_rules_text(const Exam *exam,
                     Text *out); /* appends the rules that a student reads before starting */

uint32_t exam_minutes_left(const ExamScreen *desk);
/* Returns when the clients' errors ended, or the exam's deadline if they never did; during the exam, the time now. */
SimTime exam_errors_end(const ExamScreen *desk);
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
/* Returns the role that a node reported when it was last inspected. */
ExamRole exam_role(const ExamScreen *desk, uint32_t host);
/* Returns true if the node has replied to CLUSTER NODES. */
bool exam_has_flags(const ExamScreen *desk, uint32_t host);
/* Returns the state of node `other` in the CLUSTER NODES reply of `host`, which must exist: '.' ok, '?' PFAIL, '!'
 * FAIL, ' ' not listed or `host` itself. */
char exam_flag(const ExamScreen *desk, uint32_t host, uint32_t other);
/* Returns true if a line of a reply indicates a problem. */
bool exam_line_is_bad(const char *line);

#endif
