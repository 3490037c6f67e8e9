/* repair_lists.c -- the repairs of a real cluster (lists.h).
 *
 * No branch can show that a part of a repair is enough, so each plan treats every cause. The first plan brings back the
 * nodes that do not answer, the second does without them, and the third takes the destructive remedy of causes that
 * have one. */
#include "sim/analysis/diagnosis/repair_proposal.h"

#define SETSLOTS_MOST  8    /* more slots are corrected by ranges */
#define GOSSIP_WAIT_MS 3000 /* until a node that was met has completed its handshakes */

/* --- nodes that do not answer --- */

static bool can_return(const Proposal *proposal, NodeId node)
{
    return !proposal->survey->nodes[node].runs && !proposal->lists->nodes[node].is_replaced;
}

static void bring_back(Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    Nodes nodes = {0};
    for (EACH_NODE(node, &survey->members)) {
        if (can_return(proposal, node)) array_push(NULL, &nodes, node);
    }
    remedy_begin(&proposal->planner, HARM_NONE, "bring back %s", LIST(survey, &nodes));
    for (EACH_NODE(node, &nodes)) {
        remedy_add(&proposal->planner, (Action){.kind = ACTION_START, .host = node});
        proposal->restarts_owner |= survey->nodes[node].owned > 0;
    }
    array_deinit(NULL, &nodes);
}

static uint32_t fitness_of(const Survey *survey, NodeId replica)
{
    uint8_t bars = survey->nodes[replica].bars;
    return 8u - (bars & BAR_NEVER_SYNCED ? 4 : 0) - (bars & BAR_STALE ? 2 : 0) -
           (bars & BAR_NO_FAILOVER ? 1 : 0);
}

static NodeId best_replica(const Survey *survey, NodeId primary)
{
    NodeId best = NODE_NONE;
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey_is_on_main_side(survey, replica) &&
            (best == NODE_NONE || fitness_of(survey, replica) > fitness_of(survey, best)))
            best = replica;
    }
    return best;
}

static bool can_get_votes(const Survey *survey, NodeId replica)
{
    uint32_t votes = 0;
    for (EACH_NODE(voter, &survey->voters))
        votes += matrix_has(&survey->links, replica, voter) &&
                 matrix_has(&survey->links, voter, replica);
    return votes >= survey->quorum;
}

static bool has_running_replica(const Survey *survey, NodeId primary)
{
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey->nodes[replica].runs) return true;
    }
    return false;
}

/* A primary that is known to run is never replaced without a vote, and no copy that runs is abandoned. */
static void replace_primary(Proposal *proposal, NodeId primary)
{
    const Survey *survey = proposal->survey;
    Planner *planner = &proposal->planner;
    NodeId replica = proposal->promoted = best_replica(survey, primary);
    if (replica != NODE_NONE && can_get_votes(survey, replica)) {
        remedy_begin(planner, HARM_FORCE, "force a failover to %s", NAME(survey, replica));
        remedy_call(planner, replica, "CLUSTER FAILOVER FORCE");
    } else if (survey->nodes[primary].runs ||
               (replica == NODE_NONE && has_running_replica(survey, primary))) {
        proposal->is_incomplete = true;
    } else if (replica != NODE_NONE) {
        remedy_begin(planner, HARM_TAKEOVER, "promote %s without a vote", NAME(survey, replica));
        remedy_call(planner, replica, "CLUSTER FAILOVER TAKEOVER");
    } else {
        uint32_t before = planner->out->count;
        remedies_abandon(planner, primary);
        proposal->is_incomplete |= planner->out->count == before;
    }
}

/* Also at its replicas, which have another primary by then. */
static void forget(Proposal *proposal, NodeId node)
{
    const Survey *survey = proposal->survey;
    remedy_begin(&proposal->planner, HARM_SETTING, "forget %s", NAME(survey, node));
    for (EACH_NODE(other, &survey->members)) {
        bool still_follows = survey->nodes[other].primary == node && survey->nodes[node].owned == 0;
        if (survey->nodes[other].runs && survey_belief(survey, other, node)->known &&
            !still_follows)
            remedy_call(&proposal->planner, other, "CLUSTER FORGET %.40s",
                        id_of(&proposal->planner, node));
    }
}

static bool has_lost_owner(const Survey *survey)
{
    for (EACH_NODE(primary, &survey->voters)) {
        if (survey->nodes[primary].is_lost) return true;
    }
    return false;
}

