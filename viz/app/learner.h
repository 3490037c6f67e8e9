/* learner.h -- records the learner's work in a run, and restores it (docs/internals/view.md §27).
 *
 * Work is always recorded, for the end card. It is loaded and saved only after learner_attach, which exports never
 * call. */
#ifndef APP_LEARNER_H
#define APP_LEARNER_H

#include "viz/app/app.h"
#include "viz/screens/lesson/work_card.h"

/* A key is the name of a scenario. Work with another seed or with settings, and work that has been set aside, has
 * LEARNER_KEY_MARK and a suffix after that name. */
#define LEARNER_KEY_MARK "~"
#define LEARNER_OLD_MARK "~old-" /* in the key of work that has been set aside */
#define LEARNER_NAME_KEY "~name" /* the student's name, as plain text */

typedef struct WorkEntry WorkEntry; /* lua/classroom/work/work.h */
typedef struct WorkRecord WorkRecord;

typedef struct LearnerStore {
    void *state;
    const char *label; /* "saved in this browser" */
    void (*load)(void *state, const char *key,
                 Text *out); /* appends nothing if there is no such key */
    bool (*save)(void *state, const char *key, const char *text);
    /* Gives the user a file, and appends a sentence: where it is, or why that has failed. */
    bool (*deliver)(void *state, const char *file_name, const char *text, Text *message);
} LearnerStore;

/* Call it after app_start, before a beat, a goal or free play is shown. The store is copied. A lab and free play then
 * replay their actions over several turns; a lab opens at the goal it had reached, unless a later one is wanted. */
void learner_attach(App *app, const LearnerStore *store);
/* Appends the record of free play for a link; nothing if this is not free play, or if it has no actions. */
void learner_write_link(App *app, Text *out);
/* After learner_attach: free play shows the actions of a link instead of the stored ones. */
void learner_read_link(App *app, const char *text);

/* NULL unless the card is on the screen. It then replaces the figure, also before the end of a lab. */
const WorkCard *learner_shown_card(App *app);
void learner_set_name(App *app, const char *name);
void learner_act(App *app, uint32_t command); /* a CardCommand */
/* Whether every question has an answer or a try, and every goal is met; without any, whether the end was reached. */
bool learner_is_done(App *app);

/* For the rest of viz/app. */
void learner_create(App *app);
void learner_update(
    App *app); /* before a frame: records what it shows, saves, and fills the card */
void learner_finish(App *app); /* before the run is closed: saves with the final score */
void learner_destroy(App *app);
/* Both return false if it is not for the card. */
bool learner_input(App *app, const Input *input);
bool learner_paste(App *app, const char *text);

void learner_add(App *app, WorkEntry entry);
void learner_add_to_turn(App *app, WorkEntry entry); /* the one that is shown */
void learner_add_prediction(App *app, uint64_t question, int choice);
void learner_add_goal(App *app); /* which the lab has just met */
void learner_take_run(App *app); /* app->source is another run */

void learner_restore_predictions(App *app);
/* Restores the cards and the count of tries. Returns the winning or else the last answer or try, or NULL. */
const char *learner_restore_turn(App *app);
/* A lab or free play begins: its recorded actions are to be replayed, and new ones recorded. */
void learner_resume(App *app);
bool learner_is_replaying(const App *app); /* nothing else may run or change the source meanwhile */
bool learner_replay(App *app);             /* one turn's share; false when the replay has ended */
uint32_t learner_replayed_percent(const App *app);

#endif
