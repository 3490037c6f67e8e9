/* defects.c -- see defects.h. */
#include "sim/analysis/diagnosis/defects.h"

#include "sim/analysis/diagnosis/findings.h"
#include "sim/config/rule.h"
#include "sim/trace/record.h"

#include <inttypes.h>

static const struct {
    const char *id, *affected;
} defects[DEFECT_KIND_COUNT] = {
#define DEFECT(NAME, id, affected) [DEFECT_##NAME] = {id, affected},
#include "sim/analysis/diagnosis/defects.def"
#undef DEFECT
};

typedef struct WonElection {
    uint64_t first_seq, last_seq, epoch;
    NodeId replaced;
    bool is_examined;
    uint64_t
        stale_slots[SLOT_WORDS]; /* claimed, although a voter knew an owner with a higher epoch */
} WonElection;

typedef struct HostScan {
    NodeId node, primary;
    uint64_t epoch; /* its own config epoch */
    SlotsId slots, former_slots;
    TraceSLOTS_MOVED claim; /* the last that it has accepted */
    SimTime claim_time;
    uint64_t claim_seq;   /* this and the other record numbers are 0 if there is none */
    uint64_t release_seq; /* the change of its own slots by that claim */
    uint64_t election_seq, promotion_seq, full_sync_seq;
    WonElection won;       /* its last one */
    bool is_bumped_by_fix; /* the running `fix` has sent it BUMPEPOCH */
} HostScan;

typedef struct Scan {
    const Trace *trace;
    TraceState last; /* for the hosts, nodes and slot sets of all records */
    HostScan *hosts;
    uint64_t fix; /* the running operation of that name; 0: none */
    DefectEvents events;
} Scan;

const char *defect_id(DefectKind defect)
{
    SIM_ASSERT(defect < DEFECT_KIND_COUNT);
    return defects[defect].id;
}

void defect_append_name(DefectKind defect, Text *out)
{
    text_append(out, "the known defect `%s` of %s", defect_id(defect), defects[defect].affected);
}

/* --- events --- */

static HostId claimant_of(const Scan *scan, HostId host)
{
    return scan->last.nodes.items[scan->hosts[host].claim.peer].host;
}

static const char *name_of(const Scan *scan, HostId host)
{
    return scan->last.hosts.items[host].name;
}

/* Returns its text, which begins with the name of the record's host. */
static Text *add_event(Scan *scan, DefectKind defect, const TraceRecord *record, uint32_t slot)
{
    DefectEvent event = {
        .defect = defect, .time = record->time, .host = record->host, .slot = (uint16_t)slot};
    text_append(&event.text, "*%s*", name_of(scan, record->host));
    array_push(NULL, &scan->events, event);
    return &scan->events.items[scan->events.count - 1].text;
}

/* An event that ends in the instant in which it began had no effect. */
static void end_events(Scan *scan, DefectKind defect, const TraceRecord *record, uint32_t slot)
{
    for (uint32_t i = scan->events.count; i-- > 0;) {
        DefectEvent *event = &scan->events.items[i];
        if (event->defect != defect || event->host != record->host || event->slot != slot) continue;
        event->is_over = true;
        if (event->time != record->time) continue;
        text_deinit(&event->text);
        array_remove(&scan->events, i);
    }
}

/* --- slots that a claim takes from their owner --- */

/* Adds an event for the slots that the host's last claim has taken from it, and begins its text. `among` may be NULL.
 * Returns NULL if there are no such slots. */
static Text *add_release(Scan *scan, DefectKind defect, HostId number, const uint64_t *among)
{
    const HostScan *host = &scan->hosts[number];
    TraceRecord release;
    uint64_t lost[SLOT_WORDS];
    trace_get(scan->trace, host->release_seq, &release);
    const uint64_t *had = bitpool_words(scan->last.slots, host->former_slots),
                   *kept = bitpool_words(scan->last.slots, host->slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++)
        lost[i] = had[i] & ~kept[i] & (among ? among[i] : UINT64_MAX);
    uint32_t first = bitset_next(lost, SLOT_COUNT, 0);
    if (first == SLOT_COUNT) return NULL;
    Text *text = add_event(scan, defect, &release, first);
    text_append(text, " gave up %s for a claim of *%s*", words_slots(lost).chars,
                name_of(scan, claimant_of(scan, number)));
    return text;
}