/* During an outage, nodes that may return are not forgotten: they can hold the only copy of the data. */
static void treat_silent_nodes(Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    bool replaces = proposal->approach == APPROACH_REPLACE, is_outage = has_lost_owner(survey);
    if (!replaces) bring_back(proposal);
    for (EACH_NODE(primary, &survey->voters)) {
        if (survey->nodes[primary].is_lost &&
            (replaces || proposal->lists->nodes[primary].is_replaced))
            replace_primary(proposal, primary);
    }
    for (EACH_NODE(node, &survey->members)) {
        if (proposal->lists->nodes[node].is_replaced ||
            (can_return(proposal, node) && replaces && !is_outage))
            forget(proposal, node);
    }
}

/* --- the other causes --- */

static void restore_network(Proposal *proposal)
{
    const TraceState *state = proposal->planner.state;
    if (proposal->approach == APPROACH_REPLACE && has_lost_owner(proposal->survey)) return;
    remedy_begin(&proposal->planner, HARM_NONE, "repair the network");
    for (uint32_t i = 0; i < state->rules.count; i++)
        remedy_add(
            &proposal->planner,
            (Action){.kind = ACTION_HEAL, .host = HOST_NONE, .number = state->rules.items[i].rule});
}

/* A slot without an owner is given to the next node that claims it. */
static void correct_owners(Proposal *proposal, NodeId node)
{
    const Survey *survey = proposal->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    lists_find_wrong_owners(survey, node, slots);
    remedy_begin(&proposal->planner, HARM_SETTING, "correct the slot table of %s",
                 NAME(survey, node));
    if (bitset_count(slots, SLOT_WORDS) > SETSLOTS_MOST || !survey->nodes[node].is_primary) {
        remedies_add_ranges(&proposal->planner, node, "DELSLOTSRANGE", slots);
        return;
    }
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1))
        remedy_call(&proposal->planner, node, "CLUSTER SETSLOT %u NODE %.40s", slot,
                    id_of(&proposal->planner, survey->newest[slot]));
}

/* The first working primary without a replica; NODE_NONE. */
static NodeId find_orphan(const Survey *survey)
{
    for (EACH_NODE(primary, &survey->voters)) {
        if (!survey->nodes[primary].is_lost && !has_running_replica(survey, primary))
            return primary;
    }
    return NODE_NONE;
}

static void attach(Proposal *proposal, NodeId node, NodeId primary, uint32_t wait_ms)
{
    if (primary == NODE_NONE || primary == node) return;
    remedy_begin(&proposal->planner, HARM_SETTING, "make %s a replica of %s",
                 NAME(proposal->survey, node), NAME(proposal->survey, primary));
    if (wait_ms > 0)
        remedy_add(&proposal->planner,
                   (Action){.kind = ACTION_WAIT, .host = HOST_NONE, .number = wait_ms});
    remedy_call(&proposal->planner, node, "CLUSTER REPLICATE %.40s",
                id_of(&proposal->planner, primary));
}

/* False if the remedy for a run applies. */
static bool treat_for_lists(Proposal *proposal, const Cause *cause)
{
    const Survey *survey = proposal->survey;
    if (cause->hosts.count == 0) return false;
    NodeId subject = cause->hosts.items[0], primary = survey->nodes[subject].primary;
    if (cause->kind == CAUSE_OPEN_SLOT && cause->hosts.count == 1) {
        remedy_begin(&proposal->planner, HARM_ABANDON_DATA, "close the open slots of %s",
                     NAME(survey, subject));
        remedy_call(&proposal->planner, subject, "CLUSTER SETSLOT %u STABLE", cause->slot);
        return true;
    }
    if (cause->kind == CAUSE_WRONG_OWNER) correct_owners(proposal, subject);
    if (cause->kind != CAUSE_REPLICA_DISCONNECTED) return cause->kind == CAUSE_WRONG_OWNER;
    /* A link that is down is repaired with the network, or for a reason that only its log has. */
    if (primary == NODE_NONE) attach(proposal, subject, find_orphan(survey), 0);
    else if (!survey->nodes[primary].is_primary)
        attach(proposal, subject, survey->nodes[primary].primary, 0);
    return true;
}

