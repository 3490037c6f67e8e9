/* states.c -- This file predicts the cluster_state that each primary will reach (protocol.md §5.6, §5.7). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/cluster/clusterstate.h"
#include "sim/config/rule.h"

#define PROPAGATION_DELAY (200 * SIM_MS) /* the time until all nodes see a new cluster_state */

/* --- who takes whose place --- */

NodeId survey_future_owner(const Survey *survey, NodeId node, SlotsId slots)
{
    if (survey->nodes[node].owned == 0 && slots != SLOTS_EMPTY) {
        NodeId owner = survey->owner[bitset_next(input_slots(survey->input, slots), SLOT_COUNT, 0)];
        if (owner != NODE_NONE) node = owner;
    }
    return survey->nodes[node].successor == NODE_NONE ? node : survey->nodes[node].successor;
}

bool survey_may_have_replaced(const Survey *survey, NodeId node, NodeId former)
{
    const Member *member = &survey->nodes[former];
    return member->is_primary && member->owned == 0 && !survey_is_on_main_side(survey, former) &&
           member->epoch < survey->nodes[node].epoch;
}

/* A node normally learns of a slot's new owner from that owner. If the node itself still claims the slot, it also gets
 * an UPDATE from any node that knows the newer claim (§6.11). */
bool survey_learns_of(const Survey *survey, NodeId node, NodeId future_owner, bool is_own_claim)
{
    if (node == future_owner || matrix_has(&survey->hears, node, future_owner)) return true;
    for (EACH_NODE(other, &survey->members)) {
        if (!is_own_claim || !matrix_has(&survey->links, other, node)) continue;
        if (matrix_has(&survey->hears, other, future_owner) ||
            survey_belief(survey, other, future_owner)->slots != SLOTS_EMPTY)
            return true;
    }
    return false;
}

static NodeId table_of(const Survey *survey, NodeId node)
{
    return survey->nodes[node].has_process ? node : survey->witness;
}

/* --- the cluster state that a primary will reach --- */

typedef struct View {
    uint64_t owners[BITSET_WORDS(NODES_MAX)];
    uint64_t covered[SLOT_WORDS];
    uint32_t listed; /* the number of slots that have an owner in the node's table */
    SimSpan complete_in;
} View;

static void read_table(const Survey *survey, NodeId node, View *view)
{
    NodeId table = table_of(survey, node);
    for (EACH_NODE(other, &survey->members)) {
        const Member *member = &survey->nodes[other];
        SlotsId slots = survey_belief(survey, table, other)->slots;
        if (slots == SLOTS_EMPTY) {
            if (member->owned > 0 && member->successor == NODE_NONE &&
                matrix_has(&survey->hears, node, other))
                bitset_add(view->owners, other);
            continue;
        }
        view->listed += bitpool_members(survey->input->slots, slots);
        NodeId future_owner = survey_future_owner(survey, other, slots);
        if (future_owner != other && !survey_learns_of(survey, node, future_owner, false))
            future_owner = other;
        bitset_add(view->owners, future_owner);
        if (future_owner != other)
            view->complete_in = span_max(view->complete_in, member->replaced_in);
    }
}

/* Returns whether every slot without an owner in the node's table will be claimed by a peer that it hears from. */
static bool will_cover(const Survey *survey, NodeId node, View *view)
{
    if (view->listed == SLOT_COUNT) return true;
    if (survey->assigned < SLOT_COUNT) return false;
    for (EACH_NODE(other, &survey->members)) {
        SlotsId listed = survey_belief(survey, table_of(survey, node), other)->slots;
        SlotsId claimed = survey->nodes[other].slots;
        if (listed != SLOTS_EMPTY) slots_add(view->covered, input_slots(survey->input, listed));
        /* A node ignores the claims of a node that it has forgotten. */
        bool is_heeded = survey_belief(survey, table_of(survey, node), other)->known ||
                         matrix_has(&survey->links, node, other);
        if (claimed != SLOTS_EMPTY && is_heeded &&
            survey_learns_of(survey, node, survey_future_owner(survey, other, claimed), false))
            slots_add(view->covered, input_slots(survey->input, claimed));
    }
    view->complete_in = span_max(view->complete_in, SIM_SEC);
    return bitset_count(view->covered, SLOT_WORDS) == SLOT_COUNT;
}

/* Returns whether `node` lists the slot for a replica that wrongly calls itself a primary, owing to a server defect. */
static bool lists_unelected_primary(const Survey *survey, NodeId node, uint16_t slot)
{
    for (EACH_NODE(other, &survey->members)) {
        SlotsId listed = survey_belief(survey, node, other)->slots;
        if (!bitset_has(input_slots(survey->input, listed), slot)) continue;
        if (!survey->nodes[other].runs || !matrix_has(&survey->links, node, other)) return false;
        return survey->nodes[other].is_primary && !survey->input->lists &&
               survey_state(survey, other)->repl_primary != NODE_NONE;
    }
    return false;
}

/* Returns a slot that the node imports and whose new owner it will not learn, or SLOT_COUNT. An importing node ignores
 * all claims of the slot, so it misses a failover of the migration's source (§9.8). */
