/* emit.c -- one command after the other: which file tells it, and faults and processes here. */
#include "lua/codegen/writer.h"

#include "sim/base/bitset.h"

#include <string.h>

/* --- faults of the network --- */

/* Do these two sides make up everybody? */
static bool is_everybody_else(const ScriptWriter *writer, const uint64_t *from, const uint64_t *to)
{
    for (uint32_t i = 0; i < writer->machines; i++)
        if (bitset_has(from, i) == bitset_has(to, i)) return false;
    return true;
}

static void append_side(const ScriptWriter *writer, const uint64_t *hosts, Text *out)
{
    if (bitset_count(hosts, BITSET_WORDS_HOSTS) == 1)
        line_host(&writer->names, (HostId)bitset_next(hosts, HOSTS_MAX, 0), out);
    else line_group(&writer->names, hosts, out);
}

static void tell_new_fault(ScriptWriter *writer, const Command *command)
{
    Command numbered = *command;
    const NetRule *rule = &command->u.rule;
    Text *text = &writer->text;
    WriterFault fault = {.id = rule->id};
    array_push(NULL, &writer->faults, fault);
    numbered.u.rule.id = writer->faults.count;
    writer_begin(writer, command->time, command->time);
    if (rule->cut && rule->port == PORT_ANY) {
        text_append(text, rule->oneway ? "one_way(" : "cut(");
        append_side(writer, rule->from, text);
        if (!is_everybody_else(writer, rule->from, rule->to)) {
            text_append(text, ", ");
            append_side(writer, rule->to, text);
        }
        text_append(text, ")");
    } else line_of_command(&writer->names, &numbered, text);
    writer_end(writer);
}

static uint32_t count_open(const ScriptWriter *writer)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < writer->faults.count; i++) count += !writer->faults.items[i].is_healed;
    return count;
}

/* Its number for fault(); 0: it was healed before. */
static uint32_t number_of(const ScriptWriter *writer, uint32_t id)
{
    for (uint32_t i = writer->faults.count; i-- > 0;)
        if (writer->faults.items[i].id == id && !writer->faults.items[i].is_healed) return i + 1;
    return 0;
}

/* Is every fault that stands healed at this moment, from this command on? Then heal() does it. */
static bool heals_all(ScriptWriter *writer, uint32_t index, SimTime time)
{
    Text texts = {0};
    uint32_t count = 0, open = count_open(writer);
    for (uint32_t i = index; i < writer->recording.outcomes.count && count < open; i++, count++) {
        Command command;
        recording_command(&writer->recording, i, &command, &texts);
        if (command.kind != CMD_RULE_REMOVE || command.time != time) break;
    }
    text_deinit(&texts);
    if (count < open) return false;
    for (uint32_t i = 0; i < count; i++) writer->recording.outcomes.items[index + i].is_told = true;
    for (uint32_t i = 0; i < writer->faults.count; i++) writer->faults.items[i].is_healed = true;
    return true;
}

static void tell_fault(ScriptWriter *writer, uint32_t index, const Command *command)
{
    if (command->kind == CMD_RULE_ADD) {
        tell_new_fault(writer, command);
        return;
    }
    uint32_t number = number_of(writer, command->u.rule.id);
    if (number == 0) return;
    writer_begin(writer, command->time, command->time);
    if (heals_all(writer, index, command->time)) text_append(&writer->text, "heal()");
    else text_append(&writer->text, "fault(%u):heal()", number);
    writer->faults.items[number - 1].is_healed = true;
    writer_end(writer);
}

/* --- processes --- */

/* write_conf moves a node by itself, when the file has another port. */
static bool follows_conf(const ScriptWriter *writer, uint32_t index, const Command *command)
{
    Text texts = {0};
    Command before = {.kind = CMD_KIND_COUNT};
    if (index > 0) recording_command(&writer->recording, index - 1, &before, &texts);
    text_deinit(&texts);
    return before.kind == CMD_WRITE_CONF && before.host == command->host &&
           before.time == command->time;
}

static void keep_move(ScriptWriter *writer, uint32_t index, const Command *command)
{
    if (follows_conf(writer, index, command)) return;
    WriterMove move = {command->host, command->u.addr};
    for (uint32_t i = 0; i < writer->moves.count; i++)
        if (writer->moves.items[i].host == command->host) array_remove(&writer->moves, i);
    array_push(NULL, &writer->moves, move);
}

/* With the address that its host has got since it stopped. */
static void tell_start(ScriptWriter *writer, const Command *command)
{
    writer_begin(writer, command->time, command->time);
    line_host(&writer->names, command->host, &writer->text);
    text_append(&writer->text, ":restart");
    uint32_t i = 0;
    while (i < writer->moves.count && writer->moves.items[i].host != command->host) i++;
    if (i < writer->moves.count) {
        text_append(&writer->text, " ");
        line_address(&writer->moves.items[i].addr, &writer->text);
        text_append(&writer->text, " }");
        array_remove(&writer->moves, i);
    } else text_append(&writer->text, "()");
    writer_end(writer);
}

