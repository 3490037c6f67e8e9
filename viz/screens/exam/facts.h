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
/* Returns how many causes the student can choose from. A diagnosis is cause * exam_hosts_per_cause + host. */
uint32_t exam_cause_count(const Exam *exam);
uint32_t exam_hosts_per_cause(const Exam *exam); /* hosts to choose from; 1 if none is asked for */
void exam_rules_text(const Exam *exam,
                     Text *out); /* appends the rules that a student reads before starting */

uint32_t exam_minutes_left(const ExamScreen *desk);
/* Returns when the clients' errors ended, or EXAM_MORNING if they never did; the current time while the exam lasts. */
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
/* Returns what `host` has reported of `other`: '.' ok, '?' PFAIL, '!' FAIL, ' ' nothing. Requires exam_has_flags. */
char exam_flag(const ExamScreen *desk, uint32_t host, uint32_t other);
/* Returns true if a line of a reply indicates a problem. */
bool exam_line_is_bad(const char *line);

#endif