/* A claim with a lower epoch wins only through a not-claiming bit (protocol.md §6.10). The versions that clear that
 * bit have it on a slot of their own only on purpose, in an atomic migration. */
static void check_lost_slot(Scan *scan, const TraceRecord *record)
{
    const HostScan *host = &scan->hosts[record->host];
    Facts facts;
    if (host->claim.epoch >= host->epoch) return;
    facts_of_trace(&facts, scan->trace, record->seq, record->time);
    bool clears_bit = rule_on(&facts.details[record->host].rules, RULE_ASSIGNING_CLEARS_BIT);
    facts_deinit(&facts);
    Text *text = clears_bit ? NULL : add_release(scan, DEFECT_LOST_SLOT, record->host, NULL);
    if (!text) return;
    text_append(text,
                " with a lower epoch (%" PRIu64 " against %" PRIu64
                "), and deleted any keys that it had there.",
                host->claim.epoch, host->epoch);
}

/* A voter refuses a request for a slot whose owner has a higher epoch, unless its not-claiming bit is set (§6.6). */
static void examine_votes(const Scan *scan, HostId winner, WonElection *won)
{
    TraceState state;
    Error err;
    state_init(&state, NULL);
    trace_state_at(scan->trace, won->first_seq, &state);
    Belief request = *state_belief(&state, winner, won->replaced);
    const uint64_t *requested = bitpool_words(scan->last.slots, request.slots);
    for (uint64_t seq = won->first_seq + 1; seq < won->last_seq; seq++) {
        TraceRecord record;
        trace_get(scan->trace, seq, &record);
        if (!state_apply(&state, &record, &err)) break;
        if (record.type != TRACE_VOTE_GRANTED || record.u.VOTE_GRANTED.epoch != won->epoch ||
            record.u.VOTE_GRANTED.candidate != scan->hosts[winner].node)
            continue;
        for (uint32_t node = 0; node < state.nodes.count; node++) {
            const Belief *owner = state_belief(&state, record.host, (NodeId)node);
            if (owner->epoch <= request.epoch || owner->slots == SLOTS_EMPTY) continue;
            const uint64_t *owned = bitpool_words(state.slots, owner->slots);
            for (uint32_t i = 0; i < SLOT_WORDS; i++)
                won->stale_slots[i] |= owned[i] & requested[i];
        }
    }
    won->is_examined = true;
    state_deinit(&state);
}

static void check_stale_vote(Scan *scan, HostId number)
{
    const HostScan *host = &scan->hosts[number];
    HostId winner = claimant_of(scan, number);
    WonElection *won = &scan->hosts[winner].won;
    if (won->epoch <= host->epoch || won->replaced == host->node) return;
    if (!won->is_examined) examine_votes(scan, winner, won);
    Text *text = add_release(scan, DEFECT_STALE_VOTE, number, won->stale_slots);
    if (!text) return;
    text_append(text,
                ", and deleted any keys that it had there. *%s* had been elected with an outdated "
                "slot map, although a voter knew the newer owner.",
                name_of(scan, winner));
}

static void take_own_slots(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    host->former_slots = host->slots;
    host->slots = record->u.PEER_SLOTS.slots;
    for (uint32_t i = 0; i < scan->events.count; i++) {
        DefectEvent *event = &scan->events.items[i];
        bool is_release = event->slot < SLOT_COUNT && event->defect != DEFECT_STALE_OPEN_SLOT;
        event->is_over |= is_release && event->host == record->host &&
                          bitset_has(bitpool_words(scan->last.slots, host->slots), event->slot);
    }
    if (host->claim_seq == 0 || record->cause != host->claim_seq || host->claim.peer == host->node)
        return;
    host->release_seq = record->seq;
    check_lost_slot(scan, record);
    check_stale_vote(scan, record->host);
}

