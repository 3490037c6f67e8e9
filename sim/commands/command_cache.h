/* command_cache.h -- the rows that a server has resolved lately. A workload repeats a few commands, so one comparison
 * replaces the search of command_resolve, whose result it always has. */
#ifndef COMMANDS_COMMAND_CACHE_H
#define COMMANDS_COMMAND_CACHE_H

#include "sim/commands/command.h"

#define COMMAND_CACHE_SIZE 32

typedef struct CommandCache {
    const CommandRow *rows[COMMAND_CACHE_SIZE];        /* by the first word */
    const CommandRow *subcommands[COMMAND_CACHE_SIZE]; /* by the second word */
} CommandCache;

/* All zero is an empty cache. */
const CommandRow *command_cache_resolve(CommandCache *cache, const Slice *argv, uint32_t argc);

#endif
