/* lab.h -- plays a lab on the live screen (docs/internals/view.md §26).
 *
 * Its goals are the beats of lesson mode: lesson_show opens a lab, lesson_go_to leads to a goal, and the end card of a
 * lesson follows the last one. */
#ifndef APP_LAB_H
#define APP_LAB_H

#include "viz/app/lab_standby.h"
#include "viz/screens/live/lab.h"

struct LabPlayer {
    LabScreen screen;
    LabStandby standby;
    uint32_t wanted;   /* the goal that is shown or prepared; goal_count or more: the end card */
    bool is_rewinding; /* it waits for the standby */
    bool is_resumed;   /* from stored work, whose last lines stay in view */
    uint64_t answered; /* the last record that the player has answered in place of the learner */
    SimTime active_at; /* when a command last ran, or the goal last changed */
    Error problem;     /* why the wanted goal cannot be reached */
};

bool lab_is_available(const App *app);
/* Starts the run again with a learner, unless it has one. */
bool lab_open(App *app);
void lab_close(App *app);
/* Goals before this one are solved for the learner if she has not met them. That may take several turns. */
void lab_go_to(App *app, uint32_t goal);
void lab_restart_goal(App *app);
void lab_suspend(App *app, bool is_suspended); /* while the end card replaces the present goal */
void lab_read_again(App *app); /* after the dashboard, which may have replaced the run */

bool lab_is_shown(const App *app); /* a goal, and not the end card */
bool lab_is_preparing(const App *app);
bool lab_conceals(
    const App *app);            /* the learner has to find a fault, so the dashboard stays closed */
void lab_bind_screen(App *app); /* before a frame */
void lab_pass_time(App *app, uint32_t wall_ms);
bool lab_is_busy(const App *app);

/* For exports, which do not wait for turns. */
void lab_finish_preparing(App *app);
void lab_solve(App *app);

/* lab_input.c */
void lab_act(App *app, LiveAction action);
void lab_press(App *app, uint32_t key);
/* Return on an empty line: continues after a met goal. False if there is none. */
bool lab_enter(App *app);

#endif
