/* defects.c -- This file scans a trace for the occurrences of known server defects (defects.h). */
#include "sim/analysis/diagnosis/causes/defects.h"

#include "sim/analysis/diagnosis/causes/defect_scan.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/config/release_ranges.h"
#include "sim/config/rule.h"

#include <inttypes.h>

static const struct {
    const char *id, *subject;
    ReleaseRange ranges[PRODUCT_COUNT];
} defects[DEFECT_KIND_COUNT] = {
#define DEFECT(NAME, id, redis, valkey, subject) [DEFECT_##NAME] = {id, subject, {redis, valkey}},
#include "sim/analysis/diagnosis/causes/defects.def"
#undef DEFECT
};

const char *defect_id(DefectKind defect)
{
    SIM_ASSERT(defect < DEFECT_KIND_COUNT);
    return defects[defect].id;
}

bool defect_affects(DefectKind defect, Release release)
{
    return release_is_in(release, defects[defect].ranges);
}

/* Appends "Redis 7.2.8 to 8.10" or "Valkey 8.0 or later", after `before`. Returns false if no release has it. */
static bool append_releases(DefectKind defect, Product product, const char *before, Text *out)
{
    Release first = {0}, last = {0};
    bool is_current = false;
    for (Profile profile = 0; profile < PROFILE_COUNT; profile++) {
        Release latest = profile_row(profile)->release, each = latest;
        for (each.patch = 0; latest.product == product && each.patch <= latest.patch;
             each.patch++) {
            is_current = defect_affects(defect, each);
            if (is_current && first.major == 0) first = each;
            if (is_current) last = each;
        }
        if (release_equal(last, latest)) last.patch = RELEASE_ANY_PATCH;
    }
    if (first.major == 0) return false;
    if (first.patch == 0) first.patch = RELEASE_ANY_PATCH;
    text_append(out, "%s%s%s", before, release_title(first).chars, is_current ? " or later" : "");
    if (!is_current && !release_equal(first, last))
        text_append(out, " to %s", release_number(last).chars);
    return true;
}

void defect_append_name(DefectKind defect, Text *out)
{
    const char *subject = defects[defect].subject, *separator = "";
    text_append(out, "the known defect `%s` of %s", defect_id(defect), subject ? subject : "");
    for (Product product = 0; !subject && product < PRODUCT_COUNT; product++) {
        if (append_releases(defect, product, separator, out)) separator = " and ";
    }
}

TraceState defect_state_at(const DefectScan *scan, uint64_t seq)
{
    TraceState state;
    state_init(&state, NULL);
    trace_state_at(scan->trace, seq, &state);
    return state;
}

/* --- events --- */

Text *defect_add_event(DefectScan *scan, DefectKind defect, const TraceRecord *record,
                       uint32_t slot)
{
    DefectEvent event = {
        .defect = defect, .time = record->time, .host = record->host, .slot = (uint16_t)slot};
    text_append(&event.text, "*%s*", name_of(scan, record->host));
    array_push(NULL, &scan->events, event);
    return &scan->events.items[scan->events.count - 1].text;
}

/* Marks the occurrences of `defect` at the record's host and in `slot` as over. Harmless ones are deleted instead:
 * those that began at this same time, and wrong roles that heartbeats, not a command, have corrected. */
static void end_events(DefectScan *scan, DefectKind defect, const TraceRecord *record,
                       uint32_t slot)
{
    for (uint32_t i = scan->events.count; i-- > 0;) {
        DefectEvent *event = &scan->events.items[i];
        if (event->defect != defect || event->host != record->host || event->slot != slot) continue;
        bool is_corrected = defect == DEFECT_STALE_ROLE && !event->is_over &&
                            record->u.ROLE_CHANGED.reason != ROLE_COMMAND;
        event->is_over = true;
        if (event->time != record->time && !is_corrected) continue;
        text_deinit(&event->text);
        array_remove(&scan->events, i);
    }
}

/* --- after a failover --- */

/* Detects the defect lowered-epoch: a node lowers its own config epoch. Otherwise only CLUSTER RESET does, and to 0. */
static void take_own_epoch(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    uint64_t epoch = record->u.PEER_EPOCH.epoch;
    if (epoch > 0 && epoch < host->epoch && host->slots != SLOTS_EMPTY)
        text_append(defect_add_event(scan, DEFECT_LOWERED_EPOCH, record, SLOT_COUNT),
                    " lowered its own epoch from %" PRIu64 " to %" PRIu64
                    ", which was in a heartbeat of its former primary.",
                    host->epoch, epoch);
    host->epoch = epoch;
}

