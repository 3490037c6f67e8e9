/* ledger_judge.c -- through which window a lost write was lost (ledger.h, protocol.md §10.5).
 *
 * All records are folded once. From its acknowledgement on, each lost write has its holders: hosts
 * that have it for certain. A replica becomes one when nothing has hindered its connection to a
 * holder for the margin; a process that ends, or a replica that takes a whole data set from
 * somebody else, is none any more. The owner of the slot is whoever claimed it last with a higher
 * epoch. When the owner becomes one who is no holder, the write went that way. */
#include "sim/analysis/check/ledger_internal.h"
#include "sim/analysis/facts/failovers.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/trace/acquainted.h"
#include "sim/trace/record.h"

#include <string.h>

#define RTO_MOST  (120 * SIM_SEC) /* between two retransmissions of TCP */
#define THIN_MOST (60 * SIM_SEC)  /* until what a thin or far path has taken in is through */
#define TROUBLE   (10 * SIM_SEC)  /* so long after a fault its consequences come */

/* What is known of a host beside the state: moments, 0 never. */
typedef struct Past {
    SimTime link_since;    /* the stream from its primary flows since then; NEVER: it does not */
    SimTime hindered_from; /* it is connected, and something has been in its way since; 0 nothing */
    SimTime thin_until;    /* a slow path was at this host until then */
    SimTime stopped_until; /* it was frozen or slow, until then */
    SimTime started_at, promoted_at;
    bool lacks_copy;             /* it could not read the last one, and has no keys */
    SimTime away_from, back_at;  /* it was dead or frozen last, and lives again */
    SimTime forced_at, asked_at; /* CLUSTER FAILOVER FORCE or TAKEOVER; plain */
} Past;

/* A lost write being followed. */
typedef struct Trail {
    Lost *lost;
    HostId owner;
    NodeId owner_node;
    uint64_t owner_epoch;
    bool emptied;         /* the owner restarted, or took the data of another, meanwhile */
    SimTime emptied_at;   /* when it first did */
    bool migrated;        /* the slot was given to the owner by a migration */
    HostId importer;      /* the last target of an atomic migration of the slot */
    SimTime *holds_since; /* by host; 0 not for certain */
} Trail;

typedef struct Judge {
    Ledger *ledger;
    const Trace *trace;
    TraceState state;
    uint32_t hosts; /* in the end */
    ARRAY_OF(Past) pasts;
    SimTime *apart_until; /* by pair: the last moment at which a fault was between them */
    ARRAY_OF(Trail) trails;
} Judge;

/* --- facts of the moment --- */