/* `fix` names the new owner before it moves the keys (protocol.md §9.14). */
static void check_dropped_keys(Scan *scan, const TraceRecord *record)
{
    const HostScan *host = &scan->hosts[record->host];
    if (host->release_seq == 0 || record->cause != host->claim_seq ||
        !scan->hosts[claimant_of(scan, record->host)].is_bumped_by_fix)
        return;
    Text *text = add_release(scan, DEFECT_FIX_DELETES_KEYS, record->host, NULL);
    if (text) text_append(text, ", and deleted the keys that `--cluster fix` had not moved yet.");
}

/* --- after a failover --- */

/* Otherwise only CLUSTER RESET lowers a node's own epoch, and then to 0. */
static void take_own_epoch(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    uint64_t epoch = record->u.PEER_EPOCH.epoch;
    if (epoch > 0 && epoch < host->epoch && host->slots != SLOTS_EMPTY)
        text_append(add_event(scan, DEFECT_LOWERED_EPOCH, record, SLOT_COUNT),
                    " lowered its own epoch from %" PRIu64 " to %" PRIu64
                    ", which was in a heartbeat of its former primary.",
                    host->epoch, epoch);
    host->epoch = epoch;
}

/* The heartbeat of its demoted primary has moved the slots, so no claim of the successor will (protocol.md §13.2). */
static void take_primary(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    const TracePEER_PRIMARY *change = &record->u.PEER_PRIMARY;
    if (change->peer == host->node) {
        host->primary = change->primary;
    } else if (change->peer == host->primary && host->claim_seq > 0 &&
               host->claim_time == record->time && host->claim.peer == change->primary &&
               change->primary != host->node) {
        text_append(add_event(scan, DEFECT_SUB_REPLICA, record, SLOT_COUNT),
                    " heard of the promotion of *%s* from its old primary first, and kept "
                    "replicating that node.",
                    name_of(scan, claimant_of(scan, record->host)));
    }
}

/* Whether any primary has had this mark since record `seq`. */
static bool was_open_since(const Scan *scan, uint64_t seq, const TraceRecord *opened)
{
    const TraceSLOT_OPENED *mark = &opened->u.SLOT_OPENED;
    TraceState state;
    bool was_open = false;
    state_init(&state, NULL);
    trace_state_at(scan->trace, seq, &state);
    for (uint32_t host = 0; host < state.hosts.count; host++) {
        const OpenSlotStates *marks = &state.hosts.items[host].open_slots;
        for (uint32_t i = 0; i < marks->count; i++)
            was_open |=
                marks->items[i].slot == mark->slot && marks->items[i].importing == mark->importing;
    }
    state_deinit(&state);
    for (; seq < opened->seq && !was_open; seq++) {
        TraceRecord record;
        trace_get(scan->trace, seq, &record);
        was_open = record.type == TRACE_SLOT_OPENED && record.u.SLOT_OPENED.slot == mark->slot &&
                   record.u.SLOT_OPENED.importing == mark->importing;
    }
    return was_open;
}

/* The marks of a replica are recorded when it is promoted. */
static void check_inherited_mark(Scan *scan, const TraceRecord *record)
{
    const HostScan *host = &scan->hosts[record->host];
    uint16_t slot = record->u.SLOT_OPENED.slot;
    if (host->full_sync_seq == 0 || host->promotion_seq == 0 ||
        record->cause != host->promotion_seq || was_open_since(scan, host->full_sync_seq, record))
        return;
    text_append(add_event(scan, DEFECT_STALE_OPEN_SLOT, record, slot),
                " was promoted with slot %u open. That migration had ended before its full "
                "synchronization did.",
                slot);
}

