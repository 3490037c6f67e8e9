/* learner_state.h -- A Learner holds the work record of one run, and the state of loading, saving and replaying it.
 * Only the learner*.c files need these fields; other code uses learner.h. */
#ifndef APP_LEARNER_STATE_H
#define APP_LEARNER_STATE_H

#include "lua/classroom/work/actions.h"
#include "lua/classroom/work/score.h"
#include "viz/app/learner.h"

struct Learner {
    WorkRecord record;
    WorkQuestions questions;
    bool has_questions; /* `questions` is complete */
    bool is_other_run;  /* the App has taken over a branch, which the record does not describe */
    bool asks_again;    /* recorded answers are not shown */

    LearnerStore store; /* all zero if no store is attached */
    Text key;
    Text stored; /* the stored value of `key` when it was last read or written */
    /* The key under which `stored` is archived at the next save; empty if not needed. */
    Text old_key;
    bool is_dirty; /* the record has changed since it was saved */
    bool has_save_failed;

    bool records_actions;
    uint32_t recorded; /* how many actions of the run are in the record */
    /* The actions being replayed, or empty; the record does not change meanwhile. */
    WorkActions replay;
    SimTime replay_end;

    WorkCard card;
    uint32_t notice_beat; /* the beat at which the notice was first shown, counted from 1 */
};

/* learner.c */
void learner_init_record(const Source *source, WorkRecord *record);
void learner_notify(Learner *self, const char *notice);
void learner_ask_again(App *app);

/* learner_actions.c */
void learner_record_actions(App *app);
void learner_match_actions(App *app); /* call after the run or the record has been replaced */
void learner_restart_free_play(App *app);

/* learner_store.c */
/* Call before changing the record: adopts what another window has stored in the meantime. */
void learner_reload(App *app);
void learner_save(Learner *self);
void learner_set_aside(Learner *self, uint64_t id); /* archives the stored text at the next save */

/* learner_card.c */
void learner_fill_card(App *app);

#endif
