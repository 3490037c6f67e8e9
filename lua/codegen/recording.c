/* recording.c -- see recording.h. */
#include "lua/codegen/recording.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <string.h>

void recording_command(const Recording *recording, uint32_t index, Command *command, Text *texts)
{
    bool known = command_read(recording->recorded, index, command, texts, NULL);
    SIM_ASSERT(known); /* recording_read has read it */
}

/* --- what clients outside ask --- */

static Caller *caller_at(Recording *recording, uint32_t conn)
{
    while (recording->callers.count <= conn) array_push(NULL, &recording->callers, (Caller){0});
    return &recording->callers.items[conn];
}

static void take_requests(Recording *recording, uint32_t index, const Command *command)
{
    uint32_t conn = command->u.number;
    Caller *caller = caller_at(recording, conn);
    Slices words = {0};
    Text scratch = {0};
    Error err;
    uint32_t used, at = 0;
    text_append_bytes(&caller->unread, command->text.chars, command->text.size);
    while (!caller->is_lost) {
        Slice rest = {text_chars(&caller->unread) + at, caller->unread.size - at};
        RespStatus status = resp_take_request(rest, &words, &scratch, &used, &err, NULL);
        caller->is_lost = status == RESP_BAD;
        if (status != RESP_DONE) break;
        at += used;
        if (words.count == 0) continue;
        Asked asked = {
            .time = command->time, .command = index, .conn = conn, .ended = SIM_TIME_MAX};
        request_read(words.items, words.count, &recording->words, &asked.request);
        array_push(NULL, &recording->asked, asked);
    }
    uint32_t left = caller->unread.size - at;
    if (at > 0) memmove(caller->unread.chars, caller->unread.chars + at, left);
    text_cut(&caller->unread, left);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

/* --- what the records say --- */

bool recording_is_call(CommandKind kind)
{
    return kind == CMD_CALL || kind == CMD_CONN_CALL || kind == CMD_CLIENT_CALL;
}

void recording_read_calls(Recording *recording, const Trace *trace, const uint32_t *commands,
                          uint32_t count)
{
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        bool is_local = record.type == TRACE_CALL_REPLIED;
        if (!is_local && record.type != TRACE_REQUEST_ENDED) continue;
        uint32_t call = is_local ? record.u.CALL_REPLIED.call : record.u.REQUEST_ENDED.call;
        TraceText reply = is_local ? record.u.CALL_REPLIED.reply : record.u.REQUEST_ENDED.reply;
        if (call >= count || commands[call] == 0) continue;
        Outcome *outcome = &recording->outcomes.items[commands[call] - 1];
        outcome->ended = record.time;
        outcome->is_error =
            reply.size == 0 || reply.chars[0] == '-' || reply.chars[0] == 'c'; /* closed */
        outcome->is_empty = reply.size >= 2 && memcmp(reply.chars, "*0", 2) == 0;
    }
}

void recording_read_replicas(Recording *recording, const Trace *trace)
{
    ARRAY_OF(HostId) hosts = {0}; /* by node */
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_ELECTION_WON) break;
        if (record.type == TRACE_NODE_DEFINED) array_push(NULL, &hosts, record.host);
        if (record.type != TRACE_PEER_PRIMARY) continue;
        NodeId peer = record.u.PEER_PRIMARY.peer;
        bool is_self = peer < hosts.count && hosts.items[peer] == record.host;
        if (is_self && record.u.PEER_PRIMARY.primary != NODE_NONE)
            bitset_add(recording->replicas, record.host);
    }
    array_deinit(NULL, &hosts);
}

static void read_identities(Recording *recording)
{
    for (uint64_t seq = 1; seq <= trace_count(recording->recorded); seq++) {
        TraceRecord record;
        trace_get(recording->recorded, seq, &record);
        NodeId node = record.type == TRACE_PROCESS_STARTED ? record.u.PROCESS_STARTED.node
                      : record.type == TRACE_IDENTIFIED    ? record.u.IDENTIFIED.node
                                                           : NODE_NONE;
        if (node >= recording->state.nodes.count) continue;
        Identity identity = {.time = record.time, .host = record.host};
        memcpy(identity.id, recording->state.nodes.items[node].id, NODE_ID_SIZE);
        array_push(NULL, &recording->identities, identity);
    }
}

/* The first record of this type after *seq; 0 if there is none. */
static uint32_t next_record(const Trace *trace, TraceType type, uint64_t *seq)
{
    while (*seq < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++*seq, &record);
        if (record.type == type) return (uint32_t)*seq;
    }
    return 0;
}

