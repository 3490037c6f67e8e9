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

typedef struct HostScan {
    NodeId node;
    uint64_t epoch;     /* its own config epoch */
    uint64_t claim_seq; /* of the last claim that it has accepted */
    TraceSLOTS_MOVED claim;
    uint64_t release_seq;  /* the change of its own slots by that claim; 0: there is none */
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

static HostId claimant_of(const Scan *scan, HostId host)
{
    return scan->last.nodes.items[scan->hosts[host].claim.peer].host;
}

/* Adds an event for the slots that the host's last claim has taken from it, and begins its text. */
static Text *add_event(Scan *scan, DefectKind defect, HostId host)
{
    TraceState before;
    TraceRecord release;
    uint64_t lost[SLOT_WORDS];
    state_init(&before, NULL);
    trace_state_at(scan->trace, scan->hosts[host].claim_seq, &before);
    trace_get(scan->trace, scan->hosts[host].release_seq, &release);
    const uint64_t *had =
        bitpool_words(before.slots, state_belief(&before, host, scan->hosts[host].node)->slots);
    const uint64_t *kept = bitpool_words(scan->last.slots, release.u.PEER_SLOTS.slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++) lost[i] = had[i] & ~kept[i];
    state_deinit(&before);

    DefectEvent event = {.defect = defect,
                         .time = release.time,
                         .host = host,
                         .slot = (uint16_t)(bitset_next(lost, SLOT_COUNT, 0) % SLOT_COUNT)};
    const HostState *hosts = scan->last.hosts.items;
    text_append(&event.text, "*%s* gave up %s for a claim of *%s*", hosts[host].name,
                words_slots(lost).chars, hosts[claimant_of(scan, host)].name);
    array_push(NULL, &scan->events, event);
    return &scan->events.items[scan->events.count - 1].text;
}

/* A claim with a lower epoch wins only through a not-claiming bit (protocol.md §6.10). The versions that clear that
 * bit have it on a slot of their own only on purpose, in an atomic migration. */
static void check_lost_slot(Scan *scan, const TraceRecord *record)
{
    const HostScan *host = &scan->hosts[record->host];
    Facts facts;
    if (host->claim.epoch >= host->epoch) return;
    facts_of_trace(&facts, scan->trace, record->seq, record->time);
    if (!rule_on(&facts.details[record->host].rules, RULE_ASSIGNING_CLEARS_BIT))
        text_append(add_event(scan, DEFECT_LOST_SLOT, record->host),
                    " with a lower epoch (%" PRIu64 " against %" PRIu64
                    "), and deleted any keys that it had there.",
                    host->claim.epoch, host->epoch);
    facts_deinit(&facts);
}

static void take_own_slots(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    for (uint32_t i = 0; i < scan->events.count; i++) {
        DefectEvent *event = &scan->events.items[i];
        event->is_reclaimed |=
            event->host == record->host &&
            bitset_has(bitpool_words(scan->last.slots, record->u.PEER_SLOTS.slots), event->slot);
    }
    if (host->claim_seq == 0 || record->cause != host->claim_seq || host->claim.peer == host->node)
        return;
    host->release_seq = record->seq;
    check_lost_slot(scan, record);
}

/* `fix` names the new owner before it moves the keys (protocol.md §9.14). */
static void check_dropped_keys(Scan *scan, const TraceRecord *record)
{
    const HostScan *host = &scan->hosts[record->host];
    if (host->release_seq == 0 || record->cause != host->claim_seq ||
        !scan->hosts[claimant_of(scan, record->host)].is_bumped_by_fix)
        return;
    text_append(add_event(scan, DEFECT_FIX_DELETES_KEYS, record->host),
                ", and deleted the keys that `--cluster fix` had not moved yet.");
}

static void take_host_record(Scan *scan, const TraceRecord *record)
{
    HostScan *host = &scan->hosts[record->host];
    switch (record->type) {
    case TRACE_PROCESS_STARTED: *host = (HostScan){.node = record->u.PROCESS_STARTED.node}; break;
    case TRACE_IDENTIFIED: host->node = record->u.IDENTIFIED.node; break;
    case TRACE_PEER_EPOCH:
        if (record->u.PEER_EPOCH.peer == host->node) host->epoch = record->u.PEER_EPOCH.epoch;
        break;
    case TRACE_SLOTS_MOVED:
        if (record->u.SLOTS_MOVED.peer >= scan->last.nodes.count) break;
        host->claim = record->u.SLOTS_MOVED;
        host->claim_seq = record->seq;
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
    default: break;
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
