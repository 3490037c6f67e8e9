/* repair_overwrites.c -- see repair_overwrites.h. */
#include "sim/analysis/diagnosis/repair/repair_overwrites.h"

#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/analysis/diagnosis/repair/repair_stakes.h"

#include <string.h>

typedef struct Walk {
    const Survey *survey;
    Overwrites out;
    uint64_t started[BITSET_WORDS(NODES_MAX)];
    NodeId *promoted; /* by NodeId: the replica that an earlier step has promoted, or NODE_NONE */
} Walk;

static bool answers(const Walk *walk, NodeId node)
{
    return walk->survey->nodes[node].runs || bitset_has(walk->started, node);
}

static void add(Walk *walk, const Action *action, NodeId kept, NodeId erased)
{
    for (uint32_t i = 0; i < walk->out.count; i++) {
        CopyComparison earlier = walk->out.items[i].copies;
        if (earlier.kept == kept && earlier.erased == erased) return;
    }
    array_push(NULL, &walk->out,
               ((Overwrite){action, shard_copy_compare(walk->survey, kept, erased)}));
}

NodeId overwrites_operand(const Survey *survey, const Action *action)
{
    const char *id = strrchr(action->line, ' ') + 1;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most NODES_MAX */
    for (NodeId node = 0; node < survey->node_count; node++) {
        if (strncmp(survey->input->state.nodes.items[node].id, id, NODE_ID_SIZE) == 0) return node;
    }
    return NODE_NONE;
}

static bool may_reconnect(const Plan *plan, const Survey *survey)
{
    for (EACH_REMEDY(remedy, plan)) {
        const Action *first = &remedy->actions.items[0];
        if (action_proof(first, survey) != PROOF_NONE) continue;
        if (first->kind == ACTION_HEAL || first->kind == ACTION_SET_MASTERAUTH ||
            first->kind == ACTION_FREE_DISK || action_sends(first, "CLUSTER MEET") ||
            action_sends(first, "CONFIG SET cluster-announce-ip"))
            return true;
    }
    return false;
}

static void add_reconnection(Walk *walk, NodeId node)
{
    const Survey *survey = walk->survey;
    NodeId source = survey->nodes[node].runs ? shard_copy_source(survey, node) : NODE_NONE;
    if (source == NODE_NONE || !survey->nodes[source].runs) return;
    if (survey->nodes[node].primary != source || !matrix_has(&survey->links, node, source) ||
        survey_sync_problem(survey, node, source) != SYNC_WORKS)
        add(walk, NULL, source, node);
}

/* Adds the data that is overwritten when a node comes back: its own by its primary's, or its replicas' by its own. */
static void add_return(Walk *walk, const Action *action, NodeId node)
{
    const Survey *survey = walk->survey;
    NodeId source = shard_copy_source(survey, node);
    bitset_add(walk->started, node);
    if (walk->promoted[node] != NODE_NONE) return;
    if (source != NODE_NONE && walk->promoted[source] != NODE_NONE) source = walk->promoted[source];
    if (source != NODE_NONE &&
        (answers(walk, source) ||
         shard_copy_compare(survey, source, node).verdict == COPY_OF_STRANGER))
        add(walk, action, source, node);
    for (EACH_REPLICA(replica, survey, node)) {
        if (action->kind == ACTION_START && answers(walk, replica))
            add(walk, action, node, replica);
    }
}

/* Adds the data that a promotion overwrites: the other nodes of the shard copy the replica (protocol.md §6.10). */
static void add_promotion(Walk *walk, const Action *action, NodeId replica)
{
    NodeId primary = walk->survey->nodes[replica].primary;
    if (primary == NODE_NONE) return;
    walk->promoted[primary] = replica;
    add(walk, action, replica, primary);
    for (EACH_REPLICA(other, walk->survey, primary)) {
        if (other != replica && answers(walk, other)) add(walk, action, replica, other);
    }
}

/* Adds the data that one action overwrites. REPLICATE and RESET erase only replicas; a primary with keys refuses. */
static void add_action(Walk *walk, const Action *action)
{
    const Survey *survey = walk->survey;
    NodeId node =
        action->host == HOST_NONE ? NODE_NONE : input_host(survey->input, action->host)->node;
    if (node == NODE_NONE) return;
    NodeId kept = NODE_NONE;
    if (action_brings_back(action)) add_return(walk, action, node);
    if (action_sends(action, "CLUSTER FAILOVER")) add_promotion(walk, action, node);
    if (action_sends(action, "CLUSTER REPLICATE")) kept = overwrites_operand(survey, action);
    if (action_sends(action, "CLUSTER RESET")) kept = survey->nodes[node].primary;
    if (kept != NODE_NONE && !survey->nodes[node].is_primary && answers(walk, kept))
        add(walk, action, kept, node);
}