/* Detects the defect sub-replica: a replica hears of a failover first from its demoted primary, and reassigns the slots
 * in its table at once. The new primary's claim then changes nothing, so the replica never switches to it (§13.2). */
static void take_primary(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    const TracePEER_PRIMARY *change = &record->u.PEER_PRIMARY;
    if (change->peer == host->node) {
        host->former_primary = host->primary;
        host->primary = change->primary;
    } else if (change->peer == host->primary && host->claim_seq > 0 &&
               host->claim_time == record->time && host->claim.peer == change->primary &&
               change->primary != host->node) {
        text_append(defect_add_event(scan, DEFECT_SUB_REPLICA, record, SLOT_COUNT),
                    " heard of the promotion of *%s* from its old primary first, and kept "
                    "replicating that node.",
                    name_of(scan, claimant_of(scan, record->host)));
    }
}

/* Returns whether, since record `seq`, any primary had the slot IMPORTING or MIGRATING as the record `opened` says. */
static bool was_open_since(const DefectScan *scan, uint64_t seq, const TraceRecord *opened)
{
    const TraceSLOT_OPENED *mark = &opened->u.SLOT_OPENED;
    bool was_open = false;
    TraceState state = defect_state_at(scan, seq);
    for (uint32_t host = 0; host < state.hosts.count; host++)
        was_open |=
            service_open_slot(&state.hosts.items[host], mark->slot, mark->importing) != NULL;
    state_deinit(&state);
    for (; seq < opened->seq && !was_open; seq++) {
        TraceRecord record;
        trace_get(scan->trace, seq, &record);
        was_open = record.type == TRACE_SLOT_OPENED && record.u.SLOT_OPENED.slot == mark->slot &&
                   record.u.SLOT_OPENED.importing == mark->importing;
    }
    return was_open;
}

/* Detects a stale IMPORTING or MIGRATING state that a replica has inherited. The trace shows it only on promotion. */
static void check_inherited_mark(DefectScan *scan, const TraceRecord *record)
{
    const DefectHost *host = &scan->hosts[record->host];
    uint16_t slot = record->u.SLOT_OPENED.slot;
    if (host->promotion_seq == 0 || record->cause != host->promotion_seq) return;
    if (!was_open_since(scan, 1, record)) {
        bool is_owner = bitset_has(bitpool_words(scan->last.slots, host->slots), slot);
        if (is_owner != record->u.SLOT_OPENED.importing) return;
        text_append(defect_add_event(scan, DEFECT_STALE_OPEN_SLOT, record, slot),
                    " was promoted with slot %u open, although the slot had moved. No primary had "
                    "that mark, as after a SETSLOT that failed with NOREPLICAS.",
                    slot);
        return;
    }
    if (host->full_sync_seq == 0 || was_open_since(scan, host->full_sync_seq, record)) return;
    text_append(defect_add_event(scan, DEFECT_STALE_OPEN_SLOT, record, slot),
                " was promoted with slot %u open. That migration had ended before its full "
                "synchronization did.",
                slot);
}

/* Detects the defect dropped-import. A promoted Valkey replica deletes its keys in other nodes' slots, unless it has
 * those slots as IMPORTING. A replica of Redis 8.6 never inherits that state, and deletes the keys on restart. */
static void check_dropped_import(DefectScan *scan, const TraceRecord *record)
{
    const DefectHost *host = &scan->hosts[record->host];
    bool is_at_start = host->won.epoch > 0 && host->promotion_seq == 0 && host->release_seq == 0;
    if (!is_at_start && (host->promotion_seq == 0 || record->cause != host->promotion_seq)) return;
    NodeId target = is_at_start ? host->won.replaced : host->former_primary;
    uint64_t slots[SLOT_WORDS] = {0};
    TraceState state = defect_state_at(scan, trace_last_at(scan->trace, record->time)), before_exit;
    state_init(&before_exit, NULL);
    for (uint32_t source = 0; source < state.hosts.count; source++) {
        const OpenSlotStates *marks = &state.hosts.items[source].open_slots;
        if (source < scan->last.hosts.count && scan->hosts[source].exit_seq > 0) {
            trace_state_at(scan->trace, scan->hosts[source].exit_seq - 1, &before_exit);
            marks = &before_exit.hosts.items[source].open_slots;
        }
        for (EACH_ITEM(OpenSlotState, mark, marks)) {
            if (!mark->importing && mark->peer == target &&
                !service_open_slot(&state.hosts.items[record->host], mark->slot, true))
                bitset_add(slots, mark->slot);
        }
    }
    state_deinit(&state);
    state_deinit(&before_exit);
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    if (first == SLOT_COUNT) return;
    text_append(defect_add_event(scan, DEFECT_DROPPED_IMPORT, record, first),
                " %s without the IMPORTING mark of %s, and deleted the keys that had "
                "moved to its shard.",
                is_at_start ? "restarted after a promotion" : "was promoted",
                words_slots(slots).chars);
}

