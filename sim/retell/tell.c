/* tell.c -- one command after the other: which file tells it, and faults and processes here. */
#include "sim/retell/draft.h"

#include "sim/base/bitset.h"

#include <string.h>

/* --- faults of the network --- */

/* Do these two sides make up everybody? */
static bool is_everybody_else(const Draft *draft, const uint64_t *from, const uint64_t *to)
{
    for (uint32_t i = 0; i < draft->machines; i++)
        if (bitset_has(from, i) == bitset_has(to, i)) return false;
    return true;
}

static void append_side(const Draft *draft, const uint64_t *hosts, Text *out)
{
    if (bitset_count(hosts, BITSET_WORDS_HOSTS) == 1)
        line_host(&draft->names, (HostId)bitset_next(hosts, HOSTS_MAX, 0), out);
    else line_group(&draft->names, hosts, out);
}

static void tell_new_fault(Draft *draft, const Command *command)
{
    Command numbered = *command;
    const NetRule *rule = &command->u.rule;
    Text *text = &draft->text;
    DraftFault fault = {.id = rule->id};
    array_push(NULL, &draft->faults, fault);
    numbered.u.rule.id = draft->faults.count;
    draft_begin(draft, command->time, command->time);
    if (rule->cut && rule->port == PORT_ANY) {
        text_append(text, rule->oneway ? "one_way(" : "cut(");
        append_side(draft, rule->from, text);
        if (!is_everybody_else(draft, rule->from, rule->to)) {
            text_append(text, ", ");
            append_side(draft, rule->to, text);
        }
        text_append(text, ")");
    } else line_of_command(&draft->names, &numbered, text);
    draft_end(draft);
}

static uint32_t count_open(const Draft *draft)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < draft->faults.count; i++) count += !draft->faults.items[i].is_healed;
    return count;
}

/* Its number for fault(); 0: it was healed before. */
static uint32_t number_of(const Draft *draft, uint32_t id)
{
    for (uint32_t i = draft->faults.count; i-- > 0;)
        if (draft->faults.items[i].id == id && !draft->faults.items[i].is_healed) return i + 1;
    return 0;
}

/* Is every fault that stands healed at this moment, from this command on? Then heal() does it. */
static bool heals_all(Draft *draft, uint32_t index, SimTime time)
{
    Text texts = {0};
    uint32_t count = 0, open = count_open(draft);
    for (uint32_t i = index; i < draft->recording.outcomes.count && count < open; i++, count++) {
        Command command;
        recording_command(&draft->recording, i, &command, &texts);
        if (command.kind != CMD_RULE_REMOVE || command.time != time) break;
    }
    text_deinit(&texts);
    if (count < open) return false;
    for (uint32_t i = 0; i < count; i++) draft->recording.outcomes.items[index + i].is_told = true;
    for (uint32_t i = 0; i < draft->faults.count; i++) draft->faults.items[i].is_healed = true;
    return true;
}

static void tell_fault(Draft *draft, uint32_t index, const Command *command)
{
    if (command->kind == CMD_RULE_ADD) {
        tell_new_fault(draft, command);
        return;
    }
    uint32_t number = number_of(draft, command->u.rule.id);
    if (number == 0) return;
    draft_begin(draft, command->time, command->time);
    if (heals_all(draft, index, command->time)) text_append(&draft->text, "heal()");
    else text_append(&draft->text, "fault(%u):heal()", number);
    draft->faults.items[number - 1].is_healed = true;
    draft_end(draft);
}

/* --- processes --- */

/* write_conf moves a node by itself, when the file has another port. */
static bool follows_conf(const Draft *draft, uint32_t index, const Command *command)
{
    Text texts = {0};
    Command before = {.kind = CMD_KIND_COUNT};
    if (index > 0) recording_command(&draft->recording, index - 1, &before, &texts);
    text_deinit(&texts);
    return before.kind == CMD_WRITE_CONF && before.host == command->host &&
           before.time == command->time;
}

static void keep_move(Draft *draft, uint32_t index, const Command *command)
{
    if (follows_conf(draft, index, command)) return;
    DraftMove move = {command->host, command->u.addr};
    for (uint32_t i = 0; i < draft->moves.count; i++)
        if (draft->moves.items[i].host == command->host) array_remove(&draft->moves, i);
    array_push(NULL, &draft->moves, move);
}

