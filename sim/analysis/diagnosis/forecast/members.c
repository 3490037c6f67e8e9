/* members.c -- This file finds the nodes that form the cluster, their roles, and the owner of each slot (survey.h). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/cluster/clusterstate.h"
#include "sim/base/runs.h"

static bool is_chosen(const uint64_t *hosts, HostId host)
{
    return !hosts || bitset_has(hosts, host);
}

static void take_role(Member *member, const Belief *belief)
{
    member->is_primary = (belief->flags & FLAG_PRIMARY) != 0;
    member->primary = member->is_primary ? NODE_NONE : belief->primary;
    member->slots = member->is_primary ? belief->slots : SLOTS_EMPTY;
    member->epoch = belief->epoch;
}

static void init_nodes(Survey *survey)
{
    const DiagnosisInput *input = survey->input;
    for (uint32_t i = 0; i < survey->node_count; i++) {
        HostId host = input->state.nodes.items[i].host;
        survey->nodes[i] = (Member){.host = host,
                                    .is_replaced = input_host(input, host)->node != NODE_NONE,
                                    .primary = NODE_NONE,
                                    .first_replica = NODE_NONE,
                                    .sibling = NODE_NONE,
                                    .side = NODE_NONE,
                                    .failed_in = SPAN_NEVER,
                                    .successor = NODE_NONE,
                                    .blocked_slot = SLOT_COUNT};
    }
    for (uint32_t i = 0; i < input->state.hosts.count; i++) {
        const HostState *state = input_host(input, (HostId)i);
        const HostDetails *details = &input->details[i];
        if (state->node >= survey->node_count || !state_in_cluster(state)) continue;
        Member *member = &survey->nodes[state->node];
        member->host = (HostId)i;
        member->is_replaced = false;
        member->has_process = input_has_process(input, (HostId)i);
        member->runs = state->status == PROCESS_RUNNING ||
                       (details->is_starting && !member->has_process && details->starts_in == 0);
        if (member->has_process) take_role(member, survey_belief(survey, state->node, state->node));
    }
}

/* --- groups of nodes that know each other --- */

static void add_acquainted(const Survey *survey, NodeId node, uint64_t *known)
{
    const HostState *state = survey_state(survey, node);
    for (uint32_t other = 0; other < survey->node_count; other++) {
        if (survey_belief(survey, node, (NodeId)other)->known) bitset_add(known, other);
    }
    for (uint32_t i = 0; i < state->handshakes.count; i++) {
        NodeId other = survey_handshake_partner(survey, node, &state->handshakes.items[i]);
        if (other != NODE_NONE) bitset_add(known, other);
    }
}

/* Chooses which cluster to diagnose if the nodes form several: that of the node in `hosts` whose table lists the most
 * slots, and then the most nodes. Returns the number that this cluster has in `group_of`, or NODE_NONE. */
static NodeId choose_group(const Survey *survey, const NodeId *group_of, const uint64_t *hosts)
{
    NodeId best = NODE_NONE;
    uint64_t best_score = 0;
    for (uint32_t i = 0; i < survey->node_count; i++) {
        const Member *member = &survey->nodes[i];
        if (!member->has_process || !is_chosen(hosts, member->host)) continue;
        uint64_t score = 1;
        for (uint32_t other = 0; other < survey->node_count; other++) {
            const Belief *belief = survey_belief(survey, (NodeId)i, (NodeId)other);
            score += belief->known;
            if (belief->slots != SLOTS_EMPTY)
                score += (uint64_t)bitpool_members(survey->input->slots, belief->slots) * NODES_MAX;
        }
        if (score <= best_score) continue;
        best = group_of[i];
        best_score = score;
    }
    return best;
}

static bool has_slots(const Survey *survey, const NodeId *group_of, NodeId group)
{
    for (uint32_t i = 0; group != NODE_NONE && i < survey->node_count; i++) {
        if (group_of[i] != group) continue;
        for (uint32_t other = 0; survey->nodes[i].has_process && other < survey->node_count;
             other++) {
            if (survey_belief(survey, (NodeId)i, (NodeId)other)->slots != SLOTS_EMPTY) return true;
        }
    }
    return false;
}

/* Finds the nodes of the cluster. One that is down belongs to it as long as a member lists it. If no node's table has
 * any slots, membership cannot be inferred, and all nodes that are down count. */
void survey_find_members(Survey *survey, const uint64_t *hosts)
{
    NodeId group_of[NODES_MAX];
    Matrix known = matrix_create(survey->node_count);
    init_nodes(survey);
    for (uint32_t i = 0; i < survey->node_count; i++) {
        if (survey->nodes[i].has_process) add_acquainted(survey, (NodeId)i, matrix_row(&known, i));
    }
    matrix_find_groups(&known, group_of);
    NodeId group = choose_group(survey, group_of, hosts);
    bool is_blank = !has_slots(survey, group_of, group);
    for (uint32_t i = 0; i < survey->node_count; i++) {
        Member *member = &survey->nodes[i];
        bool is_candidate = is_chosen(hosts, member->host) && !member->is_replaced &&
                            state_in_cluster(survey_state(survey, (NodeId)i));
        member->is_member =
            group_of[i] == group || (is_blank && is_candidate && !member->has_process);
        if (member->is_member) array_push(NULL, &survey->members, (NodeId)i);
        else if (is_candidate && member->has_process)
            array_push(NULL, &survey->outsiders, (NodeId)i);
    }
    matrix_deinit(&known);
}

