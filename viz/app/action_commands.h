/* action_commands.h -- prints in the terminal the command that a button stands for. */
#ifndef APP_ACTION_COMMANDS_H
#define APP_ACTION_COMMANDS_H

#include "viz/app/live.h"

/* Call it after the action was carried out. For an action on the whole cluster, `command.host` is the node that
 * redis-cli connects to. `was_down` is the state of that host before. */
void action_commands_print(App *app, LiveCommand command, bool was_down);
/* Whether an entry only prints the command for the one before it. */
bool action_commands_is_printed(const HandCommand *entry);

#endif