/* --- the scan --- */

static void take_role_record(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    switch (record->type) {
    case TRACE_PEER_PRIMARY: take_primary(scan, record); break;
    case TRACE_ELECTION_STARTED: host->election_seq = record->seq; break;
    case TRACE_ELECTION_WON:
        if (host->election_seq == 0 || host->primary == NODE_NONE) break;
        host->won = (WonElection){host->election_seq, record->seq, record->u.ELECTION_WON.epoch,
                                  .replaced = host->primary};
        break;
    case TRACE_ROLE_CHANGED:
        if (record->u.ROLE_CHANGED.primary == NODE_NONE) host->promotion_seq = record->seq;
        end_events(scan, DEFECT_SUB_REPLICA, record, SLOT_COUNT);
        break;
    case TRACE_REPL_SYNCED:
        if (record->u.REPL_SYNCED.full) host->full_sync_seq = record->seq;
        break;
    case TRACE_SLOT_OPENED: check_inherited_mark(scan, record); break;
    case TRACE_SLOT_CLOSED:
        end_events(scan, DEFECT_STALE_OPEN_SLOT, record, record->u.SLOT_CLOSED.slot);
        break;
    default: break;
    }
}

static void take_host_record(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    switch (record->type) {
    case TRACE_PROCESS_STARTED:
        *host = (HostScan){
            .node = record->u.PROCESS_STARTED.node, .primary = NODE_NONE, .won = host->won};
        break;
    case TRACE_IDENTIFIED: host->node = record->u.IDENTIFIED.node; break;
    case TRACE_PEER_EPOCH:
        if (record->u.PEER_EPOCH.peer == host->node) take_own_epoch(scan, record);
        break;
    case TRACE_SLOTS_MOVED:
        if (record->u.SLOTS_MOVED.peer >= scan->last.nodes.count) break;
        host->claim = record->u.SLOTS_MOVED;
        host->claim_seq = record->seq;
        host->claim_time = record->time;
        host->release_seq = 0;
        break;
    case TRACE_PEER_SLOTS:
        if (record->u.PEER_SLOTS.peer == host->node) take_own_slots(scan, record);
        break;
    case TRACE_DATA_DROPPED: check_dropped_keys(scan, record); break;
    case TRACE_CALL_SENT:
        host->is_bumped_by_fix |=
            scan->fix > 0 &&
            trace_text_equal(record->u.CALL_SENT.command, trace_text("CLUSTER BUMPEPOCH"));
        break;
    default: take_role_record(scan, record); break;
    }
}

static void take_operation(Scan *scan, const TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_BEGUN &&
        trace_text_equal(record->u.OPERATION_BEGUN.name, trace_text("fix")))
        scan->fix = record->seq;
    if (record->type != TRACE_OPERATION_ENDED || record->u.OPERATION_ENDED.operation != scan->fix)
        return;
    scan->fix = 0;
    for (uint32_t i = 0; i < scan->last.hosts.count; i++) scan->hosts[i].is_bumped_by_fix = false;
}

DefectEvents defect_events_find(const Trace *trace, uint64_t seq)
{
    Scan scan = {.trace = trace};
    state_init(&scan.last, NULL);
    trace_state_at(trace, seq, &scan.last);
    uint32_t count = scan.last.hosts.count;
    scan.hosts = mem_alloc(NULL, count * sizeof(*scan.hosts));
    for (uint64_t i = 1; i <= seq; i++) {
        TraceRecord record;
        trace_get(trace, i, &record);
        if (record.host < count) take_host_record(&scan, &record);
        else take_operation(&scan, &record);
    }
    mem_free(NULL, scan.hosts, count * sizeof(*scan.hosts));
    state_deinit(&scan.last);
    return scan.events;
}

void defect_events_deinit(DefectEvents *events)
{
    for (uint32_t i = 0; i < events->count; i++) text_deinit(&events->items[i].text);
    array_deinit(NULL, events);
}
