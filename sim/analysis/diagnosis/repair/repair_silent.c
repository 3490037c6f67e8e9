/* repair_silent.c -- what a plan for a real cluster does about the nodes that do not answer (repair_proposal.h). */
#include "sim/analysis/diagnosis/repair/repair_proposal.h"
#include "sim/analysis/diagnosis/repair/shard_copies.h"
#include "sim/analysis/diagnosis/repair/successor.h"

static bool can_return(const Proposal *proposal, NodeId node)
{
    return !proposal->survey->nodes[node].runs && !proposal->lists->nodes[node].is_replaced;
}

static void bring_back(Proposal *proposal, const Nodes *nodes)
{
    remedy_begin(&proposal->planner, HARM_NONE, "bring back %s", LIST(proposal->survey, nodes));
    for (EACH_NODE(node, nodes))
        remedy_add(&proposal->planner, (Action){.kind = ACTION_START, .host = node});
}

/* Lists the nodes to bring back for a lost primary, and returns whether the primary is among them. A replica comes
 * first if it may still have its data in memory, because it would copy a primary that restarts with less. */
static bool list_returning(const Proposal *proposal, NodeId primary, Nodes *nodes)
{
    const Survey *survey = proposal->survey;
    uint32_t before = nodes->count;
    for (EACH_REPLICA(replica, survey, primary)) {
        bool has_more =
            shard_copy_may_be_frozen(survey, replica) && !shard_copy_may_be_frozen(survey, primary);
        if (can_return(proposal, replica) && (has_more || !can_return(proposal, primary)))
            array_push(NULL, nodes, replica);
    }
    if (nodes->count > before) return false;
    if (can_return(proposal, primary)) array_push(NULL, nodes, primary);
    return nodes->count > before;
}

/* --- the choice of a replica --- */

static uint32_t fitness_of(const Survey *survey, NodeId replica)
{
    uint8_t bars = survey->nodes[replica].bars;
    return 8u - (bars & BAR_NEVER_SYNCED ? 4 : 0) - (bars & BAR_STALE ? 2 : 0) -
           (bars & BAR_NO_FAILOVER ? 1 : 0);
}

static bool has_better_copy(const Survey *survey, NodeId replica, NodeId other)
{
    bool is_tie, is_newer = shard_copy_is_newer(survey, replica, other, &is_tie);
    return is_tie ? fitness_of(survey, replica) > fitness_of(survey, other) : is_newer;
}

static NodeId best_replica(const Survey *survey, NodeId primary)
{
    NodeId best = NODE_NONE;
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey_is_on_main_side(survey, replica) &&
            (best == NODE_NONE || has_better_copy(survey, replica, best)))
            best = replica;
    }
    return best;
}

/* --- replacing a primary --- */

/* A node votes only for the replica of a primary that it knows (protocol.md §6.6). */
static bool can_get_votes(const Survey *survey, NodeId replica)
{
    uint32_t votes = 0;
    for (EACH_NODE(voter, &survey->voters))
        votes += matrix_has(&survey->links, replica, voter) &&
                 matrix_has(&survey->links, voter, replica) &&
                 survey_belief(survey, voter, replica)->primary == survey->nodes[replica].primary;
    return votes >= survey->quorum;
}

bool survey_has_running_replica(const Survey *survey, NodeId primary)
{
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey->nodes[replica].runs) return true;
    }
    return false;
}

/* Returns whether a TAKEOVER may be proposed. If the input is incomplete, a replica that reaches no other node may be
 * cut off from a working cluster, or have an old table. */
static bool may_take_over(const Proposal *proposal, NodeId replica)
{
    const Matrix *links = &proposal->survey->links;
    return proposal->sees_all || bitset_count(matrix_row(links, replica), links->words) > 0;
}

/* Adds the promotion of the best replica, and returns whether one is possible. A primary that is known to run is never
 * replaced without a vote. */
static bool promote(Proposal *proposal, NodeId primary)
{
    const Survey *survey = proposal->survey;
    Planner *planner = &proposal->planner;
    NodeId replica = best_replica(survey, primary);
    if (replica == NODE_NONE) return false;
    if (proposal->approach == APPROACH_PROMOTE && shard_copy_is_empty(survey, replica) &&
        can_return(proposal, primary))
        return false;
    if (can_get_votes(survey, replica)) {
        remedy_begin(planner, HARM_FORCE, "force a failover to %s", NAME(survey, replica));
        remedy_call(planner, replica, "CLUSTER FAILOVER FORCE");
    } else if (!survey->nodes[primary].runs && may_take_over(proposal, replica)) {
        remedy_begin(planner, HARM_TAKEOVER, "promote %s without a vote", NAME(survey, replica));
        remedy_call(planner, replica, "CLUSTER FAILOVER TAKEOVER");
    } else {
        return false;
    }
    proposal->promoted = replica;
    return true;
}

/* If the only node list shows the primary without an address, as after a start with an old nodes.conf, nobody has tried
 * to reach it and it may well be running. Then adds a remedy that meets it, and returns true. */
static bool offer_meeting(Proposal *proposal, NodeId primary)
{
    Planner *planner = &proposal->planner;
    const Lists *lists = proposal->lists;
    if (lists->items.count > 1 ||
        lists->items.items[0].entries[primary].contact != CONTACT_NO_ADDRESS)
        return false;
    bool is_begun = planner->out->count > 0 &&
                    planner->out->items[planner->out->count - 1].actions.count > 0 &&
                    last_action(planner)->kind == ACTION_FIND_ADDRESS;
    if (!is_begun) remedy_begin(planner, HARM_SETTING, "meet the primaries that have no address");
    remedy_add(
        planner,
        (Action){.kind = ACTION_FIND_ADDRESS, .host = primary, .other = proposal->survey->witness});
    proposal->is_partial = true;
    return true;
}

