/* action_commands.h -- These functions print in the terminal the shell command that is equivalent to a button of the
 * live screen, so that the user learns what an operator would type. */
#ifndef APP_ACTION_COMMANDS_H
#define APP_ACTION_COMMANDS_H

#include "viz/app/run.h"

/* Prints the shell command for an action that has just run. For an action on the whole cluster, `command.host` is the
 * node that redis-cli connects to. `was_down` says whether that host was down before the action. */
void action_commands_print(App *app, RunCommand command, bool was_down);
/* Does this entry in the list of the user's actions only display the shell command for the action before it? */
bool action_commands_is_printed(const HandCommand *entry);
/* Whether the entry is a printed command, or lines that the user has typed. */
bool action_commands_is_shell(const HandCommand *entry);

#endif
