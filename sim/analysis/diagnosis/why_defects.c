/* why_defects.c -- attributes causes to the defects of defects.def (findings.h).
 *
 * In a run, that takes the record of the faulty step. Node lists have no history, so their state can only be
 * consistent with a defect. */
#include "sim/analysis/diagnosis/lists.h"
#include "sim/base/scan.h"
#include "sim/config/rule.h"
#include "sim/trace/record.h"

#include <inttypes.h>

#define SCAN_RECORDS 4096 /* a trace is searched backwards in parts, because it decodes forwards */

#define RELEASE(major, minor, patch) (((major)*1000 + (minor)) * 1000 + (patch))

static const char *const affected_versions[DEFECT_KIND_COUNT] = {
#define DEFECT(NAME, id, versions) [DEFECT_##NAME] = (versions),
#include "sim/analysis/diagnosis/defects.def"
#undef DEFECT
};

/* Returns the text, to which the caller appends the evidence. */
static Text *attribute(const Survey *survey, Cause *cause, DefectKind defect)
{
    cause->defect = defect;
    text_append(&cause->defect_text, "This is %sthe known defect `%s` of %s. ",
                survey->facts->lists ? "consistent with " : "", defect_id(defect),
                affected_versions[defect]);
    return &cause->defect_text;
}

/* The redis_version of the node, or else the first in the input; 0: there is none. */
static uint32_t reported_release(const Lists *lists, NodeId node)
{
    Slice text;
    bool is_known = lists_field(lists, node, "redis_version", &text);
    for (uint32_t i = 0; !is_known && i < lists->twin->views.count; i++)
        is_known = twin_view_field(&lists->twin->views.items[i], "redis_version", &text);
    uint32_t release = 0;
    for (int part = 0; is_known && part < 3; part++) {
        int64_t number;
        uint32_t end = scan_over(text, 0, SCAN_DIGITS);
        if (end > 3 || !slice_integer((Slice){text.chars, end}, &number)) return 0;
        release = release * 1000 + (uint32_t)number;
        text = scan_from(text, end + 1);
    }
    return release;
}

/* --- lost-slot: a primary gives up a slot for a claim with a lower epoch (protocol.md §6.10) --- */

/* Finds the slots without an owner that some node still attributes to `node`; false if there are none. */
static bool list_released(const Survey *survey, NodeId node, uint64_t *slots)
{
    for (EACH_NODE(observer, &survey->members)) {
        SlotsId listed = survey_belief(survey, observer, node)->slots;
        if (listed != survey->nodes[node].slots)
            slots_add(slots, facts_slots(survey->facts, listed));
    }
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (survey->owner[slot] != NODE_NONE) bitset_remove(slots, slot);
    }
    return bitset_count(slots, SLOT_WORDS) > 0;
}

static bool overlap(const uint64_t *a, const uint64_t *b)
{
    for (uint32_t i = 0; i < SLOT_WORDS; i++) {
        if (a[i] & b[i]) return true;
    }
    return false;
}

/* The record since which `node` has claimed none of `slots`; 0: there is none. `sets` are those of the trace. */
static uint64_t find_release(const Survey *survey, NodeId node, const uint64_t *slots,
                             const BitPool *sets)
{
    uint64_t release = 0;
    bool has_claimed = false;
    for (uint64_t end = survey->facts->seq; end > 0 && !has_claimed;) {
        uint64_t start = end > SCAN_RECORDS ? end - SCAN_RECORDS : 0, first_without = 0;
        for (uint64_t seq = start + 1; seq <= end; seq++) {
            TraceRecord record;
            trace_get(survey->facts->trace, seq, &record);
            if (record.type != TRACE_PEER_SLOTS || record.host != survey->nodes[node].host ||
                record.u.PEER_SLOTS.peer != node)
                continue;
            if (overlap(bitpool_words(sets, record.u.PEER_SLOTS.slots), slots)) {
                has_claimed = true;
                first_without = 0;
            } else if (first_without == 0) {
                first_without = seq;
            }
        }
        if (first_without > 0) release = first_without;
        end = start;
    }
    return release;
}

