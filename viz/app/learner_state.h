/* learner_state.h -- what the files behind learner.h share. */
#ifndef APP_LEARNER_STATE_H
#define APP_LEARNER_STATE_H

#include "lua/classroom/work/actions.h"
#include "lua/classroom/work/score.h"
#include "viz/app/learner.h"

struct Learner {
    WorkRecord record;
    WorkQuestions questions;
    bool has_questions; /* all of them are known */
    bool is_other_run;  /* the App has taken over a branch, which the record does not describe */
    bool asks_again;    /* recorded answers are not shown */

    LearnerStore store; /* all zero without one */
    Text key;
    Text stored; /* the value of that key when it was last read or written */
    Text
        old_key; /* where `stored` is copied before it is replaced; empty: the record continues it */
    bool is_dirty; /* the record has changed since it was saved */
    bool has_save_failed;

    bool records_actions;
    uint32_t recorded; /* how many actions of the run are in the record */
    WorkActions
        replay; /* empty unless they are being replayed; the record does not change meanwhile */
    SimTime replay_end;

    WorkCard card;
    uint32_t notice_beat; /* at which the notice was first shown, from 1 */
};

/* learner.c */
void learner_init_record(const Source *source, WorkRecord *record);
void learner_notify(Learner *self, const char *notice);
void learner_ask_again(App *app);

/* learner_actions.c */
void learner_record_actions(App *app);
void learner_match_actions(App *app); /* after the run or the record has been replaced */
void learner_restart_free_play(App *app);

/* learner_store.c */
/* Before a change: takes over what another window has stored. */
void learner_reload(App *app);
void learner_save(Learner *self);
void learner_set_aside(Learner *self, uint64_t id); /* the stored text, at the next save */

/* learner_card.c */
void learner_fill_card(App *app);

#endif
