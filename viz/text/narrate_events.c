/* narrate_events.c -- what happens to processes, and what operators ask, as lines.
 *
 * Called before the record is folded, so that the state says what was so before it. */
#include "sim/base/hash/hash.h"
#include "sim/base/text/redact.h"
#include "sim/trace/fault.h"
#include "sim/trace/names.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/record.h"
#include "viz/text/narrate_internal.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

Line *narrator_line(LineKind kind)
{
    Line *line = mem_alloc(NULL, sizeof(*line));
    line->kind = kind;
    line->peer = line->other = NODE_NONE;
    return line;
}

void narrator_add_peer(Narrator *narrator, const TraceRecord *record, LineKind kind, NodeId peer,
                       const char *word)
{
    Line *line = narrator_line(kind);
    line->peer = peer;
    text_append(&line->word, "%s", word);
    narrator_add(narrator, record, line);
}

void narrator_add_number(Narrator *narrator, const TraceRecord *record, LineKind kind, NodeId peer,
                         uint64_t number)
{
    Line *line = narrator_line(kind);
    line->peer = peer;
    line->number = number;
    narrator_add(narrator, record, line);
}

const HostState *narrator_host(const Narrator *narrator, const TraceRecord *record)
{
    static const HostState none = {.node = NODE_NONE};
    return record->host < narrator->state.hosts.count ? &narrator->state.hosts.items[record->host]
                                                      : &none;
}

/* --- processes --- */

/* " (primary of 5461 slots)", " (replica of n1)": what the process that now ends was. */
void narrator_append_role(const Narrator *narrator, const TraceRecord *record, Text *out)
{
    const HostState *host = narrator_host(narrator, record);
    if (host->node == NODE_NONE || host->node >= narrator->state.nodes.count) return;
    const Belief *self = state_belief(&narrator->state, record->host, host->node);
    if (!self->known) return;
    if (self->flags & FLAG_REPLICA && self->primary != NODE_NONE) {
        text_append(out, " (replica of ");
        name_of_node(&narrator->state, self->primary, out);
        text_append(out, ")");
    } else if (self->slots != SLOTS_EMPTY) {
        text_append(out, " (primary of %" PRIu32 " slots)",
                    bitpool_members(narrator->state.slots, self->slots));
    }
}

static void forget_process(Narrator *narrator, HostId host)
{
    if (narrator->state.hosts.items[host].status != PROCESS_RUNNING &&
        narrator->state.hosts.items[host].status != PROCESS_IS_FROZEN)
        return;
    narrator->running--;
    narrator->known_total -= narrator->known.items[host];
    narrator->known.items[host] = 0;
}

/* Faults and recoveries stand apart: the lines of earlier events are completed first. */
static void add_apart(Narrator *narrator, const TraceRecord *record, Line *line)
{
    for (uint32_t i = 0; i < narrator->lines.count; i++) {
        Line *other = narrator->lines.items[i];
        bool is_same = other->kind == line->kind && other->number == line->number;
        if (!is_same && other->time < record->time) narrator_close_line(narrator, other);
    }
    narrator_add(narrator, record, line);
}

static void add_fault(Narrator *narrator, const TraceRecord *record)
{
    FaultKind started = fault_started_by(record);
    Line *line = narrator_line(started != FAULT_NONE ? LINE_FAULT : LINE_RECOVERY);
    if (fault_network_sentence(record, &narrator->state, &line->word)) {
        line->kind = LINE_NETWORK;
        narrator_flush(narrator);
        narrator_add(narrator, record, line);
        return;
    }
    PlannedStop stop = faults_planned(&narrator->faults, record->seq);
    if (stop != PLANNED_NONE) line->kind = LINE_STOPPED;
    for (uint32_t i = 0; i < ARRAY_LENGTH(line->fault); i++) {
        if (stop == PLANNED_NONE) fault_host_sentence(record, i + 1, &line->fault[i]);
        else text_append(&line->fault[i], "%s", planned_stop_sentence(stop, i + 1));
    }
    /* Lines with the same sentence join. */
    line->number = hash_bytes(HASH_START, text_chars(&line->fault[0]), line->fault[0].size);
    if (started == FAULT_EXIT || started == FAULT_FREEZE)
        narrator_append_role(narrator, record, &line->word);
    add_apart(narrator, record, line);
    if (started == FAULT_EXIT) forget_process(narrator, record->host);
}

static void tell_start(Narrator *narrator, const TraceRecord *record)
{
    bool first = narrator_host(narrator, record)->node == NODE_NONE;
    bool fresh = record->u.PROCESS_STARTED.fresh;
    narrator->running++;
    add_apart(narrator, record,
              narrator_line(first   ? LINE_STARTED
                            : fresh ? LINE_REBORN
                                    : LINE_RESTARTED));
}

