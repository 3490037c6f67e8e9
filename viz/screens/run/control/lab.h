/* lab.h -- This module plays a lab, a sequence of goals that the learner meets by typing commands, on the run screen.
 * Goals take the place of beats in lesson mode: lesson_show opens a lab, lesson_go_to
 * leads to a goal, and the end card of a lesson follows the last goal. */
#ifndef APP_LAB_H
#define APP_LAB_H

#include "viz/screens/run/control/lab_standby.h"
#include "viz/screens/run/lab.h"

struct LabPlayer {
    LabScreen screen;
    LabStandby standby;
    /* The goal that is shown or being fast-forwarded to; goal_count or more for the lab's final summary. */
    uint32_t wanted;
    bool is_rewinding; /* a goal is being restarted, and the replay up to it is not ready */
    bool is_resumed;   /* the lab was restored from saved work, so old output stays in view */
    uint64_t answered; /* the last record that fast-forwarding has reacted to, to react once */
    SimTime active_at; /* when a command last ran, or the goal last changed */
    Error problem;     /* why the wanted goal cannot be reached */
};

bool lab_is_available(const App *app);
/* Opens the lab. The first call restarts the run in the mode in which goals wait for the learner. */
bool lab_open(App *app);
void lab_close(App *app);
/* Goes to a goal. Earlier goals that the learner has not met are solved automatically, over several frames. */
void lab_go_to(App *app, uint32_t goal);
void lab_restart_goal(App *app);
void lab_suspend(App *app, bool is_suspended); /* shows or hides the final summary */

bool lab_is_shown(const App *app); /* true if a goal is shown, not the final summary */
bool lab_is_preparing(const App *app);
/* Does the learner have to find a hidden fault? Details then stay closed. */
bool lab_conceals(const App *app);
void lab_bind_screen(App *app); /* updates the lab's screen; call before each frame */
void lab_pass_time(App *app, uint32_t wall_ms);
bool lab_is_busy(const App *app);

/* For exports, which have no event loop: fast-forwards at once to the requested goal. lab_solve also solves it. */
void lab_finish_preparing(App *app);
void lab_solve(App *app);

/* Handles Return on an empty line: continues after a goal that is met. Returns false if the goal is not met. */
bool lab_enter(App *app);

#endif