/* Whether a remedy for a run is one that the functions above do not replace. */
static bool is_adopted(const Proposal *proposal, const Remedy *remedy)
{
    CauseKind kind = proposal->planner.diagnosis->causes.items[remedy->cause].kind;
    if (kind == CAUSE_FORGOTTEN && proposal->survey->assigned == SLOT_COUNT) {
        NodeId node = proposal->planner.diagnosis->causes.items[remedy->cause].hosts.items[0];
        return remedy->harm == HARM_SETTING || proposal->survey->nodes[node].owned == 0;
    }
    return kind == CAUSE_UNCOVERED_SLOTS || kind == CAUSE_NOT_MET ||
           kind == CAUSE_STALE_ADDRESSES || kind == CAUSE_OLD_OWN_ADDRESS ||
           kind == CAUSE_IMPORT_BLOCKED || kind == CAUSE_OPEN_SLOT || kind == CAUSE_WRONG_ADDRESS ||
           kind == CAUSE_MIN_REPLICAS || kind == CAUSE_FORGOTTEN;
}

static void adopt(Proposal *proposal, const Remedies *offered, uint32_t cause)
{
    const Remedy *chosen = NULL;
    for (uint32_t i = 0; i < offered->count; i++) {
        const Remedy *remedy = &offered->items[i];
        if (remedy->cause != cause || !is_adopted(proposal, remedy)) continue;
        if (!chosen || (proposal->approach == APPROACH_DISCARD && remedy->harm > chosen->harm))
            chosen = remedy;
    }
    if (chosen && !remedies_have(&proposal->plan.remedies, chosen))
        remedies_push_copy(&proposal->plan.remedies, chosen);
}

/* One empty node that joins a complete cluster becomes the replica that a primary lacks. */
static void attach_newcomer(Proposal *proposal, const Cause *cause)
{
    const Survey *survey = proposal->survey;
    if (cause->kind != CAUSE_NOT_MET || cause->hosts.count != 1 || survey->assigned < SLOT_COUNT ||
        !survey->nodes[cause->hosts.items[0]].is_primary)
        return;
    NodeId primary = proposal->promoted != NODE_NONE ? proposal->promoted : find_orphan(survey);
    attach(proposal, cause->hosts.items[0], primary, GOSSIP_WAIT_MS);
}

static void write_plan(Proposal *proposal, const Remedies *offered)
{
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    Remedies *remedies = proposal->planner.out = &proposal->plan.remedies;
    restore_network(proposal);
    treat_silent_nodes(proposal);
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        if (!treat_for_lists(proposal, &diagnosis->causes.items[i])) adopt(proposal, offered, i);
        attach_newcomer(proposal, &diagnosis->causes.items[i]);
    }
    for (uint32_t i = remedies->count; i-- > 0;) {
        if (remedies->items[i].actions.count == 0) array_remove(remedies, i);
    }
}

/* --- the alternatives --- */

static bool is_new(const Plans *plans, const Plan *plan)
{
    for (uint32_t i = 0; i < plans->count; i++) {
        bool is_included = true;
        for (uint32_t k = 0; k < plan->remedies.count; k++)
            is_included &= remedies_have(&plans->items[i].remedies, &plan->remedies.items[k]);
        if (is_included) return false;
    }
    return plan->remedies.count > 0;
}

void lists_add_repairs(Diagnosis *diagnosis, const Survey *survey)
{
    const Facts *facts = survey->facts;
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    Planner planner = {
        .diagnosis = diagnosis, .facts = facts, .state = &facts->state, .hosts = hosts};
    Remedies offered = {0};
    Plans plans = {0};
    if (!diagnosis_wants_repair(diagnosis) || facts->lists->twin->missing_nodes > 0) return;
    for (EACH_NODE(node, &survey->members)) array_push(NULL, &planner.members, node);
    for (EACH_NODE(node, &survey->outsiders)) {
        if (!diagnosis_has(diagnosis, CAUSE_SEPARATE_CLUSTERS))
            array_push(NULL, &planner.members, node);
    }
    for (uint32_t i = 0; i < planner.members.count; i++)
        bitset_add(hosts, planner.members.items[i]);
    remedies_list(&offered, diagnosis, facts, hosts);
    for (Approach approach = 0; approach < APPROACH_COUNT; approach++) {
        Proposal proposal = {.survey = survey,
                             .lists = facts->lists,
                             .approach = approach,
                             .planner = planner,
                             .promoted = NODE_NONE};
        write_plan(&proposal, &offered);
        if (proposal.is_incomplete || !is_new(&plans, &proposal.plan)) {
            remedies_deinit(&proposal.plan.remedies);
            continue;
        }
        array_push(NULL, &diagnosis->repairs, proposal_describe(&proposal));
        array_push(NULL, &plans, proposal.plan);
    }
    for (uint32_t i = 0; i < plans.count; i++) remedies_deinit(&plans.items[i].remedies);
    array_deinit(NULL, &plans);
    array_deinit(NULL, &planner.members);
    remedies_deinit(&offered);
}