static void tell_address(Narrator *narrator, const TraceRecord *record, LineKind kind, AddrId id)
{
    Line *line = narrator_line(kind);
    const AddrState *addr = &narrator->state.addrs.items[id];
    text_append(&line->word, ": %s", addr_text(addr).chars);
    narrator_add(narrator, record, line);
}

static void tell_rules(Narrator *narrator, const TraceRecord *record)
{
    Line *line = narrator_line(record->host == HOST_NONE ? LINE_RULES : LINE_NODE_RULES);
    TraceText rules = record->u.RULES_SET.rules;
    text_append_bytes(&line->word, rules.chars, rules.size);

    narrator_add(narrator, record, line);
}

static bool tell_process(Narrator *narrator, const TraceRecord *record)
{
    if (record->type == TRACE_HOST_ADDED || record->type == TRACE_CLIENT_ADDED) {
        array_push(NULL, &narrator->known, 0);
        array_push(NULL, &narrator->votes, 0);
        array_push(NULL, &narrator->requests, (FailoverRequest){0});
    } else if (record->type == TRACE_CLUSTER_FORMED) {
        narrator->has_formed = true;
        narrator->formed_at = record->time;
        narrator_add_number(narrator, record, LINE_FORMED, NODE_NONE,
                            record->u.CLUSTER_FORMED.nodes);
    } else if (record->type == TRACE_PROCESS_STARTED) {
        tell_start(narrator, record);
    } else if (fault_changes(record)) {
        add_fault(narrator, record);
    } else if (record->type == TRACE_RESEEDED) {
        narrator_add(narrator, record, narrator_line(LINE_RESEEDED));
    } else if (record->type == TRACE_RULES_SET) {
        tell_rules(narrator, record);
    } else if (record->type == TRACE_HOST_MOVED) {
        tell_address(narrator, record, LINE_MOVED, record->u.HOST_MOVED.addr);
    } else if (record->type == TRACE_PUBLISHED) {
        tell_address(narrator, record, LINE_PUBLISHED, record->u.PUBLISHED.addr);
    } else {
        return false;
    }
    return true;
}

/* --- operators --- */

/* "redis-cli --cluster add-node", as one types it; "operator: rolling restart" for what redis-cli cannot do. A slot
 * that a scenario moves is a reshard, too. */
static void append_operation(const Narrator *narrator, uint32_t operation, Text *out)
{
    TraceRecord begun;
    trace_get(narrator->trace, operation, &begun);
    TraceText name = begun.u.OPERATION_BEGUN.name;
    bool typed = steps_is_of_redis_cli(name);
    text_append(out, typed ? "redis-cli --cluster " : "operator: ");
    if (name.size == 9 && memcmp(name.chars, "move_slot", 9) == 0) name = trace_text("reshard");
    for (uint32_t i = 0; i < name.size; i++)
        text_append(out, "%c", name.chars[i] != '_' ? name.chars[i] : typed ? '-' : ' ');
}

/* A line of its own, before the end of an operation that has moved several slots. */
static void add_moved(Narrator *narrator, const TraceRecord *record)
{
    const SlotMigration *migration =
        migrations_of_operation(&narrator->migrations, record->u.OPERATION_ENDED.operation);
    MigrationProgress progress = {0};
    if (!migration || migration->moves.count < 2) return;
    migration_progress(migration, (Moment){record->seq, record->time}, &progress);
    Line *line = narrator_line(LINE_OPERATOR);
    text_append(&line->word, "%u slots with %llu key%s have moved to ", progress.moved,
                (unsigned long long)progress.keys, progress.keys == 1 ? "" : "s");
    uint64_t targets[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < progress.moved; i++) bitset_add(targets, migration->moves.items[i].to);
    uint32_t count = bitset_count(targets, BITSET_WORDS_HOSTS);
    if (count > 1) text_append(&line->word, "%u primaries", count);
    else
        text_append(&line->word, "%s",
                    narrator->state.hosts.items[migration->moves.items[0].to].name);
    narrator_add(narrator, record, line);
    migration_progress_deinit(&progress);
}

static bool tell_operator(Narrator *narrator, const TraceRecord *record)
{
    bool begins = record->type == TRACE_OPERATION_BEGUN;
    if (!begins && record->type != TRACE_OPERATION_ENDED) return false;
    uint32_t operation = begins ? (uint32_t)record->seq : record->u.OPERATION_ENDED.operation;
    if (!begins) add_moved(narrator, record);
    Line *line = narrator_line(LINE_OPERATOR);
    append_operation(narrator, operation, &line->word);
    if (begins) {
        text_append(&line->word, " begins");
    } else if (record->u.OPERATION_ENDED.done) {
        text_append(&line->word, " completes");
    } else {
        TraceText why = record->u.OPERATION_ENDED.why;
        text_append(&line->word, " fails: %.*s", (int)why.size, why.chars);
    }
    narrator_add(narrator, record, line);
    return true;
}

