/* newer.h -- commands that redis-server 7.0.15 does not have (CF_NEWER). Each comes
 * with a rule of sim/config/rules.def.
 *
 * command_count, command_at, command_sub and command_find know only the commands of 7.0. Those of a node with other
 * rules are told here. */
#ifndef COMMANDS_NEWER_H
#define COMMANDS_NEWER_H

#include "sim/commands/command.h"
#include "sim/config/rules.h"

/* Does a node with these rules have it? */
bool newer_exists(const Rules *rules, const CommandRow *row);
/* By their order; NULL when there are no more. */
const CommandRow *newer_at(const Rules *rules, uint32_t index);
const CommandRow *newer_sub(const Rules *rules, const CommandRow *container, uint32_t index);
const CommandRow *newer_find(const Rules *rules, Slice name); /* as command_find */

#endif
