/* question.h -- This module handles the questions that a script asks on the run screen. It keeps
 * the user's predictions, and the counts of a show of hands in a class. */
#ifndef APP_QUESTION_H
#define APP_QUESTION_H

#include <stdint.h>

typedef struct App App;

typedef struct Answer { /* the user's choice for the question in record `seq` */
    uint64_t seq;
    int choice;
} Answer;

#define QUESTION_CHOICES 5
typedef struct Tally { /* how many students voted for each choice of the question in record `seq` */
    uint64_t seq;
    uint16_t hands[QUESTION_CHOICES];
} Tally;

void play_answer(App *app, int choice);
void play_pass_over(App *app); /* skips the open question, and resumes playback */
/* Returns the choice for the question in record `seq`: 0 if it is unanswered, and negative if it was skipped. */
int question_answered(const App *app, uint64_t seq);
void question_settle(App *app);      /* updates which question is open at the shown time */
void question_begin_tally(App *app); /* lets a teacher enter the class's votes */
/* Handles the keys that enter the votes. Returns false for any other key, and if none are being entered. */
bool question_key(App *app, uint32_t key);

#endif
