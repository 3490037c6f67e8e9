/* missing.c -- see missing.h. */
#include "sim/twin/missing.h"

#include "sim/twin/view.h"

#include <inttypes.h>

/* Returns the longest CLUSTER NODES of `node` (of any node for TWIN_NO_NODE), or NULL. A filtered list counts only if
 * the input has no complete one. */
static const TwinView *find_longest_list(const Twin *twin, uint32_t node)
{
    const TwinView *longest = NULL;
    bool has_whole = twin_has_whole_list(twin);
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        if (view->list != LIST_NODES || (node != TWIN_NO_NODE && view->node != node)) continue;
        if (view->is_partial && has_whole) continue;
        if (!longest || view->rows.count > longest->rows.count) longest = view;
    }
    return longest;
}

/* Returns the CLUSTER NODES with which to compare the view's cluster_known_nodes, or NULL if the input has none. */
static const TwinView *find_list(const Twin *twin, const TwinView *view)
{
    if (view->list == LIST_NODES && view->node == TWIN_NO_NODE && !view->is_partial) return view;
    const TwinView *own = find_longest_list(twin, view->node);
    return own ? own : find_longest_list(twin, TWIN_NO_NODE);
}

static bool refuse(const Twin *twin, const TwinView *list, int64_t known, Error *err)
{
    int64_t missing = known - list->rows.count;
    return error_set(err,
                     "%s, line %" PRIu32 ": %" PRId64
                     " %s missing from this CLUSTER NODES, because "
                     "CLUSTER INFO has cluster_known_nodes:%" PRId64 "; copy the whole output, or "
                     "run both commands again on one node",
                     text_chars(&twin->files.items[list->file]), list->line, missing,
                     missing == 1 ? "line is" : "lines are", known);
}

bool missing_check(Twin *twin, Error *err)
{
    int64_t most = 0;
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        int64_t known = twin_view_number(view, "cluster_known_nodes");
        if (known < 0) continue;
        const TwinView *list = find_list(twin, view);
        /* Replies that Slotscope fetched itself lack no lines; a handshake can change the node count between them. */
        bool is_collected = twin->is_collected && view->file == 0;
        if (list && !is_collected && known > list->rows.count)
            return refuse(twin, list, known, err);
        if (!list && known > most) most = known;
    }
    if (most <= twin->nodes.count) return true;
    twin->missing_nodes = (uint64_t)most - twin->nodes.count;
    twin_note(twin, TWIN_ASSUMED,
              "there are only the %" PRIu32 " listed nodes, although CLUSTER INFO counts %" PRId64
              "; lines are missing or this format omits nodes, so add CLUSTER NODES",
              twin->nodes.count, most);
    return true;
}
