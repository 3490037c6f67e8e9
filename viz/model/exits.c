/* exits.c -- finds the role that a process had when it exited; see exits.h. */
#include "viz/model/exits.h"

#include "viz/model/internal.h"

bool model_exited_as_replica(const Model *model, HostId host)
{
    if (model->state.hosts.items[host].status != PROCESS_DEAD) return false;
    const Marks *marks = &model->cache->history.marks[MARK_LAST_ROLE];
    for (uint32_t i = array_until(marks, model->state.seq); i-- > 0;) {
        if (marks->items[i].host == host) return marks->items[i].other != NODE_NONE;
    }
    return false;
}