static void take_atomic_step(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    const TraceATOMIC_MIGRATION *task = &record->u.ATOMIC_MIGRATION;
    bool has_exported = !task->importing && task->step == ATOMIC_DONE;
    host->exported = (LastExport){.seq = has_exported ? record->seq : 0, .slots = task->slots};
    if (task->importing && task->step == ATOMIC_DONE) defect_take_import(scan, record);
}

static void take_slot_keys(DefectScan *scan, const TraceRecord *record)
{
    LastExport *exported = &scan->hosts[record->host].exported;
    uint16_t slot = record->u.SLOT_KEYS.slot;
    if (exported->seq == 0 || !bitset_has(bitpool_words(scan->last.slots, exported->slots), slot))
        return;
    if (record->u.SLOT_KEYS.keys > 0) bitset_add(exported->returned, slot);
    else bitset_remove(exported->returned, slot);
}

/* Detects keys lost because a promoted Redis replica repeats the cleanup after its primary's last atomic migration,
 * which empties the migrated slots unless it owns them. The trace has no record of that deletion, so it is inferred. */
static void check_trimmed_import(DefectScan *scan, const TraceRecord *record)
{
    const DefectHost *host = &scan->hosts[record->host];
    HostId primary = state_host_of(&scan->last, host->primary);
    if (record->u.ROLE_CHANGED.reason != ROLE_PROMOTED || primary == HOST_NONE) return;
    const LastExport *exported = &scan->hosts[primary].exported;
    if (exported->seq <= host->role_seq || bitset_count(exported->returned, SLOT_WORDS) == 0)
        return;
    DiagnosisInput input;
    uint64_t slots[SLOT_WORDS];
    input_of_trace(&input, scan->trace, record->seq, record->time);
    const uint64_t *owned =
        input_slots(&input, state_belief(&input.state, record->host, host->primary)->slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++) slots[i] = exported->returned[i] & ~owned[i];
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    if (first < SLOT_COUNT && !rule_on(&input.details[record->host].rules, RULE_SETSLOT_REPLICATED))
        text_append(defect_add_event(scan, DEFECT_DROPPED_IMPORT, record, first),
                    " was promoted, repeated the cleanup of its shard's last atomic migration, and "
                    "deleted any keys that had since returned to it in %s.",
                    words_slots(slots).chars);
    input_deinit(&input);
}

/* Detects the defect emptied-replica: Redis 7.0 deletes the keys of lost slots without advancing its replication
 * offset, so a partial resynchronization does not restore them (protocol.md §6.10). */
static void take_sync(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    if (record->u.REPL_SYNCED.full) {
        host->full_sync_seq = record->seq;
        end_events(scan, DEFECT_EMPTIED_REPLICA, record, SLOT_COUNT);
    } else if (host->has_dropped_keys && host->dropped_for == record->u.REPL_SYNCED.primary) {
        text_append(defect_add_event(scan, DEFECT_EMPTIED_REPLICA, record, SLOT_COUNT),
                    " resynchronized only partially, although it had deleted the keys of slots "
                    "that its successor had taken.");
    }
    host->has_dropped_keys = host->awaits_sync = false;
}

/* Detects a manual failover before the first synchronization. A manual failover waits for equal offsets, but does not
 * compare the replication IDs (protocol.md §7). */
static void check_unsynced_promotion(DefectScan *scan, const TraceRecord *record)
{
    const DefectHost *host = &scan->hosts[record->host];
    bool is_manual = host->manual_time > 0 && record->time - host->manual_time < 5 * SIM_SEC;
    if (!is_manual || !host->awaits_sync || host->election_offset > 0) return;
    text_append(defect_add_event(scan, DEFECT_UNSYNCED_PROMOTION, record, SLOT_COUNT),
                " won a manual failover at offset 0, before it had synchronized with its primary.");
}

