/* exits.c -- finds the role that a process had when it exited, or at another past moment; see exits.h. */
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

void model_primaries_at(const Model *model, uint64_t seq, NodeId primaries[HOSTS_MAX])
{
    const Marks *marks = &model->cache->history.marks[MARK_FOLLOWS];
    for (uint32_t host = 0; host < HOSTS_MAX; host++) primaries[host] = NODE_NONE;
    for (uint32_t i = 0, end = array_until(marks, seq); i < end; i++)
        primaries[marks->items[i].host] = marks->items[i].other;
}
