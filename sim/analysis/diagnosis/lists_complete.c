/* lists_complete.c -- whether the input shows the whole cluster (lists.h). */
#include "sim/analysis/diagnosis/lists.h"

static bool has_failed_connection(const Lists *lists, NodeId node)
{
    const Twin *twin = lists->twin;
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        if (view->is_silent && twin_node_is_at(&twin->nodes.items[node], view->address))
            return true;
    }
    return false;
}

/* If one node has a new address, the silent ones may run at new addresses too. */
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

bool lists_are_complete(const Survey *survey)
{
    const Lists *lists = survey->facts->lists;
    uint32_t answering = 0;
    if (survey->members.count < 2 || lists->twin->missing_nodes > 0) return false;
    for (EACH_LIST(list, lists)) {
        if (!list_has_links(list) || list->is_anonymous) return false;
    }
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists_runs(lists, node) && !lists->nodes[node].own) return false;
    }
    for (EACH_NODE(node, &survey->voters)) answering += lists_runs(lists, node);
    return survey->assigned == 0 || answering >= survey->quorum || are_silent_nodes_down(lists);
}