/* --- the scan --- */

static void take_role_record(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    switch (record->type) {
    case TRACE_PEER_PRIMARY:
        take_primary(scan, record);
        defect_take_peer_primary(scan, record);
        break;
    case TRACE_PEER_FLAGS:
        if (record->u.PEER_FLAGS.peer == host->node) defect_take_own_flags(scan, record);
        break;
    case TRACE_ELECTION_STARTED: host->election_seq = record->seq; break;
    case TRACE_MANUAL_FAILOVER:
        host->manual_time = record->u.MANUAL_FAILOVER.force || record->u.MANUAL_FAILOVER.takeover
                                ? 0
                                : record->time;
        break;
    case TRACE_ELECTION_DELAYED: host->election_offset = record->u.ELECTION_DELAYED.offset; break;
    case TRACE_ELECTION_WON:
        check_unsynced_promotion(scan, record);
        if (host->election_seq == 0 || host->primary == NODE_NONE) break;
        host->won = (WonElection){host->election_seq, record->seq, record->u.ELECTION_WON.epoch,
                                  .replaced = host->primary};
        break;
    case TRACE_ROLE_CHANGED:
        if (record->u.ROLE_CHANGED.primary == NODE_NONE) host->promotion_seq = record->seq;
        host->awaits_sync = true;
        end_events(scan, DEFECT_SUB_REPLICA, record, SLOT_COUNT);
        end_events(scan, DEFECT_STALE_ROLE, record, SLOT_COUNT);
        end_events(scan, DEFECT_UNELECTED_PRIMARY, record, SLOT_COUNT);
        defect_check_stale_role(scan, record);
        check_trimmed_import(scan, record);
        host->role_seq = record->seq;
        break;
    case TRACE_REPL_SYNCED: take_sync(scan, record); break;
    case TRACE_SLOT_OPENED: check_inherited_mark(scan, record); break;
    case TRACE_SLOT_CLOSED:
        end_events(scan, DEFECT_STALE_OPEN_SLOT, record, record->u.SLOT_CLOSED.slot);
        break;
    default: break;
    }
}

static void take_host_record(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    switch (record->type) {
    case TRACE_PROCESS_STARTED:
        *host = (DefectHost){.node = record->u.PROCESS_STARTED.node,
                             .primary = NODE_NONE,
                             .won = host->won,
                             .role_seq = record->seq,
                             .exported = host->exported};
        break;
    case TRACE_PROCESS_EXITED: host->exit_seq = record->seq; break;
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
        if (record->u.PEER_SLOTS.peer == host->node) defect_take_own_slots(scan, record);
        else defect_take_peer_slots(scan, record);
        break;
    case TRACE_DATA_DROPPED:
        defect_check_dropped_keys(scan, record);
        check_dropped_import(scan, record);
        if (host->release_seq == 0 || record->cause != host->claim_seq) break;
        host->has_dropped_keys = true;
        host->dropped_for = host->claim.peer;
        break;
    case TRACE_ATOMIC_MIGRATION: take_atomic_step(scan, record); break;
    case TRACE_SLOT_KEYS: take_slot_keys(scan, record); break;
    case TRACE_CALL_SENT:
        host->is_bumped_by_fix |=
            scan->fix > 0 &&
            trace_text_equal(record->u.CALL_SENT.command, trace_text("CLUSTER BUMPEPOCH"));
        break;
    default: take_role_record(scan, record); break;
    }
}

static void take_operation(DefectScan *scan, const TraceRecord *record)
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
    DefectScan scan = {.trace = trace};
    scan.last = defect_state_at(&scan, seq);
    uint32_t count = scan.last.hosts.count;
    scan.hosts = mem_alloc(NULL, count * sizeof(*scan.hosts));
    for (uint64_t i = 1; i <= seq; i++) {
        TraceRecord record;
        trace_get(trace, i, &record);
        if (record.host < count) take_host_record(&scan, &record);
        else take_operation(&scan, &record);
    }
    defect_finish_demotions(&scan);
    mem_free(NULL, scan.hosts, count * sizeof(*scan.hosts));
    state_deinit(&scan.last);
    return scan.events;
}

void defect_events_deinit(DefectEvents *events)
{
    for (uint32_t i = 0; i < events->count; i++) text_deinit(&events->items[i].text);
    array_deinit(NULL, events);
}
