/* learner_state.h -- A Learner holds the work record of one run, and the state of loading, saving and replaying it.
 * Only the learner*.c files need these fields; other code uses learner.h. */
#ifndef APP_LEARNER_STATE_H
#define APP_LEARNER_STATE_H

#include "lua/classroom/work/actions.h"
#include "lua/classroom/work/score.h"
#include "viz/app/learner.h"

#define LEARNER_RESTORED "Your earlier answers are restored."

struct Learner {
    WorkRecord record;
    WorkQuestions questions;
    bool has_questions; /* all questions of the scenario have been read into `questions` */
    bool is_other_run;  /* the run is now a branch with other options, so work is not saved */
    bool asks_again;    /* the learner chose "Ask again", so saved answers are hidden */

    LearnerStore store; /* all zero if no store is attached */
    Text key;
    Text stored; /* the learner's saved work, as last read from storage or written to it */
    /* The storage key under which the next save archives work that it would overwrite; empty if there is none. */
    Text old_key;
    bool is_dirty; /* the learner's work has changed since it was saved */
    bool has_save_failed;
    bool is_free_play, has_backup;
    bool needs_backup; /* the next save replaces a run of free play by another */

    bool records_actions;
    uint32_t recorded; /* how many of the user's actions in the run are in the saved work */
    /* The saved actions that are being replayed, or empty. No new actions are recorded meanwhile. */
    WorkActions replay;
    SimTime replay_end;

    uint32_t linked_beat; /* where a link leads once its warning is confirmed (look_ahead.h) */
    WorkCard card;
    uint32_t notice_beat; /* the beat (from 1) at which the message to the learner appeared */
};

/* Initializes an empty record of work for the scenario, seed and settings of `source`. */
void learner_init_record(const Source *source, WorkRecord *record);
void learner_notify(Learner *self, const char *notice);
void learner_ask_again(App *app);
/* Lists all questions of a scenario, by playing a copy of it. Returns false if that fails. */
bool learner_play_questions(const Script *script, WorkQuestions *questions);

/* Adds the user's new actions in a lab or in free play to the saved work. */
void learner_record_actions(App *app);
void learner_match_actions(App *app); /* rewinds the saved actions to those that the run has */

/* Adopts the work that another window has saved in the meantime. Call this before changing the learner's work. */
void learner_reload(App *app);
void learner_save(App *app);

void learner_find_backup(Learner *self); /* sets has_backup */
bool learner_back_up(App *app);          /* makes the stored run of free play the newest backup */
/* Takes over `record`, and starts free play again with its actions. */
void learner_begin_free_play(App *app, WorkRecord record);

/* Fills in the score and the rows of the final summary of a lesson or lab. */
void learner_fill_card(App *app);

#endif
