/* headings.h -- These functions interpret one heading of a class table, as Google Forms, Microsoft Forms, Moodle,
 * Canvas or a person writes it. columns.h then classifies each column from all headings and the cells. */
#ifndef GRADING_HEADINGS_H
#define GRADING_HEADINGS_H

#include "lua/classroom/grading/questions.h"

#define HEADING_SIZE_MAX 4000 /* bytes; ample, since a question has at most 2000 */

typedef enum HeadingRole {
    ROLE_UNKNOWN,
    ROLE_NAME,
    ROLE_FIRST_NAME,
    ROLE_LAST_NAME,
    ROLE_EMAIL,
    ROLE_LOGIN, /* a user name or a student number */
    ROLE_ID,    /* "ID" or "No", which may only number the rows and not identify a student */
    ROLE_TIME,
    ROLE_OTHER,    /* recognised, but neither identity nor answer: class, score, state */
    ROLE_RESPONSE, /* a heading such as "Response 2", whose column holds answers */
    ROLE_QUESTION  /* "Question 2": holds answers, or question texts if "Response 2" exists */
} HeadingRole;

/* Returns what a column with this heading holds. Sets *number to the 2 of "Response 2" or "Question 2", else to 0. */
HeadingRole heading_role(const char *heading, uint32_t *number);

/* How well a heading names a question; a larger value is better. */
typedef enum HeadingMatch {
    MATCH_NONE,
    MATCH_PART,      /* a part of the question, or the question with more text around it */
    MATCH_DECORATED, /* the question's name or text, with a number before or a remark after it */
    MATCH_EXACT      /* the heading is the question's name or text */
} HeadingMatch;
HeadingMatch heading_match(const char *heading, const Question *question);

/* Returns whether `heading` adds points or feedback to the column `other`, as "Why? [Score]" does to "Why?". */
bool heading_accompanies(const char *heading, const char *other);
/* Returns whether this first cell, such as "Overall average", marks a summary row instead of a student. */
bool heading_is_summary(const char *cell);

#endif
