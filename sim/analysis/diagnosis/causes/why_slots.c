/* why_slots.c -- This file finds unowned, doubly owned and open slots, and the primaries that refuse writes. */
#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/runs.h"
#include "sim/base/text/duration.h"

bool some_table_has_gap(const Survey *survey)
{
    for (EACH_NODE(observer, &survey->members)) {
        if (!survey->nodes[observer].runs || !survey->nodes[observer].has_process) continue;
        uint64_t listed[SLOT_WORDS] = {0};
        for (EACH_NODE(node, &survey->members)) {
            SlotsId slots = survey_belief(survey, observer, node)->slots;
            if (slots != SLOTS_EMPTY) slots_add(listed, input_slots(survey->input, slots));
        }
        if (bitset_count(listed, SLOT_WORDS) < SLOT_COUNT) return true;
    }
    return false;
}

static void find_uncovered(Findings *findings)
{
    const Survey *survey = findings->survey;
    const uint64_t *slots = survey->unowned;
    if (survey->assigned == SLOT_COUNT || survey->witness == NODE_NONE) return;
    if (survey->input->lists && find_unreached_owners(findings, slots)) return;
    Nodes former = {0};
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    for (EACH_NODE(node, &survey->members)) {
        bool is_listed = false;
        for (EACH_NODE(observer, &survey->members)) {
            SlotsId listed = survey_belief(survey, observer, node)->slots;
            is_listed |=
                listed != SLOTS_EMPTY && bitset_has(input_slots(survey->input, listed), first);
        }
        if (is_listed) array_push(NULL, &former, node);
    }
    bool needs_all = survey_details(survey, survey->witness)->config.require_full_coverage;
    if (survey->assigned == 0) {
        findings_add(findings, CAUSE_UNCOVERED_SLOTS, LASTS | DECISIVE, &former,
                     "No slot has an owner. A cluster serves only when all 16384 are assigned.");
    } else {
        const char *result = needs_all ? " A node that sees such a gap refuses all requests." : "";
        if (!some_table_has_gap(survey)) result = " Each node redirects such requests to another.";
        findings_add(findings, CAUSE_UNCOVERED_SLOTS, LASTS | DECISIVE, &former,
                     "No node owns %s.%s", words_slots(slots).chars, result);
    }
    array_deinit(NULL, &former);
}

/* Reports a running primary that claims slots for which another node has a newer claim. */
static void find_two_owners(Findings *findings, NodeId loser)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[loser];
    const uint64_t *claimed = input_slots(survey->input, member->slots);
    uint64_t slots[SLOT_WORDS] = {0};
    NodeId winner = NODE_NONE;
    for (uint32_t slot = 0; (slot = bitset_next(claimed, SLOT_COUNT, slot)) < SLOT_COUNT;) {
        for (uint32_t stop = bitset_next_clear(claimed, SLOT_COUNT, slot), end; slot < stop;
             slot = end) {
            end = runs_end(survey->newest, stop, slot);
            if (winner == NODE_NONE && survey->newest[slot] != loser) winner = survey->newest[slot];
            if (survey->newest[slot] == winner) bitset_add_range(slots, slot, end);
        }
    }
    if (winner == NODE_NONE) return;
    bool is_passing = survey_learns_of(survey, loser, winner, true);
    bool accepts = input_result(survey->input, member->host, ACCESS_WRITE) == RESULT_SERVED;
    if (is_passing && (!accepts || survey->input->operations > 0)) return;
    if (!accepts) {
        findings_add(findings, CAUSE_TWO_OWNERS, LASTS, NODES(winner, loser),
                     "%s has taken over %s. %s has not learned that, but it accepts no writes.",
                     NAME(survey, winner), words_slots(slots).chars, NAME(survey, loser));
        return;
    }
    findings_add(
        findings, CAUSE_TWO_OWNERS, DECISIVE | (is_passing ? PASSES : LASTS), NODES(winner, loser),
        "%s and %s both claim %s. %s has the higher epoch, so what %s accepts there will be lost.",
        NAME(survey, winner), NAME(survey, loser), words_slots(slots).chars, NAME(survey, winner),
        NAME(survey, loser));
}