/* Gives a failed primary's slots to another node, without their keys, unless it or one of its replicas is running. */
static void abandon(Proposal *proposal, NodeId primary)
{
    uint32_t before = proposal->planner.out->count;
    if (proposal->sees_all && !proposal->survey->nodes[primary].runs &&
        !survey_has_running_replica(proposal->survey, primary))
        remedies_abandon(&proposal->planner, primary);
    proposal->is_incomplete |= proposal->planner.out->count == before;
}

/* --- forgetting --- */

/* Returns whether an open slot migrates from or to the node. FORGET would then strand moved keys (§4.6), and a
 * failover can make the importing node refuse all requests (§9.8). */
static bool is_in_migration(const Survey *survey, NodeId node)
{
    for (EACH_NODE(other, &survey->members)) {
        for (EACH_ITEM(OpenSlotState, mark, &survey_state(survey, other)->open_slots)) {
            if (mark->peer == node) return true;
        }
    }
    return false;
}

/* Makes all running nodes forget the node, unless it may have the only copy of some data. A replica would refuse to
 * forget its own primary. */
static void forget(Proposal *proposal, NodeId node)
{
    const Survey *survey = proposal->survey;
    NodeId source = shard_copy_source(survey, node);
    if (!proposal->sees_all || is_in_migration(survey, node) ||
        survey_has_running_replica(survey, node))
        return;
    if (can_return(proposal, node) && source != NODE_NONE &&
        shard_copy_is_unique(shard_copy_compare(survey, source, node)))
        return;
    remedy_begin(&proposal->planner, HARM_SETTING, "forget %s", NAME(survey, node));
    for (EACH_NODE(other, &survey->members)) {
        if (survey->nodes[other].runs && survey_belief(survey, other, node)->known)
            remedy_call(&proposal->planner, other, "CLUSTER FORGET %.40s",
                        id_of(&proposal->planner, node));
    }
}

/* --- the interface --- */

void proposal_rescue_replica(Proposal *proposal, NodeId primary)
{
    NodeId replica = best_replica(proposal->survey, primary);
    /* What broke the replication link might also keep the old primary from becoming a replica. */
    proposal->is_partial = true;
    if (replica == NODE_NONE || is_in_migration(proposal->survey, primary)) return;
    if (shard_copy_is_isolated(proposal->survey, replica)) promote(proposal, primary);
}

bool survey_has_lost_owner(const Survey *survey)
{
    for (EACH_NODE(primary, &survey->voters)) {
        if (survey->nodes[primary].is_lost) return true;
    }
    return false;
}

void proposal_replace_lost_owners(Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    Approach approach = proposal->approach;
    Nodes returning = {0};
    for (EACH_NODE(primary, &survey->voters)) {
        bool restores = approach == APPROACH_RESTORE,
             is_gone = proposal->lists->nodes[primary].is_replaced;
        uint32_t before = returning.count;
        if (!survey->nodes[primary].is_lost || (restores && survey->nodes[primary].runs)) continue;
        if ((!restores || is_gone) &&
            (promote(proposal, primary) ||
             (proposal->sees_all && remedies_complete_failover(&proposal->planner, primary))))
            continue;
        if (restores && !list_returning(proposal, primary, &returning))
            proposal->is_partial |= returning.count > before;
        if (approach == APPROACH_PROMOTE && can_return(proposal, primary))
            array_push(NULL, &returning, primary);
        if (returning.count == before && !offer_meeting(proposal, primary))
            abandon(proposal, primary);
    }
    bring_back(proposal, &returning);
    array_deinit(NULL, &returning);
}

void proposal_treat_silent_nodes(Proposal *proposal)
{
    Nodes silent = {0};
    for (EACH_NODE(node, &proposal->survey->members)) {
        if (!can_return(proposal, node) || proposal->survey->nodes[node].owned > 0) continue;
        if (proposal->approach == APPROACH_RESTORE) array_push(NULL, &silent, node);
        if (proposal->approach == APPROACH_REPLACE) forget(proposal, node);
    }
    bring_back(proposal, &silent);
    array_deinit(NULL, &silent);
}

static bool is_former_target(const Survey *survey, NodeId former)
{
    for (EACH_NODE(node, &survey->members)) {
        for (EACH_ITEM(OpenSlotState, mark, &survey_state(survey, node)->open_slots)) {
            NodeId target = mark->importing ? node : mark->peer;
            if (target == former)
                target = successor_find(survey->input, former, (uint64_t[SLOT_WORDS]){0}, node);
            if (target != HOST_NONE && successor_may_be_deposed(survey, target, former))
                return true;
        }
    }
    return false;
}

void proposal_restore_former_targets(Proposal *proposal)
{
    Nodes targets = {0};
    for (EACH_NODE(node, &proposal->survey->members)) {
        if (can_return(proposal, node) && is_former_target(proposal->survey, node))
            array_push(NULL, &targets, node);
    }
    bring_back(proposal, &targets);
    array_deinit(NULL, &targets);
}

void proposal_forget_replaced(Proposal *proposal)
{
    for (EACH_NODE(node, &proposal->survey->members)) {
        if (proposal->lists->nodes[node].is_replaced) forget(proposal, node);
    }
}
