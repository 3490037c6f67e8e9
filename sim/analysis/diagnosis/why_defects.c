/* why_defects.c -- names the defects of defects.def that have led to a cause, or endanger its repair (findings.h).
 *
 * An origin needs an event of the run (defects.h). Node lists have no history, so their state can only be
 * consistent with a defect. */
#include "sim/analysis/diagnosis/defects.h"
#include "sim/analysis/diagnosis/lists.h"
#include "sim/base/scan.h"
#include "sim/config/rule.h"

#define RELEASE(major, minor, patch) (((major)*1000 + (minor)) * 1000 + (patch))

/* Returns the text, to which the caller appends the evidence. */
static Text *name_defect(Cause *cause, const char *opening, DefectKind defect)
{
    cause->defect = defect;
    text_append(&cause->defect_text, "%s ", opening);
    defect_append_name(defect, &cause->defect_text);
    text_append(&cause->defect_text, ". ");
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

static void find_lost_slot_in_run(const Survey *survey, Cause *cause, NodeId node,
                                  const uint64_t *slots)
{
    DefectEvents events = defect_events_find(survey->facts->trace, survey->facts->seq);
    for (uint32_t i = 0; i < events.count && cause->defect == DEFECT_NONE; i++) {
        const DefectEvent *event = &events.items[i];
        if (event->defect == DEFECT_LOST_SLOT && event->host == survey->nodes[node].host &&
            !event->is_reclaimed && bitset_has(slots, event->slot))
            text_append(name_defect(cause, "This is", DEFECT_LOST_SLOT), "%s",
                        text_chars(&event->text));
    }
    defect_events_deinit(&events);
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
        name_defect(cause, "This is consistent with", DEFECT_LOST_SLOT),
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
        bool may_have_aof = survey->facts->lists || survey_details(survey, node)->config.appendonly;
        if (cause->defect != DEFECT_NONE && may_have_aof)
            text_append(&cause->defect_text, " In Redis 7.0, an append-only file keeps those keys "
                                             "until it is rewritten, and a restart loads them.");
    }
}

/* --- fix-deletes-keys: the tool gives an open slot to its target before the keys (protocol.md §9.14) --- */

/* The tool chooses the node with most keys, which lists do not show. One with the highest epoch announces nothing. */
static void find_unsafe_fix(const Survey *survey, Cause *cause)
{
    if (cause->hosts.count != 2 || survey->facts->operations > 0) return;
    NodeId source = facts_host(survey->facts, cause->hosts.items[0])->node,
           target = facts_host(survey->facts, cause->hosts.items[1])->node;
    if (source != survey->owner[cause->slot] || source == NODE_NONE || target == NODE_NONE ||
        !survey->nodes[source].runs || !survey->nodes[target].runs ||
        !rule_on(&survey_details(survey, target)->rules, RULE_EPOCH_BROADCAST))
        return;
    const OpenSlotState *left = survey_open_slot(survey, source, cause->slot, false),
                        *moved = survey_open_slot(survey, target, cause->slot, true);
    if (!left || !moved || (!survey->facts->lists && (left->keys == 0 || moved->keys < left->keys)))
        return;
    bool has_highest_epoch =
        survey->nodes[target].epoch >= survey_state(survey, target)->current_epoch;
    for (EACH_NODE(node, &survey->voters))
        has_highest_epoch &= survey->nodes[node].epoch <= survey->nodes[target].epoch;
    if (has_highest_epoch) return;
    text_append(
        name_defect(cause, "Do not run `--cluster fix`, because of", DEFECT_FIX_DELETES_KEYS),
        "It can give the slot to %s first, and %s then deletes its remaining keys.",
        NAME(survey, target), NAME(survey, source));
}

void find_defects(Findings *findings)
{
    const Survey *survey = findings->survey;
    for (uint32_t i = 0; i < findings->out->causes.count; i++) {
        Cause *cause = &findings->out->causes.items[i];
        if (cause->kind == CAUSE_UNCOVERED_SLOTS) find_lost_slot(survey, cause);
        if (cause->kind == CAUSE_OPEN_SLOT) find_unsafe_fix(survey, cause);
    }
}
