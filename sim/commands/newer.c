/* newer.c -- which rule brings which command (newer.h). */
#include "sim/commands/newer.h"

#include "sim/base/array.h"
#include "sim/config/rule.h"

#include <string.h>

typedef struct Newcomer {
    const char *name;
    Rule rule;
} Newcomer;

static const Newcomer commands[] = {
    {"cluster|cancelslotmigrations", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|flushslot", RULE_FLUSHSLOT},
    {"cluster|getslotmigrations", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|migrateslots", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|migration", RULE_SLOT_IMPORT},
    {"cluster|myshardid", RULE_SHARD_ID_SENT},
    {"cluster|slot-stats", RULE_SLOT_STATS},
    {"cluster|syncslots", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster|syncslots", RULE_SLOT_IMPORT},
    {"trimslots", RULE_SLOT_IMPORT},
};

static bool comes(const Newcomer *rows, uint32_t count, const char *name, const Rules *rules)
{
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(name, rows[i].name) == 0 && rule_on(rules, rows[i].rule)) return true;
    return false;
}

bool newer_exists(const Rules *rules, const CommandRow *row)
{
    return !(row->flags & CF_NEWER) || comes(commands, ARRAY_LENGTH(commands), row->name, rules);
}

const CommandRow *newer_at(const Rules *rules, uint32_t index)
{
    for (uint32_t i = 0; i < COMMAND_COUNT; i++)
        if (newer_exists(rules, &command_rows[i]) && index-- == 0) return &command_rows[i];
    return NULL;
}

const CommandRow *newer_sub(const Rules *rules, const CommandRow *container, uint32_t index)
{
    const CommandRow *row;
    for (uint32_t i = 0; (row = command_sub_any(container, i)) != NULL; i++)
        if (newer_exists(rules, row) && index-- == 0) return row;
    return NULL;
}

const CommandRow *newer_find(const Rules *rules, Slice name)
{
    const CommandRow *row = command_find_any(name);
    return row && newer_exists(rules, row) ? row : NULL;
}
