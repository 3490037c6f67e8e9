/* history.c -- reads the records once and keeps journals of what the questions are about. */
#include "sim/analysis/facts/outline.h"
#include "sim/base/assert.h"
#include "sim/trace/file/trace_spill.h"
#include "sim/trace/state/peer_runs.h"
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <string.h>

#define DOUBTS_KEPT 16 /* observers of one trouble that get a mark; the lanes show no more */

void history_init(History *history, const Trace *trace)
{
    memset(history, 0, sizeof(*history));
    history->trace = trace;
    state_init(&history->outline, NULL);
    history->accepted = bitpool_create(NULL, SLOT_COUNT);
}

void history_deinit(History *history)
{
    for (uint32_t i = 0; i < history->hosts.count; i++) {
        mem_free(NULL, history->hosts.items[i].open, sizeof(OpenTrack));
    }
    array_deinit(NULL, &history->hosts);
    array_deinit(NULL, &history->nodes);
    faults_deinit(&history->faults);
    operations_deinit(history);
    array_deinit(NULL, &history->versions);
    array_deinit(NULL, &history->version_names);
    array_deinit(NULL, &history->pairs);
    array_deinit(NULL, &history->pulses);
    array_deinit(NULL, &history->opened);
    array_deinit(NULL, &history->slot_news);
    array_deinit(NULL, &history->interesting);
    array_deinit(NULL, &history->changes);
    history_real_deinit(history);
    for (int i = 0; i < MARK_KIND_COUNT; i++) paged_deinit(&history->marks[i]);
    state_deinit(&history->outline);
    migrations_deinit(&history->migrations);
    bitpool_destroy(history->accepted);
    text_deinit(&history->scratch);
}

/* --- searching --- */

uint32_t marks_from(const Marks *marks, SimTime time, uint32_t count)
{
    SIM_ASSERT(count <= marks->count);
    uint32_t at;
    array_search(at, 0, count, marks->items[at].time < time);
    return at;
}

/* --- reading --- */

void history_mark(History *history, MarkKind kind, const TraceRecord *record, NodeId other,
                  uint64_t value)
{
    Mark mark = {.seq = record->seq,
                 .time = record->time,
                 .value = value,
                 .host = record->host,
                 .other = other};
    paged_push(trace_pager(history->trace), &history->marks[kind], mark);
    array_push(NULL, &history->changes, record->seq);
}

static void note_interesting(History *history, const TraceRecord *record)
{
    array_push(NULL, &history->interesting, record->seq);
}

static const char *scratch(History *history, TraceText text)
{
    text_clear(&history->scratch);
    text_append_bytes(&history->scratch, text.chars, text.size);
    return text_chars(&history->scratch);
}

static void read_definition(History *history, const TraceRecord *record)
{
    if (record->type == TRACE_HOST_ADDED || record->type == TRACE_CLIENT_ADDED) {
        bool is_client = record->type == TRACE_CLIENT_ADDED;
        HostTrack host = {.seq = record->seq, .node = NODE_NONE, .primary = NODE_NONE};
        TraceText name = is_client ? record->u.CLIENT_ADDED.name : record->u.HOST_ADDED.name;
        TraceText zone = is_client ? record->u.CLIENT_ADDED.zone : record->u.HOST_ADDED.zone;
        if (is_client) host.status = PROCESS_NEVER;
        else host.node_timeout_ms = record->u.HOST_ADDED.node_timeout_ms;
        SIM_ASSERT(name.size < sizeof(host.name) && zone.size < sizeof(host.zone));
        memcpy(host.name, name.chars, name.size);
        memcpy(host.zone, zone.chars, zone.size);
        array_push(NULL, &history->hosts, host);
    } else if (record->type == TRACE_NODE_DEFINED) {
        NodeTrack node = {.host = record->host, .shard = SHARD_NONE, .ordinal = 1};
        for (uint32_t i = 0; i < history->nodes.count; i++) {
            if (history->nodes.items[i].host == record->host) node.ordinal++;
        }
        array_push(NULL, &history->nodes, node);
    } else if (record->type == TRACE_NODE_ADOPTED) {
        NodeTrack *node = &history->nodes.items[record->u.NODE_ADOPTED.node];
        node->adopted_seq = record->seq;
        node->former_host = node->host;
        node->host = record->host;
        array_push(NULL, &history->changes, record->seq); /* its lane has another name */
    } else if (record->type == TRACE_SLOTS_DEFINED) {
        bitpool_release(history->accepted);
    }
}

