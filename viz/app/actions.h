/* actions.h -- These functions perform the user's actions on a live run, such as faults and slot moves, for keys, mouse
 * and menus alike. Each submits a command and prints the equivalent line of Lua. The prefix `hand` means "done by
 * hand", as opposed to by the script. */
#ifndef APP_ACTIONS_H
#define APP_ACTIONS_H

#include "sim/world/sim.h"

typedef struct App App; /* the state of the view for one run (app.h) */

/* Can the run be changed at this time? If not, shows the reason as a message. */
bool hand_can_change(App *app, SimTime time);
/* Submits the command, and prints its line of Lua or shows the reason why it was refused. */
bool hand_act(App *app, const Command *command);
/* Runs a line of Lua as the user's action, and prints the line or shows the reason why it was refused. */
bool hand_do(App *app, const char *line);
/* Runs lines typed in the terminal. Redis commands without a redis-cli prefix go to `host`, unless it is HOST_NONE. */
bool hand_enter(App *app, Slice lines, HostId host);
void hand_log(const App *app, SimTime time, const char *line);
/* Call after replacing app->source: discards all state derived from the old run, and shows the new run at `time`. */
void hand_take_run(App *app, SimTime time);

/* Submits a command that needs only a host, such as CMD_KILL or CMD_FREEZE, at the moment that is shown. */
void fault_process(App *app, CommandKind kind, HostId host);
void fault_slow(App *app, HostId host);
void fault_disk(App *app, HostId host); /* fills the disk, or frees it if it is full */
void fault_add_cut(App *app,
                   Command *command); /* partitions the two host groups in command->u.rule */
void fault_cut(App *app, const uint64_t *side,
               bool is_one_way); /* cuts these hosts off from all others */
void fault_heal(App *app);
/* Builds the command that delays the selected message, or drops it for a delay of 0. False, with a message, if it
 * cannot. */
bool fault_find_message(App *app, SimSpan delay, Command *command);

#endif
