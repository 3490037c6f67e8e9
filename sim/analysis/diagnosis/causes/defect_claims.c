/* defect_claims.c -- This file detects the server defects in which a claim takes slots from their owner. */
#include "sim/analysis/diagnosis/causes/defect_scan.h"
#include "sim/config/rule.h"

#include <inttypes.h>

/* Records an occurrence of `defect` for the slots that host `number` lost to the last slot claim it accepted (only
 * those in `among`, unless NULL). Returns the sentence about it for the caller to complete, or NULL if it lost none. */
static Text *add_release(DefectScan *scan, DefectKind defect, HostId number, const uint64_t *among)
{
    const DefectHost *host = &scan->hosts[number];
    TraceRecord release;
    uint64_t lost[SLOT_WORDS];
    const uint64_t *had = bitpool_words(scan->last.slots, host->former_slots),
                   *kept = bitpool_words(scan->last.slots, host->slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++)
        lost[i] = had[i] & ~kept[i] & (among ? among[i] : UINT64_MAX);
    uint32_t first = bitset_next(lost, SLOT_COUNT, 0);
    if (first == SLOT_COUNT) return NULL;
    trace_get(scan->trace, host->release_seq, &release);
    Text *text = defect_add_event(scan, defect, &release, first);
    text_append(text, " gave up %s for a claim of *%s*", words_slots(lost).chars,
                name_of(scan, claimant_of(scan, number)));
    return text;
}

/* Does as add_release, and completes the sentence with what the claimant had done. */
static void blame_claimant(DefectScan *scan, DefectKind defect, HostId number,
                           const uint64_t *among, const char *deed)
{
    Text *text = add_release(scan, defect, number, among);
    if (!text) return;
    text_append(text, ", and deleted any keys that it had there. *%s* had %s.",
                name_of(scan, claimant_of(scan, number)), deed);
}

/* Detects the defect lost-slot: a node gives up a slot for a claim with a lower epoch, through owner_not_claiming_slot
 * (§6.10). Versions that clear that bit are excluded: they set it on an own slot only in an atomic migration. */
static void check_lost_slot(DefectScan *scan, const TraceRecord *record)
{
    const DefectHost *host = &scan->hosts[record->host];
    DiagnosisInput input;
    if (host->claim.epoch >= host->epoch) return;
    input_of_trace(&input, scan->trace, record->seq, record->time);
    bool clears_bit = rule_on(&input.details[record->host].rules, RULE_ASSIGNING_CLEARS_BIT);
    input_deinit(&input);
    Text *text = clears_bit ? NULL : add_release(scan, DEFECT_LOST_SLOT, record->host, NULL);
    if (!text) return;
    text_append(text,
                " with a lower epoch (%" PRIu64 " against %" PRIu64
                "), and deleted any keys that it had there.",
                host->claim.epoch, host->epoch);
}

/* Adds to `slots` those whose owner, according to the host's table, has a config epoch above `epoch`. */
static void add_newer_slots(const TraceState *state, HostId host, uint64_t epoch, uint64_t *slots)
{
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *owner = state_belief(state, host, (NodeId)node);
        if (owner->epoch > epoch && owner->slots != SLOTS_EMPTY)
            slots_add(slots, bitpool_words(state->slots, owner->slots));
    }
}

/* Finds the slots that an election's winner requested although a voter knew an owner with a higher epoch. A voter
 * refuses such a request, unless it has noted that this owner no longer claims the slot (§6.6). */
static void examine_votes(const DefectScan *scan, HostId winner, WonElection *won)
{
    Error err;
    TraceState state = defect_state_at(scan, won->first_seq);
    Belief request = *state_belief(&state, winner, won->replaced);
    const uint64_t *requested = bitpool_words(scan->last.slots, request.slots);
    for (uint64_t seq = won->first_seq + 1; seq < won->last_seq; seq++) {
        TraceRecord record;
        trace_get(scan->trace, seq, &record);
        if (!state_apply(&state, &record, &err)) break;
        if (record.type != TRACE_VOTE_GRANTED || record.u.VOTE_GRANTED.epoch != won->epoch ||
            record.u.VOTE_GRANTED.candidate != scan->hosts[winner].node)
            continue;
        add_newer_slots(&state, record.host, request.epoch, won->stale_slots);
    }
    for (uint32_t i = 0; i < SLOT_WORDS; i++) won->stale_slots[i] &= requested[i];
    won->is_examined = true;
    state_deinit(&state);
}

static void check_stale_vote(DefectScan *scan, HostId number)
{
    const DefectHost *host = &scan->hosts[number];
    HostId winner = claimant_of(scan, number);
    WonElection *won = &scan->hosts[winner].won;
    if (won->epoch <= host->epoch || won->replaced == host->node) return;
    if (!won->is_examined) examine_votes(scan, winner, won);
    blame_claimant(scan, DEFECT_STALE_VOTE, number, won->stale_slots,
                   "been elected with an outdated slot map, although a voter knew the newer owner");
}

/* Finds the last slot claim by `peer` that the host accepted before record `seq`. Returns false if there is none. */
static bool find_claim(const Trace *trace, uint64_t seq, HostId host, NodeId peer,
                       TraceRecord *claim)
{
    while (seq-- > 1) {
        trace_get(trace, seq, claim);
        if (claim->type == TRACE_SLOTS_MOVED && claim->host == host &&
            claim->u.SLOTS_MOVED.peer == peer)
            return true;
    }
    return false;
}