/* restart() kills a process that runs. */
static bool is_restart(const ScriptWriter *writer, uint32_t index, const Command *command)
{
    Text texts = {0};
    Command next;
    if (command->u.power || index + 1 >= writer->recording.outcomes.count) return false;
    recording_command(&writer->recording, index + 1, &next, &texts);
    text_deinit(&texts);
    return next.kind == CMD_START && next.time == command->time && next.host == command->host;
}

static void tell_by_row(ScriptWriter *writer, const Command *command)
{
    writer_begin(writer, command->time, command->time);
    line_of_command(&writer->names, command, &writer->text);
    writer_end(writer);
}

/* Names of connections are globals: Lua has only 200 local ones, and no end of these. */
static void tell_connect(ScriptWriter *writer, uint32_t index, const Command *command)
{
    uint32_t number = writer->recording.outcomes.items[index].given;
    HostId to = command->kind == CMD_CONNECT ? command->host : (HostId)command->u.number;
    writer_begin(writer, command->time, command->time);
    text_append(&writer->text, "conn%u = ", number);
    line_host(&writer->names, command->host, &writer->text);
    text_append(&writer->text, ":connect(");
    if (to != command->host) line_host(&writer->names, to, &writer->text);
    const TraceState *state = &writer->recording.state;
    if (slice_is(command->text, CALL_OTHER_PORT))
        text_append(&writer->text, "{ port = %u }",
                    state->addrs.items[state->hosts.items[to].addr].other_port);
    text_append(&writer->text, ")");
    writer_end(writer);
}

static void emit_drop_reply(ScriptWriter *writer, const Command *command)
{
    writer_begin(writer, command->time, command->time);
    text_append(&writer->text, "drop_reply { from = ");
    line_host(&writer->names, command->host, &writer->text);
    if (command->text.size > 0) {
        text_append(&writer->text, ", to = real_clients ");
        quote_lua(&writer->text, command->text);
    }
    if (command->text2.size > 0) text_append(&writer->text, ", writes_only = true");
    text_append(&writer->text, ", count = %u }", command->u.number);
    writer_end(writer);
}

void emit_command(ScriptWriter *writer, uint32_t index)
{
    Text texts = {0};
    Command command;
    recording_command(&writer->recording, index, &command, &texts);
    writer->now = command.time;
    if (typed_skips(writer, index, &command)) {
        text_deinit(&texts);
        return;
    }
    switch (command.kind) {
    case CMD_HOST_ADD: emit_nodes(writer, index); break;
    case CMD_NET_PROFILE:
        writer->link = command.u.profile;
        writer->has_link = true;
        break;
    case CMD_ZONE_PROFILE: emit_zone_link(writer, index, &command); break;
    case CMD_START: tell_start(writer, &command); break;
    case CMD_KILL:
        if (!is_restart(writer, index, &command)) tell_by_row(writer, &command);
        break;
    case CMD_MOVE: keep_move(writer, index, &command); break;
    case CMD_RULE_ADD:
    case CMD_RULE_REMOVE: tell_fault(writer, index, &command); break;
    case CMD_CALL:
    case CMD_CONN_CALL: emit_call(writer, index, &command); break;
    case CMD_AUDIT:        /* it only observes real clients */
    case CMD_REAL_CLIENTS: /* what the commands of these clients say already */
    case CMD_GATE_BACKLOG: /* the connections of a script read everything */
    case CMD_ALLOW_COMMANDS:
    case CMD_FIRST_PID:
    case CMD_NEXT_PID:    /* only for programs outside */
    case CMD_WATCH:       /* `figure` asks for it again */
    case CMD_CALL_CANCEL: /* whoever waits too long gives up by himself */
    case CMD_FORM: /* a part of emit_nodes */ break;
    case CMD_DROP_REPLY: emit_drop_reply(writer, &command); break;
    case CMD_NOTE: emit_note(writer, index, &command); break;
    case CMD_CONNECT:
    case CMD_CLIENT_CONNECT: tell_connect(writer, index, &command); break;
    case CMD_CLIENT_ADD:
    case CMD_WORKLOAD_ADD:
    case CMD_WORKLOAD_STOP:
    case CMD_WORKLOAD_GO:
    case CMD_CLIENT_CALL: emit_client(writer, index, &command); break;
    case CMD_OPERATION: emit_operation(writer, index, &command); break;
    case CMD_GATE_OPEN:
    case CMD_GATE_SEND:
    case CMD_GATE_FINISH:
    case CMD_GATE_CLOSE: emit_external(writer, index, &command); break;
    case CMD_WIPE:
    case CMD_DELETE_DATA:
    case CMD_FREEZE:
    case CMD_THAW:
    case CMD_SLOW:
    case CMD_FEED:
    case CMD_DISCONNECT:
    case CMD_WRITE_NODES:
    case CMD_WRITE_CONF:
    case CMD_MACHINE:
    case CMD_PUBLISH:
    case CMD_DISK_FULL:
    case CMD_DISK_SLOW:
    case CMD_CLOCK:
    case CMD_RESEED:
    case CMD_RULES:
    case CMD_TERMINATE:
    case CMD_MESSAGE_FAULT:
    case CMD_IMPORT: tell_by_row(writer, &command); break;
    case CMD_KIND_COUNT: SIM_ASSERT(false);
    }
    text_deinit(&texts);
}
