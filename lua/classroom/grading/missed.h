/* missed.h -- This module lists the questions and exercise items (cards) that a class has missed, each with its most
 * common wrong answer, so that the teacher knows what to explain again. */
#ifndef GRADING_MISSED_H
#define GRADING_MISSED_H

#include "lua/classroom/grading/gradebook.h"
#include "sim/base/slice.h"

typedef struct MissedQuestion { /* a question that students missed; the Gradebook owns its texts */
    const char *name;
    Slice question;
    uint32_t mark;         /* the index of the question in each student's GradeReport.marks */
    uint32_t card;         /* which item of the exercise, from 1; 0 for a whole question */
    const char *card_text; /* the wording of the exercise's item; "" for a whole question */
    uint32_t graded, missed;
    uint32_t unanswered; /* how many of the wrong answers are blank or malformed */
    uint32_t blank;      /* how many students left the answer blank */
    const char *answer;  /* the most common wrong answer; "" if there is none */
    uint32_t answer_count;
} MissedQuestion;
typedef ARRAY_OF(MissedQuestion) MissedQuestions;

/* Returns the questions that at least one student got wrong, the most missed first. The caller frees the array. */
MissedQuestions missed_find(const Gradebook *book);
/* Appends a text of a MissedQuestion as the window shows it, without the backticks around code. */
void missed_append_text(Text *out, Slice text);
/* Appends the whole list as a table for a spreadsheet. */
void missed_table(const MissedQuestions *list, const Gradebook *book, Text *out);
bool missed_is_table(const char *head);

#endif