/* --- roles and slots --- */

/* Returns whether the entry lists a slot that no other node has claimed so far. */
static bool has_unclaimed_slot(const Survey *survey, const Belief *belief, NodeId node)
{
    const uint64_t *slots = input_slots(survey->input, belief->slots);
    for (EACH_SLOT(slot, slots)) {
        if (survey->owner[slot] == NODE_NONE || survey->owner[slot] == node) return true;
    }
    return false;
}

/* Breaks a tie of epochs. A promoted replica that has missed some slots of its primary lists none for it, although the
 * other nodes still do. In any other tie, Survey.witness represents the majority side. */
static bool is_preferred(const Survey *survey, NodeId observer, NodeId node, const Belief *best)
{
    const Belief *belief = survey_belief(survey, observer, node);
    if ((belief->slots == SLOTS_EMPTY) != (best->slots == SLOTS_EMPTY) &&
        has_unclaimed_slot(survey, best->slots == SLOTS_EMPTY ? belief : best, node))
        return best->slots == SLOTS_EMPTY;
    return observer == survey->witness;
}

/* Returns the entry for `node` with the highest epoch in the tables of the nodes on one side of a partition (NODE_NONE:
 * of all nodes), or NULL. */
static const Belief *recall(const Survey *survey, NodeId side, NodeId node)
{
    const Belief *best = NULL;
    for (EACH_NODE(observer, &survey->members)) {
        if (!survey->nodes[observer].has_process) continue;
        if (side != NODE_NONE && survey->nodes[observer].side != side) continue;
        const Belief *belief = survey_belief(survey, observer, node);
        if (!belief->known) continue;
        if (!best || belief->epoch > best->epoch ||
            (belief->epoch == best->epoch && is_preferred(survey, observer, node, best)))
            best = belief;
    }
    return best;
}

/* Makes `node` the owner in `table` of each slot in `set`, unless the slot's owner has an equal or higher epoch. */
static void claim_slots(const Survey *survey, NodeId *table, uint64_t *epochs, NodeId node,
                        SlotsId set, uint64_t epoch)
{
    const uint64_t *slots = input_slots(survey->input, set);
    epochs[node] = epoch;
    for (uint32_t slot = 0; (slot = bitset_next(slots, SLOT_COUNT, slot)) < SLOT_COUNT;) {
        for (uint32_t stop = bitset_next_clear(slots, SLOT_COUNT, slot), end; slot < stop;
             slot = end) {
            end = runs_end(table, stop, slot);
            if (table[slot] == NODE_NONE || epochs[table[slot]] < epoch)
                runs_fill(table, slot, end, node);
        }
    }
}

/* Computes two owners for each slot: survey->owner is the one that the majority side of a partition knows, and
 * survey->newest is the node that claims the slot with the highest epoch on any side. */
static void fill_tables(Survey *survey)
{
    NodeId side = survey->witness == NODE_NONE ? NODE_NONE : survey->nodes[survey->witness].side;
    uint64_t *epochs = mem_alloc(NULL, survey->node_count * sizeof(*epochs));
    runs_fill(survey->owner, 0, SLOT_COUNT, NODE_NONE);
    runs_fill(survey->newest, 0, SLOT_COUNT, NODE_NONE);
    for (int is_present = 1; is_present >= 0; is_present--) {
        for (EACH_NODE(node, &survey->members)) {
            Member *member = &survey->nodes[node];
            if ((member->has_process && survey_is_on_main_side(survey, node)) != is_present)
                continue;
            const Belief *belief =
                is_present ? survey_belief(survey, node, node) : recall(survey, side, node);
            if (!belief) continue;
            if (!member->has_process) take_role(member, belief);
            member->listed = belief->flags & FLAG_PRIMARY ? belief->slots : SLOTS_EMPTY;
            claim_slots(survey, survey->owner, epochs, node, member->listed, belief->epoch);
        }
    }
    for (EACH_NODE(node, &survey->members)) {
        const Belief *belief = survey->nodes[node].has_process ? survey_belief(survey, node, node)
                                                               : recall(survey, NODE_NONE, node);
        if (belief && belief->flags & FLAG_PRIMARY)
            claim_slots(survey, survey->newest, epochs, node, belief->slots, belief->epoch);
    }
    mem_free(NULL, epochs, survey->node_count * sizeof(*epochs));
}

void survey_find_owners(Survey *survey)
{
    fill_tables(survey);
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = runs_end(survey->owner, SLOT_COUNT, slot);
        if (survey->owner[slot] == NODE_NONE) bitset_add_range(survey->unowned, slot, end);
        else survey->nodes[survey->owner[slot]].owned += end - slot;
    }
    survey->assigned = SLOT_COUNT - bitset_count(survey->unowned, SLOT_WORDS);
    for (uint32_t i = survey->members.count; i-- > 0;) {
        NodeId node = survey->members.items[i], primary = survey->nodes[node].primary;
        if (primary == NODE_NONE || primary == node) continue;
        survey->nodes[node].sibling = survey->nodes[primary].first_replica;
        survey->nodes[primary].first_replica = node;
    }
    for (EACH_NODE(node, &survey->members)) {
        if (survey->nodes[node].owned > 0) array_push(NULL, &survey->voters, node);
    }
    survey->quorum = clusterstate_quorum_of(survey->voters.count);
}