static void find_blocked_import(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    uint16_t slot = (uint16_t)survey->nodes[node].blocked_slot;
    NodeId source = survey_open_slot(survey, node, slot, true)->peer;
    NodeId owner = survey_future_owner(survey, survey->owner[slot], SLOTS_EMPTY);
    bool is_felt = !survey->nodes[node].will_serve, is_promoted = survey->nodes[owner].is_primary;
    const char *refusal = is_promoted ? " and refuses all requests" : " and will refuse requests";
    Cause *cause = findings_add(
        findings, CAUSE_IMPORT_BLOCKED,
        LASTS | (survey_is_on_main_side(survey, node) ? DECISIVE : 0), NODES(node, source, owner),
        "%s still imports slot %u from %s, so it %s not accept %s as the owner%s.",
        NAME(survey, node), slot, NAME(survey, source), is_promoted ? "does" : "will",
        NAME(survey, owner), is_felt ? refusal : "");
    cause->slot = slot;
}

/* Returns the primary to which a node's IMPORTING and MIGRATING marks belong; a replica only has copies of them. */
static NodeId marked_by(const Survey *survey, NodeId node)
{
    return survey->nodes[node].primary == NODE_NONE ? node : survey->nodes[node].primary;
}

/* Says who has the mark. A replica has only a copy of it, and is named when its primary has no process. */
static Words words_mark(const Survey *survey, NodeId node, bool importing)
{
    if (marked_by(survey, node) == node)
        return words_format("%s %s it", NAME(survey, node), importing ? "imports" : "migrates");
    return words_format("%s, a replica of %s, has inherited its %s", NAME(survey, node),
                        NAME(survey, marked_by(survey, node)), importing ? "import" : "migration");
}

/* Adds to an open slot's cause the nodes besides `target` that import it, as after a second attempt to migrate it. The
 * source redirects no request to them. */
static void add_other_importers(const Survey *survey, NodeId source, NodeId target, Cause *cause)
{
    Nodes others = {0};
    for (EACH_NODE(node, &survey->members)) {
        const OpenSlotState *mark = survey_open_slot(survey, node, cause->slot, true);
        if (!mark || mark->peer != source || node == source || node == target ||
            !survey->nodes[node].is_primary)
            continue;
        array_push(NULL, &others, node);
        array_push(NULL, &cause->hosts, survey->nodes[node].host);
    }
    if (others.count > 0)
        text_append(&cause->text, " %s %s it too, and can hold keys that no client finds.",
                    LIST(survey, &others), VERB(&others, "imports", "import"));
    array_deinit(NULL, &others);
}

static void find_migrating(Findings *findings, NodeId source, const OpenSlotState *open,
                           unsigned lasts)
{
    const Survey *survey = findings->survey;
    const OpenSlotState *other = survey_open_slot(survey, open->peer, open->slot, true);
    bool is_split = survey_is_slot_split(survey, source, open);
    const char *result = "The migration has not been finished.";
    if (!lasts) result = "The migration is in progress.";
    else if (is_split && other && survey->nodes[open->peer].runs)
        result = open->keys > 0 && other->keys > 0
                     ? "Its keys are on both nodes, so multi-key requests can fail."
                     : "Until it is closed, multi-key requests can fail.";
    else if (is_split) result = "Requests that it redirects there fail.";
    Cause *cause = findings_add(
        findings, CAUSE_OPEN_SLOT, lasts | (is_split && lasts ? DECISIVE : 0),
        NODES(marked_by(survey, source), open->peer), "Slot %u is open: %s to %s. %s", open->slot,
        words_mark(survey, source, false).chars, NAME(survey, open->peer), result);
    const Lists *lists = survey->input->lists;
    if (lists && !lists->nodes[source].own && lists->nodes[open->peer].own &&
        !lists->nodes[open->peer].own->is_anonymous) {
        text_clear(&cause->text);
        text_append(&cause->text,
                    "Slot %u is open: %s imports it from %s. Only the list of %s can show whether "
                    "that is the target of its migration.",
                    open->slot, NAME(survey, open->peer), NAME(survey, source),
                    NAME(survey, source));
    }
    cause->slot = open->slot;
    add_other_importers(survey, marked_by(survey, source), open->peer, cause);
    const Member *target = &survey->nodes[open->peer];
    if (!is_split || !lasts || target->runs || survey->input->lists) return;
    bitset_add(findings->involved, open->peer);
    /* Warn that only the migration's dead target has the moved keys, unless it has a replica or was failed over. */
    if (target->is_primary && target->first_replica == NODE_NONE &&
        (target->owned > 0 || target->epoch == 0))
        text_append(&cause->text, " The keys that have moved %s only on %s.",
                    target->has_process ? "are" : "were", NAME(survey, open->peer));
}

