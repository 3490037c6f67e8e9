/* question.h -- the questions of a lesson: predictions and shows of hands. */
#ifndef APP_QUESTION_H
#define APP_QUESTION_H

#include <stdbool.h>
#include <stdint.h>

typedef struct App App; /* viz/app/app.h */

typedef struct Answer { /* to the question of that record */
    uint64_t seq;
    int choice;
} Answer;

#define QUESTION_CHOICES 5
typedef struct Tally { /* the hands that went up for each choice of the question of that record */
    uint64_t seq;
    uint16_t hands[QUESTION_CHOICES];
} Tally;

void play_answer(App *app, int choice);
void play_pass_over(App *app); /* goes on without an answer to the open question */
/* The choice; 0: not yet; less: it was passed over. */
int question_answered(const App *app, uint64_t seq);
void question_settle(App *app);            /* after the time has changed */
bool question_key(App *app, uint32_t key); /* A, and what is typed while hands are counted */

#endif
