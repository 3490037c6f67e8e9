/* learner.h -- This module records the learner's answers and actions in a run, so that they can be scored, handed in
 * and restored in a later session.
 *
 * Work is always recorded, for the end card. It is loaded and saved only after learner_attach, which exports never
 * call. */
#ifndef APP_LEARNER_H
#define APP_LEARNER_H

#include "viz/app/app.h"
#include "viz/screens/lesson/work_card.h"

/* Separates a scenario's name from a suffix in a storage key. Work with another seed or with settings, and archived
 * work, has such a suffix. */
#define LEARNER_KEY_MARK "~"
#define LEARNER_OLD_MARK "~old-" /* occurs in the storage key of archived work */
#define LEARNER_OWN_MARK "~own" /* follows the name of a user's file that is named like free play */
#define LEARNER_NAME_KEY "~name" /* the storage key of the student's name */

typedef struct WorkEntry WorkEntry; /* one answer or action in a learner's saved work */
typedef struct WorkRecord WorkRecord;

typedef struct LearnerStore {
    void *state;
    const char *label; /* tells the learner where work is kept: "saved in this browser" */
    /* Appends the text stored under `key`, or nothing if there is no such key. */
    void (*load)(void *state, const char *key, Text *out);
    bool (*save)(void *state, const char *key, const char *text);
    /* Gives the user a file, and appends to `message` where the file is or why that has failed. */
    bool (*deliver)(void *state, const char *file_name, const char *text, Text *message);
} LearnerStore;

/* Loads saved work from `store`, which is copied, and saves there from now on. Call it after app_start, before a beat,
 * a goal or free play is shown. A lab and free play then replay their saved actions over several frames. A lab opens at
 * the goal it had reached, unless a later one is requested. */
void learner_attach(App *app, const LearnerStore *store);
LearnerStore learner_store(const App *app); /* all zero before learner_attach */
/* Makes a backup of the saved actions of free play, and starts its run again. */
void learner_restart_free_play(App *app);
bool learner_has_backup(const App *app);
/* Returns to the newest backup of free play. The present run becomes the oldest, so repeated calls visit them all. */
void learner_restore_backup(App *app);
bool learner_has_saved_actions(App *app); /* are all actions of this run in the store? */
/* Appends the actions of free play, to be shared in a link. Appends nothing outside free play, or without actions. */
void learner_write_link(App *app, Text *out);
/* Makes free play replay the actions of a link instead of the stored ones. Call it after learner_attach. */
void learner_read_link(App *app, const char *text);

/* Returns the final summary with the learner's score if it is on the screen, else NULL. A lab can show it early. */
const WorkCard *learner_shown_card(App *app);
void learner_set_name(App *app, const char *name);
void learner_act(App *app, uint32_t command); /* handles a CardCommand, such as "Hand in" */
/* Is every question answered or tried, and every goal met? If the run has neither: has the learner reached its end? */
bool learner_is_done(App *app);

/* Creates app->learner. This and the following functions are used only within viz/app. */
void learner_create(App *app);
/* Call before a frame: notes the answers that it reveals, saves the work, and fills in the final summary. */
void learner_update(App *app);
void learner_finish(App *app); /* call before closing the run: saves the final score */
void learner_destroy(App *app);
/* These two handle typing and actions on a lesson's final summary. They return false for any other. */
bool learner_input(App *app, const Input *input);
bool learner_takes_action(App *app, Hit hit);

void learner_add(App *app, WorkEntry entry);
/* Adds an answer or try to the learner's work, for the lesson's task that is on the screen. */
void learner_add_to_turn(App *app, WorkEntry entry);
void learner_add_prediction(App *app, uint64_t question, int choice);
void learner_add_goal(App *app); /* records the goal that has just been met */
void learner_take_run(App *app); /* matches the saved work to a run that has been replaced */

void learner_restore_predictions(App *app);
/* Restores the saved progress of the task on the screen. Returns the winning try, else the last attempt, or NULL. */
const char *learner_restore_turn(App *app);
/* Call when a lab or free play begins: schedules the replay of its recorded actions, and starts recording new ones. */
void learner_resume(App *app);
/* Restarts free play if its saved actions were made under another edition of the rules than the run has. */
void learner_match_rules(App *app);
bool learner_is_replaying(const App *app); /* if true, nothing else may run or change the run */
bool learner_replay(App *app); /* replays saved actions for one frame; false when done */
uint32_t learner_replayed_percent(const App *app);

#endif