static bool is_migrating(const Survey *survey, NodeId source, uint16_t slot)
{
    NodeId successor = survey->nodes[source].successor;
    if (survey_open_slot(survey, source, slot, false)) return true;
    const OpenSlotStates *marks = successor == NODE_NONE ? NULL : survey_marks(survey, successor);
    for (uint32_t i = 0; marks && i < marks->count; i++) {
        if (marks->items[i].slot == slot && !marks->items[i].importing) return true;
    }
    return false;
}

static void find_open_slots(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const OpenSlotStates *all = survey_marks(survey, node);
    unsigned lasts = survey->input->operations > 0 ? PASSES : LASTS;
    for (EACH_ITEM(OpenSlotState, open, all)) {
        if (open->peer >= survey->node_count) continue;
        if (!open->importing) {
            find_migrating(findings, node, open, lasts);
        } else if (!is_migrating(survey, open->peer, open->slot)) {
            Cause *cause = findings_add(
                findings, CAUSE_OPEN_SLOT, lasts, NODES(open->peer, marked_by(survey, node)),
                "Slot %u is open: %s from %s, which is not migrating it.", open->slot,
                words_mark(survey, node, true).chars, NAME(survey, open->peer));
            cause->slot = open->slot;
            if (lasts == LASTS && survey->owner[open->slot] != marked_by(survey, node))
                text_append(&cause->text, " Clients cannot read any keys that have already moved.");
        }
    }
}

/* --- refused writes --- */

static void find_few_replicas(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[node];
    uint32_t needed = survey_details(survey, node)->config.min_replicas_to_write;
    if (!(member->will_refuse & REFUSES_REPLICAS)) {
        findings_add(
            findings, CAUSE_MIN_REPLICAS, DECISIVE, NODES(node),
            "%s refuses writes until enough replicas are in sync (`min-replicas-to-write %u`).",
            NAME(survey, node), needed);
        return;
    }
    bitset_add(findings->involved, node);
    for (EACH_REPLICA(replica, survey, node)) bitset_add(findings->involved, replica);
    /* Also blame any absent primary that `node` has replaced: if it returned, it would be the missing replica. */
    for (EACH_NODE(former, &survey->members)) {
        if (survey_may_have_replaced(survey, node, former)) bitset_add(findings->involved, former);
    }
    findings_add(findings, CAUSE_MIN_REPLICAS, LASTS | DECISIVE, NODES(node),
                 "%s %s writes: it has %s%s working %s, and `min-replicas-to-write` is %u.",
                 NAME(survey, node),
                 member->is_primary && member->refuses & REFUSES_REPLICAS ? "refuses"
                                                                          : "will refuse",
                 member->good_replicas > 0 ? "only " : "",
                 member->good_replicas > 0 ? words_number(member->good_replicas).chars : "no",
                 member->good_replicas > 1 ? "replicas" : "replica", needed);
}

static void find_full_disk(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[node];
    const NodeConfig *config = &survey_details(survey, node)->config;
    bool refuses = (member->will_refuse & REFUSES_DISK) != 0;
    bool exits = config->appendonly && (config->appendfsync == FSYNC_ALWAYS || !member->is_primary);
    const char *result = "It cannot save its data.";
    if (exits && member->runs) result = "It exits when it cannot write its append-only file.";
    else if (member->refuses & REFUSES_DISK)
        result = "It cannot persist writes, so it refuses them.";
    else if (refuses) result = "It will refuse writes as soon as it cannot persist one.";
    else if (!member->is_primary) result = "It cannot store a copy of the data of its primary.";
    /* If a needed server would exit on a failed AOF write, the forecast is uncertain: clients might not write. */
    bool is_needed = config->min_replicas_to_write > 0 || refuses;
    findings->is_uncertain |= exits && member->runs && is_needed;
    findings_add(findings, CAUSE_DISK_FULL,
                 LASTS | (refuses ? DECISIVE : findings_weight(findings, NODES(node))), NODES(node),
                 "The disk of %s %s. %s", NAME(survey, node),
                 survey->input->has_twin ? "rejects writes" : "is full", result);
}

