/* command_cache.c -- see command_cache.h. */
#include "sim/commands/command_cache.h"

#include <string.h>

static uint32_t index_of(Slice word)
{
    if (word.size == 0) return 0;
    return ((uint8_t)word.chars[0] + 5u * (uint8_t)word.chars[word.size - 1] + word.size) %
           COMMAND_CACHE_SIZE;
}

/* If `name` begins with `word`, ignoring case, returns the rest of `name`; otherwise NULL. */
static const char *skip_word(const char *name, Slice word)
{
    for (uint32_t i = 0; i < word.size; i++) {
        char c = word.chars[i];
        if (c >= 'A' && c <= 'Z') c = (char)(c + ('a' - 'A'));
        if (c != name[i] || c == '\0') return NULL;
    }
    return name + word.size;
}

static bool is_subcommand(const CommandRow *row, const Slice *argv)
{
    const char *rest = skip_word(row->name, argv[0]);
    return rest && *rest == '|' && slice_is(argv[1], rest + 1);
}

const CommandRow *command_cache_resolve(CommandCache *cache, const Slice *argv, uint32_t argc)
{
    if (argc == 1) return command_resolve(argv, argc);
    const CommandRow **command = &cache->rows[index_of(argv[0])];
    if (*command && slice_is(argv[0], (*command)->name)) return *command;
    const CommandRow **subcommand = &cache->subcommands[index_of(argv[1])];
    if (*subcommand && is_subcommand(*subcommand, argv)) return *subcommand;
    const CommandRow *row = command_resolve(argv, argc);
    if (row) *(strchr(row->name, '|') ? subcommand : command) = row;
    return row;
}