static bool lives(const Judge *judge, HostId host)
{
    ProcessStatus status = judge->state.hosts.items[host].status;
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

/* Does this process hold itself for the primary of the slot? */
static bool claims(const Judge *judge, HostId host, uint16_t slot)
{
    return lives(judge, host) &&
           bitpool_has(judge->state.slots, service_claim(&judge->state, host), slot);
}

static bool rule_is_between(const NetRuleState *rule, HostId a, HostId b)
{
    return (bitset_has(rule->from, a) && bitset_has(rule->to, b)) ||
           (bitset_has(rule->from, b) && bitset_has(rule->to, a));
}

/* What hinders a replica or a client: they use the port for clients. */
static bool fault_between(const Judge *judge, HostId a, HostId b)
{
    for (uint32_t i = 0; i < judge->state.rules.count; i++) {
        const NetRuleState *rule = &judge->state.rules.items[i];
        if (rule->port != PORT_BUS && rule_is_between(rule, a, b)) return true;
    }
    return false;
}

static bool is_stopped(const Judge *judge, HostId host)
{
    const HostState *state = &judge->state.hosts.items[host];
    return state->status == PROCESS_IS_FROZEN || state->slow_permille > 1000 ||
           state->disk_factor > 0;
}

/* The host whose stream this replica has without hindrance; HOST_NONE. */
static HostId stream_of(const Judge *judge, HostId host)
{
    const HostState *state = &judge->state.hosts.items[host];
    if (state->status != PROCESS_RUNNING || state->repl != REPL_CONNECTED) return HOST_NONE;
    if (state->repl_primary == NODE_NONE) return HOST_NONE;
    HostId from = judge->state.nodes.items[state->repl_primary].host;
    bool is_it = judge->state.hosts.items[from].node == state->repl_primary;
    if (!is_it || judge->state.hosts.items[from].status != PROCESS_RUNNING) return HOST_NONE;
    if (is_stopped(judge, host) || is_stopped(judge, from)) return HOST_NONE;
    return fault_between(judge, host, from) ? HOST_NONE : from;
}

static SimTime *pair(const Judge *judge, HostId a, HostId b)
{
    return &judge->apart_until[(size_t)a * judge->hosts + b];
}

/* Was a fault between the two at or after `time`? */
static bool were_apart(const Judge *judge, HostId a, HostId b, SimTime time)
{
    return fault_between(judge, a, b) || *pair(judge, a, b) > time;
}

static bool was_stopped(const Judge *judge, HostId host, SimTime time)
{
    return is_stopped(judge, host) || judge->pasts.items[host].stopped_until > time;
}

/* Was a fault between it and anybody? */
static bool was_cut_off(const Judge *judge, HostId host, SimTime time)
{
    for (uint32_t i = 0; i < judge->state.hosts.count; i++) {
        if (i != host && were_apart(judge, host, (HostId)i, time)) return true;
    }
    return false;
}

/* --- holders --- */

/* Who has come to hold it for certain by `now`, as things stood until now. */
static void spread(const Judge *judge, Trail *trail, SimTime now)
{
    SimSpan margin = judge->ledger->margin;
    for (bool more = true; more;) {
        more = false;
        for (uint32_t i = 0; i < judge->state.hosts.count; i++) {
            if (trail->holds_since[i] > 0) continue;
            HostId from = stream_of(judge, (HostId)i);
            if (from == HOST_NONE || trail->holds_since[from] == 0) continue;
            SimTime since = judge->pasts.items[i].link_since;
            if (since == SIM_TIME_NEVER) continue;
            if (since < trail->holds_since[from]) since = trail->holds_since[from];
            if (now < since + margin) continue;
            trail->holds_since[i] = since + margin;
            more = true;
        }
    }
}

/* --- windows --- */

/* Another replica of the same primary that holds it for certain and lives. */
static bool better_replica(const Judge *judge, const Trail *trail, HostId promoted)
{
    for (uint32_t i = 0; i < judge->state.hosts.count; i++) {
        const HostState *state = &judge->state.hosts.items[i];
        bool follows = lives(judge, (HostId)i) && state->repl_primary == trail->owner_node;
        if (i != promoted && i != trail->owner && follows && trail->holds_since[i] > 0) return true;
    }
    return false;
}

static bool is_recent(SimTime request_at, SimTime now)
{
    return request_at > 0 && now - request_at < 10 * SIM_SEC;
}

/* A process that was dead or frozen comes back with what it believed before, and reports it. */
static SimTime oldest_belief(const Judge *judge, SimTime since)
{
    SimTime oldest = since;
    for (uint32_t i = 0; i < judge->pasts.count; i++) {
        const Past *past = &judge->pasts.items[i];
        bool is_back = past->back_at > since && past->back_at > past->away_from;
        if (is_back && past->away_from < oldest) oldest = past->away_from;
    }
    return oldest;
}

/* Was there a reason to replace it, which may have been over already? */
static bool had_trouble(const Judge *judge, HostId host, SimTime since)
{
    SimTime time = clock_since(oldest_belief(judge, clock_since(since, TROUBLE)), TROUBLE);
    return was_cut_off(judge, host, time) || was_stopped(judge, host, time) ||
           judge->pasts.items[host].started_at > time;
}

/* The slot goes from the owner to a promoted replica that may lack the write. */
static LossWindow window_of_promotion(const Judge *judge, const Trail *trail, HostId to,
                                      SimTime now)
{
    SimTime since = clock_since(trail->lost->write.acked, judge->ledger->margin);
    HostId from = trail->owner;
    bool is_same = judge->state.hosts.items[from].node == trail->owner_node;
    if (trail->migrated) return LOSS_MIGRATION;
    if (judge->pasts.items[to].lacks_copy) return LOSS_UNREADABLE; /* whatever the old owner had */
    if (trail->emptied) return LOSS_EMPTY_START;
    if (is_recent(judge->pasts.items[to].forced_at, now)) return LOSS_FORCED;
    if (better_replica(judge, trail, to)) return LOSS_RANK;
    if (!lives(judge, from) || !is_same) return LOSS_ASYNC;
    if (judge->state.hosts.items[from].status == PROCESS_IS_FROZEN) return LOSS_ASYNC;
    if (was_cut_off(judge, from, since)) return LOSS_MINORITY;
    if (was_stopped(judge, from, since)) return LOSS_RESUMED;
    return had_trouble(judge, from, since) ? LOSS_RETURN : LOSS_FINDING;
}

/* It was acknowledged when the slot had another owner already. */
static LossWindow window_of_stale(const Judge *judge, HostId by, HostId owner, SimTime now)
{
    const Past *past = &judge->pasts.items[owner];
    SimTime promoted = past->promoted_at;
    if (is_recent(past->forced_at, now)) return LOSS_FORCED;
    if (promoted == 0) return LOSS_TWO_OWNERS;
    if (was_stopped(judge, by, promoted)) return LOSS_RESUMED;
    if (is_recent(past->asked_at, promoted + 1) && !was_cut_off(judge, by, promoted))
        return LOSS_FINDING;
    if (fault_between(judge, by, owner)) return LOSS_OVERLAP;
    return had_trouble(judge, by, promoted) ? LOSS_RETURN : LOSS_FINDING;
}

/* --- following --- */

static void conclude(Trail *trail, LossWindow window, HostId to, SimTime now)
{
    trail->lost->write.from = trail->owner;
    trail->lost->write.to = to;
    trail->lost->write.window = window;
    trail->lost->write.step = now;
    trail->owner = HOST_NONE;
}

static void begin_trail(Judge *judge, Lost *lost)
{
    HostId by = lost->write.by;
    uint16_t slot = judge->ledger->keys.items[lost->write.key].slot;
    SimTime now = lost->write.acked;
    Trail trail = {.lost = lost, .owner = by, .importer = HOST_NONE};
    if (by == HOST_NONE || by >= judge->state.hosts.count) return;
    trail.owner_node = judge->state.hosts.items[by].node;
    HostId best = HOST_NONE;
    uint64_t epoch = 0;
    for (uint32_t i = 0; i < judge->state.hosts.count; i++) {
        if (!claims(judge, (HostId)i, slot)) continue;
        uint64_t own = state_own_entry(&judge->state, (HostId)i)->epoch;
        if (best != HOST_NONE && own <= epoch) continue;
        best = (HostId)i;
        epoch = own;
    }
    if (best != HOST_NONE && best != by) {
        conclude(&trail, window_of_stale(judge, by, best, now), best, now);
        return;
    }
    trail.owner_epoch = epoch;
    trail.holds_since = mem_alloc(NULL, judge->hosts * sizeof(SimTime));
    /* An answer that was under way when its sender died comes from the process before. */
    trail.emptied = judge->pasts.items[by].started_at > lost->write.sent;
    trail.emptied_at = now;
    if (!trail.emptied) trail.holds_since[by] = now > 0 ? now : 1;
    array_push(NULL, &judge->trails, trail);
}

/* A process claims the slot. */
static void follow_claim(const Judge *judge, Trail *trail, HostId host, uint16_t slot)
{
    SimTime now = judge->state.time;
    if (!claims(judge, host, slot)) return;
    if (!state_same_cluster(&judge->state, host, trail->owner)) return;
    uint64_t epoch = state_own_entry(&judge->state, host)->epoch;
    NodeId node = judge->state.hosts.items[host].node;
    if (host == trail->owner && node == trail->owner_node) {
        if (epoch > trail->owner_epoch) trail->owner_epoch = epoch;
        return;
    }
    bool gone = judge->state.hosts.items[trail->owner].node != trail->owner_node ||
                (lives(judge, trail->owner) && !claims(judge, trail->owner, slot));
    if (epoch <= trail->owner_epoch && !gone) return;
    bool promoted = judge->pasts.items[host].promoted_at == now ||
                    judge->pasts.items[host].promoted_at > trail->lost->write.acked;
    if (trail->holds_since[host] == 0 && promoted) {
        conclude(trail, window_of_promotion(judge, trail, host, now), host, now);
        return;
    }
    if (trail->holds_since[host] == 0 && !lives(judge, trail->owner)) {
        conclude(trail, LOSS_EMPTY_START, host,
                 now); /* an operator gave the slot to an empty node */
        return;
    }
    if (trail->holds_since[host] == 0) { /* by SETSLOT: its keys went before */
        trail->migrated = true;
        memset(trail->holds_since, 0, judge->hosts * sizeof(SimTime));
        trail->holds_since[host] = now;
    }
    trail->owner = host;
    trail->owner_node = node;
    trail->owner_epoch = epoch;
    trail->emptied = false;
}

static void drop_holder(Trail *trail, HostId host)
{
    trail->holds_since[host] = 0;
}

static void note_emptied(Trail *trail, SimTime now)
{
    if (!trail->emptied) trail->emptied_at = now;
    trail->emptied = true;
}

/* What a record means for one write. */
static void follow(const Judge *judge, Trail *trail, const TraceRecord *record)
{
    HostId host = record->host;
    uint16_t slot = judge->ledger->keys.items[trail->lost->write.key].slot;
    switch (record->type) {
    case TRACE_PROCESS_EXITED: drop_holder(trail, host); break;
    case TRACE_PROCESS_STARTED:
        drop_holder(trail, host);
        if (host == trail->owner && record->u.PROCESS_STARTED.node == trail->owner_node)
            note_emptied(trail, record->time);
        break;
    case TRACE_REPL_SYNCED:
        if (!record->u.REPL_SYNCED.full) break;
        drop_holder(trail, host);
        if (host == trail->owner) note_emptied(trail, record->time); /* it was a replica */
        break;
    case TRACE_COPY_REFUSED:
        if (record->u.COPY_REFUSED.emptied) drop_holder(trail, host);
        break;
    case TRACE_DATA_DROPPED:
        if (!claims(judge, host, slot)) drop_holder(trail, host);
        break;
    case TRACE_ATOMIC_MIGRATION:
        if (record->u.ATOMIC_MIGRATION.importing &&
            bitpool_has(judge->state.slots, record->u.ATOMIC_MIGRATION.slots, slot))
            trail->importer = host;
        break;
    case TRACE_PEER_SLOTS:
    case TRACE_PEER_EPOCH:
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_ADDED:
    case TRACE_ROLE_CHANGED: follow_claim(judge, trail, host, slot); break;
    default: break;
    }
}

/* Never went to somebody without it: its owner lost it by itself, or nobody did. */
static void end_trail(const Judge *judge, Trail *trail)
{
    LossWindow window = LOSS_FINDING;
    if (trail->owner == HOST_NONE) return;
    bool is_empty = (trail->emptied && trail->holds_since[trail->owner] == 0) ||
                    !lives(judge, trail->owner) ||
                    judge->state.hosts.items[trail->owner].node != trail->owner_node;
    bool was_imported = trail->importer == trail->owner; /* so it has refused the key */
    if (trail->migrated) window = is_empty || was_imported ? LOSS_MIGRATION : LOSS_TWO_OWNERS;
    else if (is_empty) window = LOSS_EMPTY_START;
    conclude(trail, window, HOST_NONE, trail->emptied ? trail->emptied_at : judge->state.time);
}

/* --- the moments --- */

static void note_request(Judge *judge, const TraceRecord *record)
{
    FailoverRequest request;
    if (!failovers_read_request(judge->trace, record, &request) ||
        request.host >= judge->pasts.count)
        return;
    Past *past = &judge->pasts.items[request.host];
    if (request.kind == FAILOVER_MANUAL) past->asked_at = request.time;
    else past->forced_at = request.time;
}

/* A thin or far path ends: for all hosts on its sides. */
static void note_thin(const Judge *judge, uint32_t number, SimTime now)
{
    for (uint32_t i = 0; i < judge->state.rules.count; i++) {
        const NetRuleState *rule = &judge->state.rules.items[i];
        if (rule->rule != number || (rule->bytes_per_s == 0 && rule->latency == 0)) continue;
        for (uint32_t host = 0; host < judge->state.hosts.count; host++) {
            if (bitset_has(rule->from, host) || bitset_has(rule->to, host))
                judge->pasts.items[host].thin_until = now;
        }
    }
}

/* Before a record is folded: what holds until now. */
static void note_until(Judge *judge, const TraceRecord *record)
{
    SimTime now = record->time;
    bool ends = record->type == TRACE_NET_RULE_REMOVED;
    if (ends) note_thin(judge, record->u.NET_RULE_REMOVED.rule, now);
    for (uint32_t a = 0; ends && a < judge->state.hosts.count; a++) {
        for (uint32_t b = 0; b < judge->state.hosts.count; b++) {
            if (a != b && fault_between(judge, (HostId)a, (HostId)b))
                *pair(judge, (HostId)a, (HostId)b) = now;
        }
    }
    bool of_process = record->type == TRACE_PROCESS_THAWED ||
                      record->type == TRACE_PROCESS_SLOWED || record->type == TRACE_DISK_SLOWED ||
                      record->type == TRACE_PROCESS_EXITED;
    if (of_process && is_stopped(judge, record->host))
        judge->pasts.items[record->host].stopped_until = now;
}

/* What held bytes back is over: TCP sends them again after a time that doubled meanwhile, so at
 * latest as long after it as it lasted; a thin path still has them in its queue. */
static SimSpan recovery(const Past *past, SimTime now)
{
    if (past->hindered_from == 0) return 0;
    SimSpan lasted = now - past->hindered_from;
    SimSpan again = lasted < RTO_MOST ? lasted : RTO_MOST;
    return past->thin_until >= past->hindered_from ? again + THIN_MOST : again;
}

static void watch_stream(const Judge *judge, HostId host, SimTime now)
{
    Past *past = &judge->pasts.items[host];
    bool connected = judge->state.hosts.items[host].repl == REPL_CONNECTED;
    bool flows = stream_of(judge, host) != HOST_NONE;
    if (!connected) past->hindered_from = 0;
    if (flows && past->link_since == SIM_TIME_NEVER) past->link_since = now + recovery(past, now);
    if (flows) past->hindered_from = 0;
    else past->link_since = SIM_TIME_NEVER;
    if (connected && !flows && past->hindered_from == 0) past->hindered_from = now;
}

static void note_absence(Past *past, const TraceRecord *record)
{
    bool goes = record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_FROZEN;
    bool comes = record->type == TRACE_PROCESS_STARTED || record->type == TRACE_PROCESS_THAWED;
    bool was_away = past->away_from > past->back_at;
    if (goes && !was_away) past->away_from = record->time;
    if (comes) past->back_at = record->time;
}

static void note_past(Past *past, const TraceRecord *record)
{
    if (record->type == TRACE_PROCESS_STARTED) past->started_at = record->time;
    if (record->type == TRACE_COPY_REFUSED) past->lacks_copy = record->u.COPY_REFUSED.emptied;
    if (record->type == TRACE_REPL_SYNCED) past->lacks_copy = false;
    note_absence(past, record);
    bool promoted =
        record->type == TRACE_ELECTION_WON ||
        (record->type == TRACE_ROLE_CHANGED && record->u.ROLE_CHANGED.primary == NODE_NONE);
    if (promoted) past->promoted_at = record->time;
}

/* After it: since when streams are unhindered. */
static void note_since(Judge *judge, const TraceRecord *record)
{
    SimTime now = record->time;
    note_request(judge, record);
    if (record->host < judge->pasts.count) note_past(&judge->pasts.items[record->host], record);
    for (uint32_t i = 0; i < judge->state.hosts.count; i++) watch_stream(judge, (HostId)i, now);
}

/* Records that change who holds what, who owns what, or what stands between. */
static bool matters(const Judge *judge, const TraceRecord *record)
{
    NodeId about = NODE_NONE;
    switch (record->type) {
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED:
    case TRACE_PROCESS_SLOWED:
    case TRACE_DISK_SLOWED:
    case TRACE_NET_RULE_ADDED:
    case TRACE_FIREWALL_ADDED:
    case TRACE_NET_RULE_REMOVED:
    case TRACE_SELF_REPL:
    case TRACE_REPL_SYNCED:
    case TRACE_COPY_REFUSED:
    case TRACE_ELECTION_WON:
    case TRACE_ROLE_CHANGED:
    case TRACE_DATA_DROPPED:
    case TRACE_ATOMIC_MIGRATION:
    case TRACE_MANUAL_FAILOVER:
    case TRACE_CALL_SENT:
    case TRACE_REQUEST_SENT: return true;
    case TRACE_PEER_SLOTS: about = record->u.PEER_SLOTS.peer; break;
    case TRACE_PEER_EPOCH: about = record->u.PEER_EPOCH.peer; break;
    case TRACE_PEER_FLAGS: about = record->u.PEER_FLAGS.peer; break;
    case TRACE_PEER_ADDED: about = record->u.PEER_ADDED.peer; break;
    default: return false;
    }
    return about == judge->state.hosts.items[record->host].node;
}

static void take(Judge *judge, const TraceRecord *record)
{
    bool counts = matters(judge, record);
    for (uint32_t i = 0; counts && i < judge->trails.count; i++) {
        if (judge->trails.items[i].owner != HOST_NONE)
            spread(judge, &judge->trails.items[i], record->time);
    }
    if (counts) note_until(judge, record);
    bool follows = state_apply(&judge->state, record, NULL);
    SIM_ASSERT(follows); /* whoever made or read the trace has seen to it */
    while (judge->pasts.count < judge->state.hosts.count)
        array_push(NULL, &judge->pasts, ((Past){.link_since = SIM_TIME_NEVER}));
    if (!counts) return;
    note_since(judge, record);
    for (uint32_t i = 0; i < judge->trails.count; i++) {
        if (judge->trails.items[i].owner != HOST_NONE)
            follow(judge, &judge->trails.items[i], record);
    }
}

void ledger_classify(Ledger *ledger, const Trace *trace)
{
    Judge judge = {.ledger = ledger, .trace = trace};
    state_init(&judge.state, NULL);
    trace_state_at(trace, trace_count(trace), &judge.state);
    judge.hosts = judge.state.hosts.count;
    state_reset(&judge.state);
    size_t pairs = (size_t)judge.hosts * judge.hosts * sizeof(SimTime);
    uint32_t next = 0;
    judge.apart_until = mem_alloc(NULL, pairs);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        take(&judge, &record);
        while (next < ledger->lost.count && ledger->lost.items[next].seq == seq)
            begin_trail(&judge, &ledger->lost.items[next++]);
    }
    for (uint32_t i = 0; i < judge.trails.count; i++) {
        end_trail(&judge, &judge.trails.items[i]);
        mem_free(NULL, judge.trails.items[i].holds_since, judge.hosts * sizeof(SimTime));
    }
    mem_free(NULL, judge.apart_until, pairs);
    array_deinit(NULL, &judge.trails);
    array_deinit(NULL, &judge.pasts);
    state_deinit(&judge.state);
}