/* False unless the record `seq` follows from a claim that its host has accepted. */
static bool read_accepted_claim(const Trace *trace, uint64_t seq, TraceRecord *claim)
{
    if (seq == 0) return false;
    trace_get(trace, seq, claim);
    if (claim->cause == 0) return false;
    trace_get(trace, claim->cause, claim);
    return claim->type == TRACE_SLOTS_MOVED;
}

static void find_lost_slot_in_run(const Survey *survey, Cause *cause, NodeId node, uint64_t *slots)
{
    const Facts *facts = survey->facts;
    TraceState state;
    TraceRecord record;
    state_init(&state, NULL);
    trace_state_at(facts->trace, facts->seq, &state);
    uint64_t release = find_release(survey, node, slots, state.slots);
    if (read_accepted_claim(facts->trace, release, &record)) {
        const TraceSLOTS_MOVED *claim = &record.u.SLOTS_MOVED;
        trace_state_at(facts->trace, release - 1, &state);
        const Belief *own = state_belief(&state, record.host, node);
        const uint64_t *claimed = bitpool_words(state.slots, own->slots);
        if (claim->epoch < own->epoch && overlap(claimed, slots)) {
            for (uint32_t i = 0; i < SLOT_WORDS; i++) slots[i] &= claimed[i];
            text_append(attribute(survey, cause, DEFECT_LOST_SLOT),
                        "%s gave up %s for an outdated claim of %s (epoch %" PRIu64
                        ", below its own %" PRIu64 "), and deleted any keys that it had there.",
                        NAME(survey, node), words_slots(slots).chars, NAME(survey, claim->peer),
                        claim->epoch, own->epoch);
        }
    }
    state_deinit(&state);
}

/* The node was promoted, and its former primary is now its replica. Primaries have different epochs, so that of a
 * promotion is at least their number. */
static void find_lost_slot_in_lists(const Survey *survey, Cause *cause, NodeId node,
                                    const uint64_t *slots)
{
    const Member *member = &survey->nodes[node];
    uint32_t release = reported_release(survey->facts->lists, node);
    if (release > 0 && (release < RELEASE(7, 0, 13) || release > RELEASE(7, 2, 3))) return;
    if (member->owned == 0 || member->first_replica == NODE_NONE ||
        member->epoch < survey->voters.count)
        return;
    text_append(
        attribute(survey, cause, DEFECT_LOST_SLOT),
        "%sAfter a reshard and a failover, %s would have given up %s, and deleted the keys "
        "there, when its former primary returned. `CLUSTER DELSLOTS` leaves the same lists.",
        release > 0 ? "" : "The input does not show the version. ", NAME(survey, node),
        words_slots(slots).chars);
}

static void find_lost_slot(const Survey *survey, Cause *cause)
{
    for (EACH_NODE(node, &survey->members)) {
        if (!survey->nodes[node].is_primary || cause->defect != DEFECT_NONE ||
            rule_on(&survey_details(survey, node)->rules, RULE_ASSIGNING_CLEARS_BIT))
            continue;
        uint64_t slots[SLOT_WORDS] = {0};
        if (!list_released(survey, node, slots)) continue;
        if (survey->facts->lists) find_lost_slot_in_lists(survey, cause, node, slots);
        else find_lost_slot_in_run(survey, cause, node, slots);
    }
}

void find_defects(Findings *findings)
{
    const Survey *survey = findings->survey;
    if (survey->facts->trace && trace_header(survey->facts->trace)->level == 0) return;
    for (uint32_t i = 0; i < findings->out->causes.count; i++) {
        Cause *cause = &findings->out->causes.items[i];
        if (cause->kind == CAUSE_UNCOVERED_SLOTS) find_lost_slot(survey, cause);
    }
}
