/* history.c -- reads the records once and keeps journals of what the questions are about. */
#include "sim/analysis/facts/outline.h"
#include "sim/base/assert.h"
#include "sim/trace/file/trace_spill.h"
#include "sim/trace/state/peer_runs.h"
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <string.h>

#define DOUBTS_KEPT 16 /* the most observers of one failure whose records are notable */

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
    array_deinit(NULL, &history->interesting);
    for (int i = 0; i < MARK_KIND_COUNT; i++) paged_deinit(&history->marks[i]);
    state_deinit(&history->outline);
    migrations_deinit(&history->migrations);
    bitpool_destroy(history->accepted);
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
}

static void note_interesting(History *history, const TraceRecord *record)
{
    array_push(NULL, &history->interesting, record->seq);
}

static void read_definition(History *history, const TraceRecord *record)
{
    if (record->type == TRACE_HOST_ADDED || record->type == TRACE_CLIENT_ADDED) {
        HostTrack host = {.node = NODE_NONE, .primary = NODE_NONE};
        if (record->type == TRACE_CLIENT_ADDED) host.status = PROCESS_NEVER;
        array_push(NULL, &history->hosts, host);
    } else if (record->type == TRACE_NODE_DEFINED) {
        NodeTrack node = {.host = record->host, .shard = SHARD_NONE};
        array_push(NULL, &history->nodes, node);
    } else if (record->type == TRACE_NODE_ADOPTED) {
        history->nodes.items[record->u.NODE_ADOPTED.node].host = record->host;
    } else if (record->type == TRACE_SLOTS_DEFINED) {
        bitpool_release(history->accepted);
    }
}

/* A process begins to believe, or ceases to. */
static void set_process(History *history, const TraceRecord *record, ProcessStatus status)
{
    HostTrack *host = &history->hosts.items[record->host];
    host->status = status;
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
        history_mark(history, MARK_FOLLOWS, record, NODE_NONE, 0);
        set_process(history, record, PROCESS_RUNNING);
        break;
    case TRACE_IDENTIFIED: host->node = record->u.IDENTIFIED.node; break;
    case TRACE_PROCESS_EXITED:
        history_mark(history, MARK_LAST_ROLE, record, host->primary, 0);
        set_process(history, record, PROCESS_DEAD);
        break;
    case TRACE_PROCESS_FROZEN:
        host->status = PROCESS_IS_FROZEN;
        history_claim(history, record->host, record);
        break;
    case TRACE_PROCESS_THAWED:
        host->status = PROCESS_RUNNING;
        history_claim(history, record->host, record);
        break;
    case TRACE_NODE_TIMEOUT: break;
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
        if (record->u.PEER_PRIMARY.peer != host->node) return;
        host->primary = record->u.PEER_PRIMARY.primary;
        history_mark(history, MARK_FOLLOWS, record, host->primary, 0);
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
    if (record->type == TRACE_SUSPECTED) {
        node->cleared = 0;
        if (node->doubted++ >= DOUBTS_KEPT) return;
    } else if (record->type == TRACE_CLEARED) {
        if (node->doubted > 0) node->doubted--;
        if (node->cleared++ >= DOUBTS_KEPT) return;
    }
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
    case TRACE_ELECTION_EXPIRED: break;
    case TRACE_VOTE_GRANTED:
        history_mark(history, MARK_VOTE, record, record->u.VOTE_GRANTED.candidate,
                     record->u.VOTE_GRANTED.epoch);
        break;
    default: return;
    }
    note_interesting(history, record);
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
    case TRACE_COPY_REFUSED:
    case TRACE_STEP:
    case TRACE_PREDICT:
    case TRACE_PREDICTED:
    case TRACE_EXPECT: note_interesting(history, record); break;
    case TRACE_SELF_STATE:
    case TRACE_PEER_ADDED:
    case TRACE_PEER_REMOVED:
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_PRIMARY:
    case TRACE_PEER_SLOTS: read_self(history, record); break;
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
    case TRACE_ATOMIC_MIGRATION:
        history_atomic(history, record);
        note_interesting(history, record);
        break;
    case TRACE_SERVER_CONDITION:
        history->hosts.items[record->host].condition = record->u.SERVER_CONDITION.flags;
        history_claim(history, record->host, record);
        break;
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
        history_mark(history, MARK_JOINED, record, NODE_NONE, membership->has_joined);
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

static bool skip_peers(History *history)
{
    const PeerRun *run = trace_peer_run_after(history->trace, history->seq);
    if (!run) return false;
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
