/* actions.h -- the user's actions on a live run. Each submits a command and prints the equivalent Lua line. */
#ifndef APP_ACTIONS_H
#define APP_ACTIONS_H

#include "sim/world/sim.h"
#include "viz/draw/draw.h"

typedef struct App App; /* viz/app/app.h */

/* hand.c */
/* Whether the run can be changed at this time; a message says why not. */
bool hand_can_change(App *app, SimTime time);
/* Makes the shown moment the end of the run: in the past another future begins there. False (and a
 * message) when that cannot be. */
bool hand_stand_here(App *app);
/* Submits the command and tells its Lua line, or why it was refused. */
bool hand_act(App *app, const Command *command);
/* The same for a line of Lua that is more than one command. */
bool hand_do(App *app, const char *line);
/* The same for lines of the terminal. Commands without redis-cli go to `host`, unless it is HOST_NONE. */
bool hand_enter(App *app, Slice lines, HostId host);
void hand_log(const App *app, SimTime time, const char *line);
void hand_undo(App *app);
/* app->source is another run: nothing of the old one may be remembered. Shows it at `time`. */
void hand_take_run(App *app, SimTime time);

/* fault.c */
void fault_process(App *app, CommandKind kind, HostId host);
void fault_slow(App *app, HostId host);
void fault_disk(App *app, HostId host);     /* full, or with room again */
void fault_cut(App *app, Command *command); /* between the two groups of its rule */
void fault_isolate(App *app, HostId host);
void fault_wall(App *app, Point from, Point to, bool oneway);
void fault_message(App *app, SimSpan delay); /* of the chosen message; 0 drops it */
void fault_heal(App *app);
void fault_add_node(App *app); /* a fresh one, which no cluster knows yet */

/* move.c */
void move_choose(App *app, uint16_t from, uint16_t to);
void move_choose_none(App *app);
void move_to(App *app, HostId host);
/* While time passes: tells when redis-cli did not do what it was asked for by hand. */
void move_watch(App *app);

/* procedure.c */
/* A button of the operation in steps on the card, 1..; false: there are none now, and the digit means
 * something else. */
bool procedure_press(App *app, int number);

#endif