/* When a host takes over the slots of a demoted primary (§13.2), remembers those that the primary had claimed although
 * the host knew an owner with a higher epoch. The previous record changed that primary, so it is `changed_peer`. */
static void examine_handover(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    TraceRecord claim;
    uint64_t outdated[SLOT_WORDS] = {0};
    if (!find_claim(scan->trace, host->claim_seq, record->host, host->changed_peer, &claim)) return;
    TraceState state = defect_state_at(scan, claim.seq);
    add_newer_slots(&state, record->host, claim.u.SLOTS_MOVED.epoch, outdated);
    state_deinit(&state);
    const uint64_t *had = bitpool_words(scan->last.slots, host->former_slots),
                   *has = bitpool_words(scan->last.slots, host->slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++) host->inherited[i] |= outdated[i] & has[i] & ~had[i];
}

static bool has_lost_slot(const DefectScan *scan, HostId host)
{
    for (EACH_ITEM(DefectEvent, event, &scan->events)) {
        if (event->defect == DEFECT_LOST_SLOT && event->host == host && !event->is_over)
            return true;
    }
    return false;
}

/* Detects the defect abandoned-slot: a node gives up slots for an outdated claim, whose sender no longer has them, so
 * they have no owner. It is not reported if the sender was itself a victim of the defect lost-slot. */
static void check_abandoned_slot(DefectScan *scan, HostId number)
{
    uint64_t unclaimed[SLOT_WORDS];
    if (scan->hosts[number].claim.epoch <= scan->hosts[number].epoch) return;
    if (has_lost_slot(scan, claimant_of(scan, number))) return;
    for (uint32_t i = 0; i < SLOT_WORDS; i++) unclaimed[i] = UINT64_MAX;
    for (uint32_t host = 0; host < scan->last.hosts.count; host++) {
        const uint64_t *owned = bitpool_words(scan->last.slots, scan->hosts[host].slots);
        for (uint32_t i = 0; i < SLOT_WORDS; i++) unclaimed[i] &= ~owned[i];
    }
    Text *text = add_release(scan, DEFECT_ABANDONED_SLOT, number, unclaimed);
    if (text)
        text_append(
            text, " that was outdated, and deleted any keys that it had there. No owner was left.");
}

/* Notes the slots that an atomic migration imports from a primary that a failover has already replaced. Redis does not
 * cancel the import when it learns of the failover (protocol.md §13.4). */
void defect_take_import(DefectScan *scan, const TraceRecord *record)
{
    const TraceATOMIC_MIGRATION *task = &record->u.ATOMIC_MIGRATION;
    const uint64_t *imported = bitpool_words(scan->last.slots, task->slots);
    for (uint32_t number = 0; number < scan->last.hosts.count; number++) {
        DefectHost *successor = &scan->hosts[number];
        if (successor->promotion_seq == 0 || successor->former_primary != task->peer) continue;
        TraceState state = defect_state_at(scan, trace_last_at(scan->trace, record->time - 1));
        const uint64_t *known = bitpool_words(
            scan->last.slots, state_belief(&state, record->host, successor->node)->slots);
        for (uint32_t i = 0; i < SLOT_WORDS; i++) successor->overtaken[i] |= imported[i] & known[i];
        state_deinit(&state);
    }
}

void defect_take_own_slots(DefectScan *scan, const TraceRecord *record)
{
    DefectHost *host = &scan->hosts[record->host];
    const uint64_t *had = bitpool_words(scan->last.slots, host->slots);
    for (uint32_t i = 0; i < SLOT_WORDS; i++) host->overtaken[i] &= had[i];
    host->former_slots = host->slots;
    host->slots = record->u.PEER_SLOTS.slots;
    const uint64_t *owned = bitpool_words(scan->last.slots, host->slots);
    for (uint32_t i = 0; i < scan->events.count; i++) {
        DefectEvent *event = &scan->events.items[i];
        bool is_release = event->slot < SLOT_COUNT && event->defect != DEFECT_STALE_OPEN_SLOT;
        event->is_over |=
            is_release && event->host == record->host && bitset_has(owned, event->slot);
    }
    for (uint32_t i = 0; i < SLOT_WORDS; i++) host->inherited[i] &= owned[i];
    if (host->claim_seq == 0 || record->cause != host->claim_seq) return;
    if (host->claim.peer == host->node) {
        examine_handover(scan, record);
        return;
    }
    host->release_seq = record->seq;
    check_lost_slot(scan, record);
    check_stale_vote(scan, record->host);
    blame_claimant(scan, DEFECT_STALE_CLAIM, record->host,
                   scan->hosts[claimant_of(scan, record->host)].inherited,
                   "accepted an outdated claim of its former primary, and inherited it");
    check_abandoned_slot(scan, record->host);
    blame_claimant(
        scan, DEFECT_LATE_TAKEOVER, record->host, host->overtaken,
        "completed an atomic migration from the former primary, although it knew of the failover");
}

/* Detects keys that are deleted because `--cluster fix` reassigns their slot before it moves them (§9.14). */
void defect_check_dropped_keys(DefectScan *scan, const TraceRecord *record)
{
    const DefectHost *host = &scan->hosts[record->host];
    if (host->release_seq == 0 || record->cause != host->claim_seq ||
        !scan->hosts[claimant_of(scan, record->host)].is_bumped_by_fix)
        return;
    Text *text = add_release(scan, DEFECT_FIX_DELETES_KEYS, record->host, NULL);
    if (text) text_append(text, ", and deleted the keys that `--cluster fix` had not moved yet.");
}
