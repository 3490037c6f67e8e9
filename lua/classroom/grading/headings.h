/* headings.h -- These functions interpret one heading of a class table, as Google Forms, Microsoft Forms, Moodle,
 * Canvas or a person writes it. columns.h then classifies each column from all headings and the cells. */
#ifndef GRADING_HEADINGS_H
#define GRADING_HEADINGS_H

#include "lua/classroom/grading/questions.h"

#define HEADING_SIZE_MAX 4000 /* a question has at most 2000 bytes */

typedef enum HeadingRole {
    ROLE_UNKNOWN,
    ROLE_NAME,
    ROLE_FIRST_NAME,
    ROLE_LAST_NAME,
    ROLE_EMAIL,
    ROLE_LOGIN, /* a user name or a student number */
    ROLE_ID,    /* may be only the number of the row */
    ROLE_TIME,
    ROLE_OTHER,    /* known, and neither a student nor an answer: class, score, state */
    ROLE_RESPONSE, /* "Response 2" */
    ROLE_QUESTION  /* "Question 2": holds answers, unless there is a "Response 2" */
} HeadingRole;

/* Classifies a heading. Sets *number to the 2 of "Response 2", or to 0. */
HeadingRole heading_role(const char *heading, uint32_t *number);

/* How well a heading names a question; a larger value is better. */
typedef enum HeadingMatch {
    MATCH_NONE,
    MATCH_PART,      /* a part of the question, or the question with more text around it */
    MATCH_DECORATED, /* with a number before it or a remark after it */
    MATCH_EXACT      /* its name or its text */
} HeadingMatch;
HeadingMatch heading_match(const char *heading, const Question *question);

/* "Points - Who wins?" and "Who wins? [Score]" accompany "Who wins?". */
bool heading_accompanies(const char *heading, const char *other);
/* Returns whether this first cell, such as "Overall average", marks a summary row instead of a student. */
bool heading_is_summary(const char *cell);

#endif