/* For a remedy that closes open slots, lists as endangered each disconnected replica in the shards involved that has
 * the only copy of some data. Once the slot is closed, promoting that replica might no longer bring its keys back. */
static void add_closing(Walk *walk, const Remedy *remedy)
{
    const Survey *survey = walk->survey;
    uint64_t involved[BITSET_WORDS_HOSTS] = {0};
    for (EACH_ACTION(action, remedy)) {
        NodeId owner = survey->newest[action->number];
        bitset_add(involved, action->host);
        if (owner != NODE_NONE) bitset_add(involved, survey->nodes[owner].host);
    }
    for (EACH_NODE(replica, &survey->members)) {
        NodeId primary = survey->nodes[replica].primary;
        if (primary != NODE_NONE && bitset_has(involved, survey->nodes[primary].host) &&
            shard_copy_is_isolated(survey, replica))
            add(walk, remedy->actions.items, primary, replica);
    }
}

void overwrites_append_loss(const Survey *survey, const Overwrite *overwrite, Text *out)
{
    const Action *action = overwrite->action;
    CopyComparison copies = overwrite->copies;
    if (action && action->slot_step != SLOT_STEP_NONE)
        text_append(
            out,
            "Keys of the open slots that only the replica %s has stay behind, so promote it "
            "or back up its data first.",
            NAME(survey, copies.erased));
    else if (action && action_sends(action, "CLUSTER FAILOVER") &&
             copies.verdict <= COPY_UNCOMPARED)
        text_append(out, "The writes of %s that %s has not received are lost.",
                    NAME(survey, copies.erased), NAME(survey, copies.kept));
    else shard_copy_append_loss(survey, copies, out);
}

static bool brings_back(const Plan *plan, HostId host)
{
    for (EACH_REMEDY(remedy, plan)) {
        for (EACH_ACTION(action, remedy)) {
            if (action->host == host && action_brings_back(action)) return true;
        }
    }
    return false;
}

/* Returns whether the input shows a failed query to a node that is in no node list, such as a forgotten primary. */
static bool has_unlisted_node(const Lists *lists)
{
    for (EACH_PROBLEM(problem, lists->twin)) {
        if (problem->is_probe && list_problems_node(lists, problem) == NODE_NONE) return true;
    }
    return false;
}

/* Warns of keys that assigning slots can lose: in dead shards without slots, or on disconnected replicas. */
void overwrites_append_unsearched(const Plan *plan, const Survey *survey, Text *out)
{
    Nodes nodes = {0};
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        const Member *top = member->primary == NODE_NONE ? member : &survey->nodes[member->primary];
        bool is_detached = !member->runs || !top->runs || (top == member && !member->is_primary);
        if (((is_detached && top->owned == 0) || shard_copy_is_isolated(survey, node)) &&
            !brings_back(plan, member->host))
            array_push(NULL, &nodes, node);
    }
    if (nodes.count > 0)
        text_append(out, "Clients lose any keys that only %s %s in the assigned slots.",
                    LIST(survey, &nodes), VERB(&nodes, "has", "have"));
    else if (survey->input->lists && has_unlisted_node(survey->input->lists))
        text_append(out, "A node that is in no list does not answer, and clients lose any keys "
                         "that it has in the assigned slots.");
    array_deinit(NULL, &nodes);
}

Overwrites overwrites_of_plan(const Plan *plan, const Survey *survey)
{
    size_t size = (survey->node_count + 1) * sizeof(NodeId);
    Walk walk = {.survey = survey, .promoted = mem_alloc(NULL, size)};
    for (uint32_t node = 0; node < survey->node_count; node++) walk.promoted[node] = NODE_NONE;
    if (may_reconnect(plan, survey)) {
        for (EACH_NODE(node, &survey->members)) add_reconnection(&walk, node);
    }
    for (EACH_REMEDY(remedy, plan)) {
        if (remedy->actions.items[0].slot_step != SLOT_STEP_NONE) add_closing(&walk, remedy);
        for (uint32_t k = 0; k < remedy->actions.count; k++)
            add_action(&walk, &remedy->actions.items[k]);
    }
    mem_free(NULL, walk.promoted, size);
    return walk.out;
}
