/* actions.h -- These functions perform the user's actions on a live run, such as faults and slot moves, for keys, mouse
 * and menus alike. Each submits a command and prints the equivalent line of Lua. The prefix `hand` means "done by
 * hand", as opposed to by the script. */
#ifndef APP_ACTIONS_H
#define APP_ACTIONS_H

#include "sim/world/sim.h"
#include "viz/draw/draw.h"

typedef struct App App; /* the state of the view for one run (app.h) */

/* Can the run be changed at this time? If not, shows the reason as a message. */
bool hand_can_change(App *app, SimTime time);
/* Makes the shown moment the end of the run. If that moment is in the past, a new branch starts there. Returns false
 * and shows a message if the run cannot be changed. */
bool hand_stand_here(App *app);
/* Submits the command, and shows its line of Lua or the reason why it was refused. */
bool hand_act(App *app, const Command *command);
/* Runs a line of Lua as the user's action, and shows the line or the reason why it was refused. */
bool hand_do(App *app, const char *line);
/* Runs lines typed in the terminal. Redis commands without a redis-cli prefix go to `host`, unless it is HOST_NONE. */
bool hand_enter(App *app, Slice lines, HostId host);
void hand_log(const App *app, SimTime time, const char *line);
void hand_undo(App *app);
/* Call after replacing app->source: discards all state derived from the old run, and shows the new run at `time`. */
void hand_take_run(App *app, SimTime time);

/* Submits a command that needs only a host, such as CMD_KILL or CMD_FREEZE, at the moment that is shown. */
void fault_process(App *app, CommandKind kind, HostId host);
void fault_slow(App *app, HostId host);
void fault_disk(App *app, HostId host);     /* fills the disk, or frees it if it is full */
void fault_cut(App *app, Command *command); /* partitions the two host groups in command->u.rule */
void fault_isolate(App *app, HostId host);
void fault_wall(App *app, Point from, Point to, bool oneway);
void fault_message(App *app, SimSpan delay); /* delays the selected message; 0 drops it */
void fault_heal(App *app);
void fault_add_node(App *app); /* starts a new node that belongs to no cluster yet */

/* Selects a range of slots, which move_to can then migrate to another node. */
void move_choose(App *app, uint16_t from, uint16_t to);
void move_choose_none(App *app);
void move_to(App *app, HostId host);
/* Call during playback: shows a message if the redis-cli that moves slots for the user has failed. */
void move_watch(App *app);

/* Presses button `number` (from 1) in the panel of a step-by-step operation. Returns false if it has no buttons. */
bool procedure_press(App *app, int number);

#endif