static uint32_t find_blocked_slot(const Survey *survey, NodeId node)
{
    const OpenSlotStates *open = &survey_state(survey, node)->open_slots;
    if (rule_on(&survey_details(survey, node)->rules, RULE_SETSLOT_REPLICATED)) return SLOT_COUNT;
    for (uint32_t i = 0; i < open->count; i++) {
        uint16_t slot = open->items[i].slot;
        NodeId owner = survey->owner[slot];
        if (!open->items[i].importing || owner == NODE_NONE || owner == node) continue;
        SlotsId listed = survey_belief(survey, node, owner)->slots;
        if (survey->nodes[owner].successor != NODE_NONE) return slot;
        if (bitset_has(input_slots(survey->input, listed), slot)) continue;
        /* The importing node keeps serving if its table lists the slot for the source, and that still owns slots. */
        NodeId source = open->items[i].peer;
        listed = survey_belief(survey, node, source)->slots;
        if (!bitset_has(input_slots(survey->input, listed), slot) ||
            survey->nodes[source].owned == 0)
            return slot;
    }
    return SLOT_COUNT;
}

SimSpan survey_rejoins_in(const Survey *survey, NodeId node)
{
    const HostDetails *details = survey_details(survey, node);
    const HostState *state = survey_state(survey, node);
    SimSpan wait = 0;
    if (!survey->nodes[node].has_process) return WRITABLE_DELAY_MS * SIM_MS;
    if (state->state == STATE_OK || !survey->nodes[node].is_primary) return 0;
    if (rule_on(&details->rules, RULE_WRITABLE_DELAY))
        wait = clock_since(state->since + (WRITABLE_DELAY_MS + 100) * SIM_MS, survey->input->now);
    if (!rule_on(&details->rules, RULE_REJOIN_DELAY) || details->minority_ms == 0) return wait;
    uint64_t end_ms = details->minority_ms + clusterstate_rejoin_delay_ms(&details->config);
    NodeMs now_ms = input_clock(survey->input, survey->nodes[node].host, 0);
    return span_max(wait, clock_since(end_ms, now_ms) * SIM_MS);
}

static void predict_state(Survey *survey, NodeId node)
{
    Member *member = &survey->nodes[node];
    const HostDetails *details = survey_details(survey, node);
    bool needs_coverage = details->config.require_full_coverage;
    View view = {.complete_in = survey_rejoins_in(survey, node)};
    read_table(survey, node, &view);
    bool is_covered = will_cover(survey, node, &view);
    SimSpan covered_in = view.complete_in;
    uint32_t size = 0, reachable = 0, reachable_now = 0;
    for (uint32_t owner = bitset_next(view.owners, survey->node_count, 0);
         owner < survey->node_count;
         owner = bitset_next(view.owners, survey->node_count, owner + 1)) {
        bool is_marked = matrix_has(&survey->marks, owner, node);
        bool is_linked = matrix_has(&survey->links, node, owner);
        uint16_t flags = survey_belief(survey, node, (NodeId)owner)->flags;
        size++;
        if (is_marked && !is_linked) is_covered = false;
        else if (!survey_will_suspect(survey, node, (NodeId)owner)) reachable++;
        reachable_now += !(flags & (FLAG_PFAIL | FLAG_FAIL));
        if (is_linked && flags & FLAG_FAIL)
            covered_in = span_max(covered_in, survey_clears_in(survey, node, (NodeId)owner));
    }
    if (member->is_primary) member->blocked_slot = find_blocked_slot(survey, node);
    member->misroutes_slot = member->blocked_slot < SLOT_COUNT &&
                             !lists_unelected_primary(survey, node, (uint16_t)member->blocked_slot);
    if (member->misroutes_slot) is_covered = false;
    member->will_serve =
        reachable >= clusterstate_quorum_of(size) && (is_covered || !needs_coverage);
    bool is_in_minority = reachable_now < clusterstate_quorum_of(size);
    member->serves_in =
        needs_coverage || is_in_minority ? covered_in : survey_rejoins_in(survey, node);
    if (is_in_minority && member->is_primary)
        member->serves_in += SIM_SEC + clusterstate_rejoin_delay_ms(&details->config) * SIM_MS;
    member->serves_in = span_max(member->serves_in, details->busy_for);
    if (details->server.pause == PAUSE_OFF) return;
    /* If its end is unknown, guess that a pause lasts as long as in a failover. */
    SimSpan pause = details->server.pause_ends_in;
    if (pause == 0) pause = 2 * SIM_MS * details->config.manual_failover_ms;
    member->serves_in = span_max(member->serves_in, pause);
}

void survey_predict_service(Survey *survey)
{
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (survey->witness == NODE_NONE) break;
        bool claims = member->runs && member->slots != SLOTS_EMPTY;
        NodeId future_owner = survey_future_owner(survey, node, member->slots);
        if (claims) survey_find_refusals(survey, node, node);
        if (claims &&
            (future_owner == node || !survey_learns_of(survey, node, future_owner, true))) {
            SimSpan writes_in = member->serves_in;
            predict_state(survey, node);
            survey->nodes[node].serves_in = span_max(member->serves_in, writes_in);
        }
        /* A repair of a real cluster cannot be tried on a branch, so predict whether each replica that a repair might
         * promote would refuse writes. */
        bool is_stuck = survey->input->lists && member->is_lost && member->successor == NODE_NONE;
        for (EACH_REPLICA(replica, survey, node)) {
            if (is_stuck && survey_is_on_main_side(survey, replica))
                survey_find_refusals(survey, replica, node);
        }
        if (member->successor == NODE_NONE) continue;
        Member *successor = &survey->nodes[member->successor];
        predict_state(survey, member->successor);
        survey_find_refusals(survey, member->successor, node);
        successor->serves_in = span_max(successor->serves_in, member->replaced_in);
    }
    for (EACH_NODE(node, &survey->members)) {
        if (survey->nodes[node].will_serve)
            survey->served_in =
                span_max(survey->served_in, survey->nodes[node].serves_in + PROPAGATION_DELAY);
    }
    survey_serve_clients(survey);
}