/* With the address that its host has got since it stopped. */
static void tell_start(Draft *draft, const Command *command)
{
    draft_begin(draft, command->time, command->time);
    line_host(&draft->names, command->host, &draft->text);
    text_append(&draft->text, ":restart");
    uint32_t i = 0;
    while (i < draft->moves.count && draft->moves.items[i].host != command->host) i++;
    if (i < draft->moves.count) {
        text_append(&draft->text, " ");
        line_address(&draft->moves.items[i].addr, &draft->text);
        text_append(&draft->text, " }");
        array_remove(&draft->moves, i);
    } else text_append(&draft->text, "()");
    draft_end(draft);
}

/* restart() kills a process that runs. */
static bool is_restart(const Draft *draft, uint32_t index, const Command *command)
{
    Text texts = {0};
    Command next;
    if (command->u.power || index + 1 >= draft->recording.outcomes.count) return false;
    recording_command(&draft->recording, index + 1, &next, &texts);
    text_deinit(&texts);
    return next.kind == CMD_START && next.time == command->time && next.host == command->host;
}

static void tell_by_row(Draft *draft, const Command *command)
{
    draft_begin(draft, command->time, command->time);
    line_of_command(&draft->names, command, &draft->text);
    draft_end(draft);
}

/* Names of connections are globals: Lua has only 200 local ones, and no end of these. */
static void tell_connect(Draft *draft, uint32_t index, const Command *command)
{
    uint32_t number = draft->recording.outcomes.items[index].given;
    HostId to = command->kind == CMD_CONNECT ? command->host : (HostId)command->u.number;
    draft_begin(draft, command->time, command->time);
    text_append(&draft->text, "conn%u = ", number);
    line_host(&draft->names, command->host, &draft->text);
    text_append(&draft->text, ":connect(");
    if (to != command->host) line_host(&draft->names, to, &draft->text);
    text_append(&draft->text, ")");
    draft_end(draft);
}

void tell_command(Draft *draft, uint32_t index)
{
    Text texts = {0};
    Command command;
    recording_command(&draft->recording, index, &command, &texts);
    draft->now = command.time;
    switch (command.kind) {
    case CMD_HOST_ADD: tell_nodes(draft, index); break;
    case CMD_NET_PROFILE:
        draft->link = command.u.profile;
        draft->has_link = true;
        break;
    case CMD_ZONE_PROFILE: tell_zone_link(draft, index, &command); break;
    case CMD_START: tell_start(draft, &command); break;
    case CMD_KILL:
        if (!is_restart(draft, index, &command)) tell_by_row(draft, &command);
        break;
    case CMD_MOVE: keep_move(draft, index, &command); break;
    case CMD_RULE_ADD:
    case CMD_RULE_REMOVE: tell_fault(draft, index, &command); break;
    case CMD_CALL:
    case CMD_CONN_CALL: tell_call(draft, index, &command); break;
    case CMD_REAL_CLIENTS: /* what the commands of these clients say already */
    case CMD_CALL_CANCEL:  /* whoever waits too long gives up by himself */
    case CMD_FORM: /* a part of tell_nodes */ break;
    case CMD_NOTE: tell_note(draft, index, &command); break;
    case CMD_CONNECT:
    case CMD_CLIENT_CONNECT: tell_connect(draft, index, &command); break;
    case CMD_CLIENT_ADD:
    case CMD_WORKLOAD_ADD:
    case CMD_WORKLOAD_STOP:
    case CMD_WORKLOAD_GO:
    case CMD_CLIENT_CALL: tell_client(draft, index, &command); break;
    case CMD_OPERATION: tell_operation(draft, index, &command); break;
    case CMD_GATE_OPEN:
    case CMD_GATE_SEND:
    case CMD_GATE_FINISH:
    case CMD_GATE_CLOSE: tell_outside(draft, index, &command); break;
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
    case CMD_CLOCK:
    case CMD_RESEED:
    case CMD_RULES:
    case CMD_TERMINATE:
    case CMD_IMPORT: tell_by_row(draft, &command); break;
    case CMD_KIND_COUNT: SIM_ASSERT(false);
    }
    text_deinit(&texts);
}
