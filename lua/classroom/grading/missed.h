/* missed.h -- the questions and cards that a class has missed, each with its most common wrong answer. */
#ifndef GRADING_MISSED_H
#define GRADING_MISSED_H

#include "lua/classroom/grading/gradebook.h"
#include "sim/base/slice.h"

typedef struct MissedQuestion { /* its texts belong to the gradebook */
    const char *name;
    Slice question;
    uint32_t mark;         /* its position in each paper */
    uint32_t card;         /* from 1 on; 0 for a whole question */
    const char *card_text; /* or "" */
    uint32_t graded, missed;
    uint32_t unanswered; /* of those missed: blank or malformed */
    uint32_t blank;      /* of those */
    const char *answer;  /* the most common wrong one; "" if there is none */
    uint32_t answer_count;
} MissedQuestion;
typedef ARRAY_OF(MissedQuestion) MissedQuestions;

/* Those that at least one graded paper has missed, the most missed first. The caller releases the array. */
MissedQuestions missed_find(const Gradebook *book);
/* One of its texts as the window shows it, without the backticks around code. */
void missed_append_text(Text *out, Slice text);
/* All of them, for a spreadsheet. */
void missed_table(const MissedQuestions *list, const Gradebook *book, Text *out);
bool missed_is_table(const char *head);

#endif