static void find_refusals(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[node];
    const HostDetails *details = survey_details(survey, node);
    bool has_slots = member->slots != SLOTS_EMPTY;
    bool keeps_slots = member->will_serve || (member->owned > 0 && !member->is_lost);
    if ((member->will_serve && member->refuses & REFUSES_REPLICAS) ||
        (keeps_slots && member->will_refuse & REFUSES_REPLICAS))
        find_few_replicas(findings, node);
    if (member->refuses & REFUSES_MEMORY) {
        findings_add(findings, CAUSE_MEMORY_FULL, LASTS | DECISIVE, NODES(node),
                     "%s has reached `maxmemory` and can evict no key, so it %s writes.",
                     NAME(survey, node), has_slots ? "refuses" : "will refuse");
    }
    bool is_paused = member->runs && has_slots && details->server.pause != PAUSE_OFF;
    if (is_paused && survey->input->lists) {
        find_reported_pause(findings, node);
    } else if (is_paused) {
        Cause *cause =
            findings_add(findings, CAUSE_WRITES_PAUSED, DECISIVE, NODES(node),
                         "%s has paused %s, as it does during a handover.", NAME(survey, node),
                         details->server.pause == PAUSE_ALL ? "all requests" : "all writes");
        if (details->server.pause_ends_in > 0)
            text_append(&cause->text, " The pause ends within %s.",
                        duration_text(details->server.pause_ends_in, DURATION_ESTIMATE).chars);
    }
    if (member->runs && survey_is_busy(survey, node)) {
        findings->is_uncertain |= has_slots && details->server.is_in_script;
        findings_add(findings, CAUSE_BUSY, has_slots ? DECISIVE : PASSES, NODES(node),
                     "%s is busy with one long %s, and serves no other request meanwhile.",
                     NAME(survey, node), details->server.is_in_script ? "script" : "command");
    }
}

static void find_replica_slots(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    for (EACH_NODE(replica, &survey->members)) {
        uint64_t slots[SLOT_WORDS];
        if (survey->nodes[replica].is_primary ||
            !defect_list_replica_slots(survey->input, survey->nodes[node].host, replica, slots))
            continue;
        findings_add(
            findings, CAUSE_WRONG_OWNER, LASTS, NODES(node),
            "%s redirects %s to the replica %s. The owner's epoch is too low to correct that.",
            NAME(survey, node), words_slots(slots).chars, NAME(survey, replica));
    }
}

void find_slot_causes(Findings *findings)
{
    const Survey *survey = findings->survey;
    find_uncovered(findings);
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (!member->has_process) continue;
        if (member->runs && member->slots != SLOTS_EMPTY) find_two_owners(findings, node);
        if (member->runs && !survey->input->lists) find_replica_slots(findings, node);
        if (member->blocked_slot < SLOT_COUNT) find_blocked_import(findings, node);
        bool is_successor =
            member->primary != NODE_NONE && survey->nodes[member->primary].successor == node;
        bool inherits = is_successor && !survey->nodes[member->primary].has_process;
        if (member->is_primary || inherits) find_open_slots(findings, node);
        find_refusals(findings, node);
    }
    for (EACH_NODE(node, &survey->members)) {
        if (survey->nodes[node].is_replaced) continue;
        if (survey_state(survey, node)->disk_full) {
            if (survey->input->lists) find_failed_persistence(findings, node);
            else find_full_disk(findings, node);
        } else if (survey->nodes[node].refuses & REFUSES_DISK) {
            findings_add(findings, CAUSE_DISK_FULL, LASTS | DECISIVE, NODES(node),
                         "The last snapshot of %s failed%s. It refuses writes until one succeeds.",
                         NAME(survey, node), survey->input->has_twin ? "" : " on a full disk");
        }
    }
}