HostId recording_host_with_id(const Recording *recording, Slice id, SimTime time)
{
    uint64_t later[BITSET_WORDS_HOSTS] = {0}; /* who has got another one since then */
    if (id.size != NODE_ID_SIZE) return HOST_NONE;
    for (uint32_t i = recording->identities.count; i-- > 0;) {
        const Identity *identity = &recording->identities.items[i];
        if (identity->time > time || bitset_has(later, identity->host)) continue;
        if (memcmp(identity->id, id.chars, NODE_ID_SIZE) == 0) return identity->host;
        bitset_add(later, identity->host);
    }
    return HOST_NONE;
}

/* --- the commands --- */

/* Hosts, workloads and calls are numbered in the order of their commands. A question and an
 * operation have the number of their first record. */
typedef struct Numbering {
    uint32_t hosts, workloads;
    ARRAY_OF(uint32_t) calls; /* by number, from 1: the command, plus 1 */
    uint64_t question, operation;
} Numbering;

static Outcome outcome_of(const Trace *trace, Numbering *numbering, uint32_t index,
                          const Command *command)
{
    Outcome outcome = {.ended = command->time};
    CommandKind kind = command->kind;
    if (kind == CMD_HOST_ADD || kind == CMD_CLIENT_ADD) {
        outcome.given = numbering->hosts++;
    } else if (kind == CMD_WORKLOAD_ADD) {
        outcome.given = ++numbering->workloads;
    } else if (kind == CMD_NOTE && command->u.note.type == TRACE_PREDICT) {
        outcome.given = next_record(trace, TRACE_PREDICT, &numbering->question);
    } else if (kind == CMD_OPERATION && command->u.operation.news == OPERATION_BEGINS) {
        outcome.given = next_record(trace, TRACE_OPERATION_BEGUN, &numbering->operation);
    } else if (recording_is_call(kind)) {
        outcome =
            (Outcome){.ended = SIM_TIME_MAX, .given = numbering->calls.count, .is_error = true};
        array_push(NULL, &numbering->calls, index + 1);
    }
    return outcome;
}

static bool read_commands(Recording *recording, Numbering *numbering, Error *err)
{
    const Trace *recorded = recording->recorded;
    Text texts = {0};
    SimTime time = 0;
    bool ok = true;
    for (uint32_t i = 0; i < trace_command_count(recorded) && ok; i++) {
        Command command;
        ok = command_read(recorded, i, &command, &texts, err);
        if (!ok) break;
        array_push(NULL, &recording->outcomes, outcome_of(recorded, numbering, i, &command));
        ok = (command.time >= time && command.time <= trace_end(recorded) &&
              numbering->hosts <= recording->state.hosts.count) ||
             error_set(err, "the trace is damaged: command %u does not match its records", i);
        time = command.time;
    }
    text_deinit(&texts);
    return ok;
}

static void read_external_clients(Recording *recording)
{
    Text texts = {0};
    for (uint32_t i = 0; i < recording->outcomes.count; i++) {
        Command command;
        Outcome *outcome = &recording->outcomes.items[i];
        recording_command(recording, i, &command, &texts);
        if (command.kind == CMD_GATE_OPEN)
            caller_at(recording, outcome->given)->host = command.host;
        if (command.kind < CMD_GATE_SEND || command.kind > CMD_GATE_CLOSE) continue;
        outcome->is_told = command.u.number >= recording->callers.count; /* it was never opened */
        if (command.kind == CMD_GATE_SEND && !outcome->is_told)
            take_requests(recording, i, &command);
    }
    text_deinit(&texts);
}

bool recording_read(Recording *recording, const Trace *recorded, const ScriptEngine *scripts,
                    Error *err)
{
    Numbering numbering = {0};
    recording->recorded = recorded;
    state_init(&recording->state, NULL);
    trace_state_at(recorded, trace_count(recorded), &recording->state);
    array_push(NULL, &numbering.calls, 0u);
    bool ok = read_commands(recording, &numbering, err);
    if (ok) {
        recording_number_connections(recording);
        recording_read_calls(recording, recorded, numbering.calls.items, numbering.calls.count);
        recording_read_replicas(recording, recorded);
        read_identities(recording);
        read_external_clients(recording);
    }
    bool lacks_replies = recording->asked.count > 0 ||
                         (trace_header(recorded)->level == 0 && numbering.calls.count > 1);
    array_deinit(NULL, &numbering.calls);
    return ok && (!lacks_replies || recording_resimulate(recording, scripts, err));
}

void recording_deinit(Recording *recording)
{
    for (uint32_t i = 0; i < recording->callers.count; i++) {
        text_deinit(&recording->callers.items[i].unread);
        text_deinit(&recording->callers.items[i].unread_reply);
    }
    array_deinit(NULL, &recording->callers);
    array_deinit(NULL, &recording->identities);
    array_deinit(NULL, &recording->asked);
    array_deinit(NULL, &recording->outcomes);
    text_deinit(&recording->words);
    state_deinit(&recording->state);
}