/* A process begins to believe, or ceases to. */
static void set_process(History *history, const TraceRecord *record, ProcessStatus status)
{
    HostTrack *host = &history->hosts.items[record->host];
    history_set_status(history, record, status);
    host->primary = NODE_NONE;
    host->flags = 0;
    host->slots = SLOTS_EMPTY;
    host->state = STATE_FAIL;
    host->condition = 0;
    memset(host->knows, 0, sizeof(host->knows));
    if (host->open) {
        uint32_t marks = bitset_count(host->open->migrating, SLOT_COUNT / 64) +
                         bitset_count(host->open->importing, SLOT_COUNT / 64);
        if (marks > 0) history_open_marks(history, -(int32_t)marks, record);
        *host->open = (OpenTrack){0};
    }
    history_pause(history, record, SLOTS_EMPTY);
    history_claim(history, record->host, record);
}

static void read_process(History *history, const TraceRecord *record)
{
    HostTrack *host = &history->hosts.items[record->host];
    switch ((int)record->type) {
    case TRACE_PROCESS_STARTED:
        host->node = record->u.PROCESS_STARTED.node;
        set_process(history, record, PROCESS_RUNNING);
        history_mark(history, MARK_STARTED, record, host->node, 0);
        break;
    case TRACE_IDENTIFIED: host->node = record->u.IDENTIFIED.node; break;
    case TRACE_PROCESS_EXITED:
        history_mark(history, MARK_LAST_ROLE, record, host->primary, 0);
        set_process(history, record, PROCESS_DEAD);
        history_mark(history, MARK_EXITED, record, host->node, record->u.PROCESS_EXITED.reason);
        break;
    case TRACE_PROCESS_FROZEN:
        history_set_status(history, record, PROCESS_IS_FROZEN);
        history_claim(history, record->host, record);
        history_mark(history, MARK_FROZEN, record, host->node, 0);
        break;
    case TRACE_PROCESS_THAWED:
        history_set_status(history, record, PROCESS_RUNNING);
        history_claim(history, record->host, record);
        history_mark(history, MARK_THAWED, record, host->node, 0);
        break;
    case TRACE_NODE_TIMEOUT:
        history_mark(history, MARK_TIMEOUT, record, host->node,
                     record->u.NODE_TIMEOUT.node_timeout_ms);
        break;
    default: return;
    }
    note_interesting(history, record);
}

/* Called after read_record(), which has already noted the faults that change the status of a process. */
static void read_fault(History *history, const TraceRecord *record)
{
    faults_read(&history->faults, record);
    if (!fault_changes(record) ||
        array_until(&history->interesting, record->seq - 1) < history->interesting.count)
        return;
    array_push(NULL, &history->changes, record->seq);
    note_interesting(history, record);
    if (record->type != TRACE_NET_RULE_REMOVED) return;
    for (uint32_t i = 0; i < history->nodes.count; i++) history->nodes.items[i].doubted = 0;
}

/* What a process believes of itself. */
static void read_self(History *history, const TraceRecord *record)
{
    HostTrack *host = &history->hosts.items[record->host];
    switch ((int)record->type) {
    case TRACE_SELF_STATE:
        if (host->state == record->u.SELF_STATE.state) return;
        host->state = record->u.SELF_STATE.state;
        history_mark(history, MARK_STATE, record, host->node, host->state);
        note_interesting(history, record);
        break;
    case TRACE_PEER_REMOVED: bitset_remove(host->knows, record->u.PEER_REMOVED.peer); return;
    case TRACE_PEER_ADDED:
        bitset_add(host->knows, record->u.PEER_ADDED.peer);
        if (record->u.PEER_ADDED.peer != host->node) return;
        host->flags = record->u.PEER_ADDED.flags;
        break;
    case TRACE_PEER_FLAGS:
        if (record->u.PEER_FLAGS.peer != host->node) return;
        host->flags = record->u.PEER_FLAGS.flags;
        break;
    case TRACE_PEER_SLOTS:
        if (record->u.PEER_SLOTS.peer != host->node) return;
        host->slots = record->u.PEER_SLOTS.slots;
        break;
    case TRACE_PEER_PRIMARY:
        if (record->u.PEER_PRIMARY.peer == host->node)
            host->primary = record->u.PEER_PRIMARY.primary;
        return;
    default: return;
    }
    history_claim(history, record->host, record);
}

