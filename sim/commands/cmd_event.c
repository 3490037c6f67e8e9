/* cmd_event.c -- what notifications call the change that a command has made: nearly always its own
 * name. A command that changes keys in several ways says so in cmd->event. */
#include "sim/commands/command.h"

#include "sim/base/array.h"

#include <string.h>

static const struct {
    CommandId command;
    const char *event;
} others[] = {
    {COMMAND_BITFIELD, "setbit"},
    {COMMAND_BITOP, "set"},
    {COMMAND_DECR, "incrby"},
    {COMMAND_DECRBY, "incrby"},
    {COMMAND_GEOADD, "zadd"},
    {COMMAND_GETSET, "set"},
    {COMMAND_GEORADIUS, "georadiusstore"},
    {COMMAND_GEORADIUSBYMEMBER, "georadiusstore"},
    {COMMAND_INCR, "incrby"},
    {COMMAND_LPUSHX, "lpush"},
    {COMMAND_MSET, "set"},
    {COMMAND_MSETEX, "set"},
    {COMMAND_MSETNX, "set"},
    {COMMAND_PSETEX, "set"},
    {COMMAND_RPUSHX, "rpush"},
    {COMMAND_SETEX, "set"},
    {COMMAND_SETNX, "set"},
    {COMMAND_SORT, "sortstore"},
};

/* By the names of sub-commands, which have no numbers of their own. */
static const char *const of_groups[][2] = {{"xgroup|create", "xgroup-create"},
                                           {"xgroup|createconsumer", "xgroup-createconsumer"},
                                           {"xgroup|delconsumer", "xgroup-delconsumer"},
                                           {"xgroup|destroy", "xgroup-destroy"},
                                           {"xgroup|setid", "xgroup-setid"}};

static const char *event_of(const CommandRow *row)
{
    for (uint32_t i = 0; i < ARRAY_LENGTH(of_groups); i++) {
        if (strcmp(row->name, of_groups[i][0]) == 0) return of_groups[i][1];
    }
    for (uint32_t i = 0; i < ARRAY_LENGTH(others); i++) {
        if (command_is(row, others[i].command)) return others[i].event;
    }
    return row->flags & CF_BLOCKING ? row->name + 1 : row->name; /* BLPOP tells "lpop" */
}

/* Elements are told of together; MSET may set a key twice. */
void cmd_tell_change(Cmd *cmd, const Key *key)
{
    KeyEvents *events = keyspace_events(cmd->keys);
    if (events->wanted == 0) return;
    events_tell(events, keyspace_number(cmd->keys), events_class_of(key->value.type),
                cmd->event ? cmd->event : event_of(cmd->row), (Slice){key->name, key->size},
                key->value.type == VALUE_STRING ? EVENT_EACH : EVENT_ONCE, cmd->mem);
}
