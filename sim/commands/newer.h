/* newer.h -- This module decides which commands a server version has, and with which arity and flags. It covers the
 * commands that later releases have added (CF_NEWER) or changed (versions.def). It is needed because
 * command_count, command_at, command_sub and command_find know only the commands of Redis 7.0. */
#ifndef COMMANDS_NEWER_H
#define COMMANDS_NEWER_H

#include "sim/commands/command.h"
#include "sim/commands/command_about.h"
#include "sim/config/rules.h"

/* Does a server with these rules have this command? */
bool newer_exists(const Rules *rules, const CommandRow *row);
/* These return the version's command, or subcommand, at `index`; NULL past the last one. */
const CommandRow *newer_at(const Rules *rules, uint32_t index);
const CommandRow *newer_sub(const Rules *rules, const CommandRow *container, uint32_t index);
/* Finds a command by name, ignoring case; NULL if a server with these rules does not have it. */
const CommandRow *newer_find(const Rules *rules, Slice name);

/* Finds a command of the family's latest release by name; for configuration files and ACL rules. */
const CommandRow *newer_find_in(Family version, Slice name);

/* These return a copy of the command's row with that version's arity and flags. Do not pass the copy to command_is.
 * The family is enough for ACL categories, which are the same in all its releases. */
CommandRow newer_definition(Family version, const CommandRow *row);
CommandRow newer_definition_under(const Rules *rules, const CommandRow *row);
uint32_t newer_flags(const Rules *rules, const CommandRow *row);
bool newer_arity_ok(const Rules *rules, const CommandRow *row, uint32_t argc);
const char *newer_tips(const Rules *rules, const CommandRow *row);
/* Copies the command's key specification at `index`. Returns false past the last one. */
bool newer_key_spec(const Rules *rules, const CommandRow *row, uint32_t index, KeySpec *out);

/* Returns the release's ACL category at `index`, in the order of COMMAND INFO; nullptr past the last one. */
const char *newer_category(Release release, uint32_t index);
/* Finds an ACL category, ignoring case; nullptr if the release does not have it. */
const char *newer_find_category(Release release, Slice name);

#endif