/* Of one trouble only the first few observers are kept: a thousand nodes in two halves suspect each
 * other half a million times. */
static void read_belief(History *history, const TraceRecord *record, NodeId peer)
{
    if (peer == NODE_NONE) return; /* a file may say so */
    NodeTrack *node = &history->nodes.items[peer];
    MarkKind kind = MARK_FAILED;
    if (record->type == TRACE_SUSPECTED) {
        kind = MARK_SUSPECTED;
        node->cleared = 0;
        if (node->doubted++ >= DOUBTS_KEPT) return;
    } else if (record->type == TRACE_CLEARED) {
        kind = MARK_CLEARED;
        if (node->doubted > 0) node->doubted--;
        if (node->cleared++ >= DOUBTS_KEPT) return;
    }
    history_mark(history, kind, record, peer, 0);
    note_interesting(history, record);
}

/* A replica that is promoted takes its primary's shard over. */
static void read_role(History *history, const TraceRecord *record)
{
    const HostTrack *host = &history->hosts.items[record->host];
    const TraceROLE_CHANGED *role = &record->u.ROLE_CHANGED;
    bool promoted = role->reason == ROLE_PROMOTED && role->primary == NODE_NONE;
    if (promoted && host->primary != NODE_NONE) {
        uint16_t shard = history->nodes.items[host->primary].shard;
        if (shard != SHARD_NONE) history_carry(history, host->node, shard, record);
    }
    history_mark(history, MARK_ROLE, record, role->primary, role->reason);
    note_interesting(history, record);
}

static void read_election(History *history, const TraceRecord *record)
{
    NodeId none = NODE_NONE;
    switch ((int)record->type) {
    case TRACE_ELECTION_DELAYED:
        history_mark(history, MARK_DELAYED, record, none, record->u.ELECTION_DELAYED.delay);
        break;
    case TRACE_ELECTION_STARTED:
        history_mark(history, MARK_ASKED, record, none, record->u.ELECTION_STARTED.epoch);
        break;
    case TRACE_ELECTION_WON:
        history_mark(history, MARK_WON, record, none, record->u.ELECTION_WON.epoch);
        break;
    case TRACE_ELECTION_EXPIRED:
        history_mark(history, MARK_EXPIRED, record, none, record->u.ELECTION_EXPIRED.epoch);
        break;
    case TRACE_VOTE_GRANTED:
        history_mark(history, MARK_VOTE, record, record->u.VOTE_GRANTED.candidate,
                     record->u.VOTE_GRANTED.epoch);
        break;
    default: return;
    }
    note_interesting(history, record);
}

/* Hundreds a second: they are counted, and need no new lanes. */
static void count_mark(History *history, MarkKind kind, const TraceRecord *record, uint64_t value)
{
    Mark mark = {.seq = record->seq,
                 .time = record->time,
                 .value = value,
                 .host = record->host,
                 .other = NODE_NONE};
    paged_push(trace_pager(history->trace), &history->marks[kind], mark);
}

static void read_client(History *history, const TraceRecord *record)
{
    ClientOperation operation;
    if (record->type == TRACE_REDIRECTED) {
        count_mark(history, MARK_REDIRECTED, record, record->u.REDIRECTED.slot);
        history_sent_on(history, record);
    } else if (record->type == TRACE_CLIENT_MAP) {
        history_client_learns(history, record, scratch(history, record->u.CLIENT_MAP.slots));
    } else if (client_operation_ended(&history->parts, record, &operation)) {
        if (history->answered_seq == 0) history->answered_seq = record->seq;
        if (operation.end == CLIENT_ERROR || operation.end == CLIENT_LOST)
            count_mark(history, MARK_ERROR, record, 0);
    }
}