/* --- commands from outside --- */

/* Does the line begin with these words, whatever their case? */
static bool begins(const Text *line, const char *words)
{
    size_t size = strlen(words);
    const char *chars = text_chars(line);
    return strncasecmp(chars, words, size) == 0 && (chars[size] == '\0' || chars[size] == ' ');
}

static bool only_reads(const Text *line)
{
    static const char *const commands[] = {
        "CLUSTER NODES",
        "CLUSTER INFO",
        "CLUSTER SLOTS",
        "CLUSTER SHARDS",
        "CLUSTER MYID",
        "CLUSTER LINKS",
        "CLUSTER KEYSLOT",
        "CLUSTER COUNTKEYSINSLOT",
        "CLUSTER COUNT-FAILURE-REPORTS",
        "CLUSTER REPLICAS",
        "CLUSTER SLAVES",
        "CLUSTER GETKEYSINSLOT",
        "DBSIZE",
        "PING",
        "INFO",
        "ROLE",
    };
    for (size_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        if (begins(line, commands[i])) return true;
    }
    return false;
}

/* Commands whose second word says what they do: with others it is a key. */
static bool has_subcommands(const Text *line)
{
    static const char *const commands[] = {"CLUSTER", "CONFIG", "CLIENT", "COMMAND", "DEBUG",
                                           "SCRIPT",  "ACL",    "MEMORY", "OBJECT",  "FUNCTION",
                                           "LATENCY", "PUBSUB", "SLOWLOG"};
    for (size_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        if (begins(line, commands[i])) return true;
    }
    return false;
}

/* Appends the text with node IDs replaced by the names of their nodes. */
static void append_named(const Narrator *narrator, TraceText text, Text *out)
{
    for (uint32_t i = 0; i < text.size;) {
        uint32_t run = 0;
        while (i + run < text.size && strchr("0123456789abcdef", text.chars[i + run]) && run < 41)
            run++;
        NodeId node = NODE_NONE;
        for (uint32_t k = 0; run == NODE_ID_SIZE && k < narrator->state.nodes.count; k++) {
            if (memcmp(narrator->state.nodes.items[k].id, text.chars + i, NODE_ID_SIZE) == 0)
                node = (NodeId)k;
        }
        uint32_t size = run > 0 ? run : 1;
        if (node != NODE_NONE) name_of_node(&narrator->state, node, out);
        else text_append_bytes(out, text.chars + i, size);
        i += size;
    }
}

static void emit_call(Narrator *narrator, const TraceRecord *record)
{
    bool is_down = narrator->state.hosts.items[record->host].status == PROCESS_DEAD;
    Line *line = narrator_line(is_down ? LINE_UNDELIVERED : LINE_ASKED);
    TraceText command = record->u.CALL_SENT.command;
    Text shown = {0};
    redact_request(&shown, (Slice){command.chars, command.size});
    append_named(narrator, (TraceText){text_chars(&shown), shown.size}, &line->word);
    text_deinit(&shown);
    if (only_reads(&line->word)) {
        text_deinit(&line->word);
        mem_free(NULL, line, sizeof(*line));
        return;
    }
    const char *chars = text_chars(&line->word);
    const char *space = strchr(chars, ' ');
    if (space && has_subcommands(&line->word)) space = strchr(space + 1, ' ');
    line->topic = space ? (uint32_t)(space - chars) : line->word.size;
    narrator_add(narrator, record, line);
}

static void tell_reply(Narrator *narrator, const TraceRecord *record)
{
    TraceText reply = record->u.CALL_REPLIED.reply;
    if (reply.size < 2 || reply.chars[0] != '-') return;
    Line *line = narrator_line(LINE_REPLIED);
    append_named(narrator, (TraceText){reply.chars + 1, reply.size - 1}, &line->word);
    narrator_add(narrator, record, line);
}

void narrator_event(Narrator *narrator, const TraceRecord *record)
{
    faults_read(&narrator->faults, record);
    if (tell_process(narrator, record) || tell_operator(narrator, record)) return;
    if (record->type == TRACE_CALL_SENT) emit_call(narrator, record);
    else if (record->type == TRACE_CALL_REPLIED) tell_reply(narrator, record);
    else narrator_cluster(narrator, record);
}
