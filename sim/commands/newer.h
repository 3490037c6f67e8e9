/* newer.h -- the commands of Redis 8.6 and Valkey 9.1: those that redis-server 7.0.15 does not have (CF_NEWER), and
 * those whose definition has changed (versions.def).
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

/* The same by version alone, for configuration files and ACL rules. */
bool newer_in_version(Profile version, const CommandRow *row);
const CommandRow *newer_find_in(Profile version, Slice name);

/* A copy of the row with the arity and flags of the version. It is not a row of the table, so command_is() is false. */
CommandRow newer_definition(Profile version, const CommandRow *row);
uint32_t newer_flags(const Rules *rules, const CommandRow *row);
bool newer_arity_ok(const Rules *rules, const CommandRow *row, uint32_t argc);
const char *newer_tips(Profile version, const CommandRow *row);
const char *newer_key_flags(Profile version, const CommandRow *row, uint32_t index);

#endif
