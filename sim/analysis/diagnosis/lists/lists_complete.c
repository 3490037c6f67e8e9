/* lists_complete.c -- This file decides whether the pasted node lists show the whole cluster (lists.h). */
#include "sim/analysis/diagnosis/lists/list_problems.h"

static bool has_failed_connection(const Lists *lists, NodeId node)
{
    for (EACH_PROBLEM(problem, lists->twin)) {
        if (problem->kind == PROBLEM_NO_CONNECTION &&
            twin_node_is_at(&lists->twin->nodes.items[node], problem->address.chars))
            return true;
    }
    return false;
}

/* Returns whether some node replied with an error or with INFO, and so runs, although the input lacks its node list. */
static bool has_reply_without_list(const Lists *lists)
{
    const Twin *twin = lists->twin;
    for (EACH_PROBLEM(problem, twin)) {
        if (problem->kind == PROBLEM_NO_CONNECTION || problem->kind == PROBLEM_FLAGGED ||
            !problem->address.chars[0])
            continue;
        NodeId node = list_problems_node(lists, problem);
        if (node != NODE_NONE && !lists->nodes[node].own && !lists->nodes[node].is_replaced)
            return true;
    }
    for (EACH_VIEW(view, twin)) {
        if (view->node != TWIN_NO_NODE && view->fields.size > 0 && !lists->nodes[view->node].own &&
            !lists->nodes[view->node].is_replaced)
            return true;
    }
    return false;
}

/* Returns whether the input shows a failed connection to each node that no list reaches. That proves nothing if any
 * node has a new address, since the unreached nodes may then have moved too. */
static bool are_silent_nodes_down(const Lists *lists)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        const ListedNode *listed = &lists->nodes[node];
        if (listed->is_at_prompt) return false;
        if (!listed->source && !listed->is_replaced && !has_failed_connection(lists, node))
            return false;
    }
    return true;
}

/* A node that reaches no peer sees the same if it is cut off, or if all nodes have new addresses. Even `fail` proves
 * nothing then: a restarted Valkey 9.1 sets that flag by itself. */
bool lists_doubt_silence(const Lists *lists)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        const ListedNode *listed = &lists->nodes[node];
        if (listed->has_moved) return true;
        if (lists->is_isolated && !listed->source && !listed->is_replaced &&
            !(listed->pod && lists_pod_is_down(lists, listed->pod)) &&
            !has_failed_connection(lists, node))
            return true;
    }
    return false;
}

bool lists_are_complete(const Survey *survey)
{
    const Lists *lists = survey->input->lists;
    uint32_t answering = 0;
    if (survey->members.count < 2 || lists->twin->missing_nodes > 0) return false;
    if (twin_has_problem(lists->twin, PROBLEM_UNREAD_NODE) || lists_doubt_silence(lists) ||
        has_reply_without_list(lists))
        return false;
    for (EACH_LIST(list, lists)) {
        if (!list_has_links(list) || list->is_anonymous) return false;
    }
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists_runs(lists, node) && !lists->nodes[node].own) return false;
    }
    for (EACH_NODE(node, &survey->voters)) answering += lists_runs(lists, node);
    return survey->assigned == 0 || answering >= survey->quorum || are_silent_nodes_down(lists);
}