static void read_record(History *history, const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_HOST_ADDED:
    case TRACE_CLIENT_ADDED:
    case TRACE_NODE_DEFINED:
    case TRACE_NODE_ADOPTED:
    case TRACE_SLOTS_DEFINED: read_definition(history, record); break;
    case TRACE_PROCESS_STARTED:
    case TRACE_IDENTIFIED:
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED:
    case TRACE_NODE_TIMEOUT: read_process(history, record); break;
    case TRACE_STEP:
    case TRACE_PREDICT:
    case TRACE_PREDICTED:
    case TRACE_EXPECT: note_interesting(history, record); break;
    case TRACE_SELF_STATE:
    case TRACE_PEER_ADDED:
    case TRACE_PEER_REMOVED:
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_PRIMARY: read_self(history, record); break;
    case TRACE_PEER_SLOTS:
        read_self(history, record);
        history_hears(history, record);
        break;
    case TRACE_SLOT_OPENED:
    case TRACE_SLOT_CLOSED:
    case TRACE_SLOT_KEYS: history_open(history, record); break;
    case TRACE_SUSPECTED: read_belief(history, record, record->u.SUSPECTED.peer); break;
    case TRACE_FAILED: read_belief(history, record, record->u.FAILED.peer); break;
    case TRACE_CLEARED: read_belief(history, record, record->u.CLEARED.peer); break;
    case TRACE_ROLE_CHANGED: read_role(history, record); break;
    case TRACE_OPERATION_BEGUN:
    case TRACE_OPERATION_PLAN:
    case TRACE_OPERATION_STEPS:
    case TRACE_OPERATION_STEP:
    case TRACE_OPERATION_ENDED: history_operation(history, record); break;
    case TRACE_RULES_SET: history_version(history, record); break;
    case TRACE_COPY_REFUSED:
        history_mark(history, MARK_COPY_REFUSED, record, record->u.COPY_REFUSED.primary, 0);
        note_interesting(history, record);
        break;
    case TRACE_ATOMIC_MIGRATION:
        history_atomic(history, record);
        note_interesting(history, record);
        break;
    case TRACE_REDIRECTED:
    case TRACE_CLIENT_MAP:
    case TRACE_REQUEST_ENDED:
    case TRACE_READ_ENDED:
    case TRACE_WRITE_ENDED:
    case TRACE_WRITES_ENDED: read_client(history, record); break;
    case TRACE_SERVER_CONDITION:
        history->hosts.items[record->host].condition = record->u.SERVER_CONDITION.flags;
        history_claim(history, record->host, record);
        break;
    case TRACE_REAL_CLIENTS: history_real(history, record); break;
    case TRACE_ELECTION_DELAYED:
    case TRACE_ELECTION_STARTED:
    case TRACE_ELECTION_WON:
    case TRACE_ELECTION_EXPIRED:
    case TRACE_VOTE_GRANTED: read_election(history, record); break;
    default: break;
    }
}

static void read_membership(History *history, const TraceRecord *record)
{
    Membership *membership = &history->hosts.items[record->host].membership;
    bool had_joined = membership->has_joined;
    membership_take(membership, record);
    if (membership->has_joined != had_joined)
        count_mark(history, MARK_JOINED, record, membership->has_joined);
}

void history_take(History *history, const TraceRecord *record)
{
    SIM_ASSERT(record->seq == history->seq + 1);
    state_apply_outline(&history->outline, record);
    migrations_take(&history->migrations, &history->outline, record);
    read_record(history, record);
    read_fault(history, record);
    if (record->host < history->hosts.count) read_membership(history, record);
    history->seq = record->seq;
}

/* Who hears of a slot's owner matters only once a slot has been opened. */
static bool skip_peers(History *history)
{
    const PeerRun *run = trace_peer_run_after(history->trace, history->seq);
    if (!run || history->next_watched > 0) return false;
    HostTrack *host = &history->hosts.items[run->host];
    for (size_t i = 0; i < ARRAY_LENGTH(host->knows); i++) host->knows[i] |= run->added[i];
    host->membership.peers += run->added_count;
    history->seq = run->last;
    return true;
}

void history_extend(History *history, uint64_t seq)
{
    while (history->seq < seq) {
        if (skip_peers(history)) continue;
        TraceRecord record;
        trace_get(history->trace, history->seq + 1, &record);
        history_take(history, &record);
    }
}
