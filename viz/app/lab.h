/* lab.h -- This module plays a lab, a sequence of goals that the learner meets by typing commands, on the live screen
 * (docs/internals/view.md §26). Goals take the place of beats in lesson mode: lesson_show opens a lab, lesson_go_to
 * leads to a goal, and the end card of a lesson follows the last goal. */
#ifndef APP_LAB_H
#define APP_LAB_H

#include "viz/app/lab_standby.h"
#include "viz/screens/live/lab.h"

struct LabPlayer {
    LabScreen screen;
    LabStandby standby;
    /* The goal that is shown or being prepared; goal_count or more for the end card. */
    uint32_t wanted;
    bool is_rewinding; /* the player is waiting for the standby run to catch up */
    bool is_resumed;   /* the lab was restored from saved work, so its last lines stay in view */
    uint64_t answered; /* the last record that was answered automatically for the learner */
    SimTime active_at; /* when a command last ran, or the goal last changed */
    Error problem;     /* why the wanted goal cannot be reached */
};

bool lab_is_available(const App *app);
/* Opens the lab. The first call restarts the run in the mode in which goals wait for the learner. */
bool lab_open(App *app);
void lab_close(App *app);
/* Goes to a goal. Earlier goals that the learner has not met are solved automatically, which may take several turns. */
void lab_go_to(App *app, uint32_t goal);
void lab_restart_goal(App *app);
void lab_suspend(App *app, bool is_suspended); /* shows the end card instead of the goal */
void lab_read_again(App *app); /* call after the dashboard, which may have replaced the run */

bool lab_is_shown(const App *app); /* true for a goal, false for the end card */
bool lab_is_preparing(const App *app);
/* Does the learner have to find a hidden fault? The dashboard then stays closed. */
bool lab_conceals(const App *app);
void lab_bind_screen(App *app); /* call before each frame */
void lab_pass_time(App *app, uint32_t wall_ms);
bool lab_is_busy(const App *app);

/* These prepare and solve a goal synchronously, for exports, which have no event loop. */
void lab_finish_preparing(App *app);
void lab_solve(App *app);

/* lab_input.c */
void lab_act(App *app, LiveAction action);
void lab_press(App *app, uint32_t key);
/* Handles Return on an empty line: continues after a goal that is met. Returns false if the goal is not met. */
bool lab_enter(App *app);

#endif
