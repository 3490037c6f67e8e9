/* facts.h -- These functions read facts from the replies that the student has paid for, and from nothing else. */
#ifndef SCREENS_EXAM_FACTS_H
#define SCREENS_EXAM_FACTS_H

#include "viz/screens/exam/screen.h"

/* Returns the role that a node reported when it was last inspected, such as "says: primary" or "gave no reply". */
const char *exam_role(const ExamScreen *desk, uint32_t host);
/* Returns true if the node has replied to CLUSTER NODES. */
bool exam_has_flags(const ExamScreen *desk, uint32_t host);
/* Returns the state of node `other` in the CLUSTER NODES reply of `host`, which must exist: '.' ok, '?' PFAIL, '!'
 * FAIL, ' ' not listed or `host` itself. */
char exam_flag(const ExamScreen *desk, uint32_t host, uint32_t other);
/* Returns true if a line of a reply indicates a problem. */
bool exam_line_is_bad(const char *line);

#endif
