/* learner.h -- This module records the learner's answers and actions in a run, so that they can be scored, handed in
 * and restored in a later session (docs/internals/view.md §27).
 *
 * Work is always recorded, for the end card. It is loaded and saved only after learner_attach, which exports never
 * call. */
#ifndef APP_LEARNER_H
#define APP_LEARNER_H

#include "viz/app/app.h"
#include "viz/screens/lesson/work_card.h"

/* Work is stored under the name of its scenario. For work with another seed or with settings, and for work that has
 * been archived, the key continues with LEARNER_KEY_MARK and a suffix. */
#define LEARNER_KEY_MARK "~"
#define LEARNER_OLD_MARK "~old-" /* occurs in the key of archived work */
#define LEARNER_NAME_KEY "~name" /* the key of the student's name, stored as plain text */

typedef struct WorkEntry WorkEntry; /* lua/classroom/work/work.h */
typedef struct WorkRecord WorkRecord;

typedef struct LearnerStore {
    void *state;
    const char *label; /* a text for the end card, such as "saved in this browser" */
    /* Appends the text stored under `key`, or nothing if there is no such key. */
    void (*load)(void *state, const char *key, Text *out);
    bool (*save)(void *state, const char *key, const char *text);
    /* Gives the user a file, and appends to `message` where the file is or why that has failed. */
    bool (*deliver)(void *state, const char *file_name, const char *text, Text *message);
} LearnerStore;

/* Connects a store, which is copied. Call it after app_start, before a beat, a goal or free play is shown. A lab and
 * free play then replay their actions over several turns. A lab opens at the goal it had reached, unless a later one is
 * wanted. */
void learner_attach(App *app, const LearnerStore *store);
/* Appends the actions of free play, to be shared in a link. Appends nothing outside free play, or without actions. */
void learner_write_link(App *app, Text *out);
/* Makes free play replay the actions of a link instead of the stored ones. Call it after learner_attach. */
void learner_read_link(App *app, const char *text);

/* Returns the end card with the score if it is on the screen, else NULL. A lab can show it before its end. */
const WorkCard *learner_shown_card(App *app);
void learner_set_name(App *app, const char *name);
void learner_act(App *app, uint32_t command); /* a CardCommand */
/* Is every question answered or tried, and every goal met? For a run without any: has the end been reached? */
bool learner_is_done(App *app);

/* The following functions are for the rest of viz/app. */
void learner_create(App *app);
/* Call before a frame: records what the frame reveals, saves the work, and fills the end card. */
void learner_update(App *app);
void learner_finish(App *app); /* call before closing the run: saves the final score */
void learner_destroy(App *app);
/* Both return false if the input is not for the end card. */
bool learner_input(App *app, const Input *input);
bool learner_paste(App *app, const char *text);

void learner_add(App *app, WorkEntry entry);
/* Records an entry for the turn on the screen. */
void learner_add_to_turn(App *app, WorkEntry entry);
void learner_add_prediction(App *app, uint64_t question, int choice);
void learner_add_goal(App *app); /* records the goal that has just been met */
void learner_take_run(App *app); /* call after app->source has been replaced */

void learner_restore_predictions(App *app);
/* Restores the shown turn's cards and count of tries. Returns the winning try, else the last answer or try, or NULL. */
const char *learner_restore_turn(App *app);
/* Call when a lab or free play begins: schedules the replay of its recorded actions, and starts recording new ones. */
void learner_resume(App *app);
bool learner_is_replaying(const App *app); /* if so, nothing else may run or change the source */
bool learner_replay(App *app); /* replays one turn's worth; false when the replay has ended */
uint32_t learner_replayed_percent(const App *app);

#endif
