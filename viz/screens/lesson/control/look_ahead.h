/* look_ahead.h -- This module keeps a learner from earning points for an answer that a later beat has shown
 * (docs/reference/grading.md#skipped-questions), and from giving up a point by accident.
 *
 * A request that gives up a point only shows a warning. The same request confirms it, unless it follows as quickly as
 * the second half of a double click.
 *
 * The beats between a question or task and the next one count as showing its answer. The end card shows none, because
 * the learner needs it to hand in unfinished work. */
#ifndef APP_LOOK_AHEAD_H
#define APP_LOOK_AHEAD_H

#include <stdint.h>

typedef struct App App;

/* Shows a beat at the learner's request. If that gives up a point, the first request only warns and returns false. */
bool look_ahead_move(App *app, uint32_t beat);
/* Shows the beat that a link names. If that would give up a point, it shows the open question and a warning. */
void look_ahead_follow_link(App *app, uint32_t beat);
/* Call for Next and Skip. Returns whether a link's warning was shown, which this request then confirms. */
bool look_ahead_confirm_link(App *app);
/* Passes a link's warning, if the learner has already agreed. */
void look_ahead_accept_link(App *app);
/* These concern all questions that can still earn a point. The second records their answers as shown. */
bool look_ahead_has_open(App *app);
void look_ahead_forfeit_all(App *app);
/* Returns whether a beat asks a question, or sets a task, that can still earn a point. */
bool look_ahead_is_open(const App *app, uint32_t beat);
/* These return whether the learner's request may be carried out. Otherwise they have warned. */
bool look_ahead_may_solve(App *app); /* show the solution of the task on the screen */
bool look_ahead_may_skip(App *app); /* skip the open question, in the lesson or on its run screen */
/* The script contains all answers, so this also records them as shown if it returns true. */
bool look_ahead_may_show_script(App *app);
/* Call when the learner works on the task: an earlier warning can then no longer be confirmed. */
void look_ahead_withdraw_warning(App *app);
/* Call before a frame: removes the warning once its question has been answered. */
void look_ahead_update(App *app);

/* Call the first when the run screen replaces the lesson, and the second while it shows that lesson's run. A task
 * counts as skipped once the run has played past it. */
void look_ahead_leave_for_run(App *app);
void look_ahead_follow_run(App *app);

#endif
