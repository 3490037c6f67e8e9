/* command_cache.h -- A CommandCache remembers the command rows that a server has looked up recently. A workload repeats
 * a few commands, so one comparison usually replaces the search in command_resolve. */
#ifndef COMMANDS_COMMAND_CACHE_H
#define COMMANDS_COMMAND_CACHE_H

#include "sim/commands/command.h"

#define COMMAND_CACHE_SIZE 32

typedef struct CommandCache {
    const CommandRow *rows[COMMAND_CACHE_SIZE];        /* indexed by a hash of argv[0] */
    const CommandRow *subcommands[COMMAND_CACHE_SIZE]; /* indexed by a hash of argv[1] */
} CommandCache;

/* Returns the row of a request's command or subcommand, or NULL if it is unknown. A zeroed cache is valid and empty. */
const CommandRow *command_cache_resolve(CommandCache *cache, const Slice *argv, uint32_t argc);

#endif
