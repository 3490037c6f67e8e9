/* blame.c -- which fault lies behind a suspicion.
 *
 * A node that hears nothing cannot know why, so the trace names no cause. Whoever watches can: the
 * other process was gone, or the path between the two was cut. */
#include "sim/base/bitset.h"
#include "sim/trace/record.h"
#include "viz/model/inside.h"

/* Did the process come back between these records, as the same node? */
static bool came_back(const History *history, const Mark *gone, MarkKind kind, SimTime before)
{
    const Marks *marks = &history->marks[kind];
    for (uint32_t i = array_until(marks, gone->seq); i < marks->count; i++) {
        const Mark *back = &marks->items[i];
        if (back->time > before) return false;
        if (back->host == gone->host && back->other == gone->other) return true;
    }
    return false;
}

/* The last time that the node's process was gone, if it was still gone when the silence began. */
static uint64_t find_exit(const History *history, NodeId node, uint64_t seq, SimTime since)
{
    static const MarkKind kinds[][2] = {{MARK_EXITED, MARK_STARTED}, {MARK_FROZEN, MARK_THAWED}};
    for (size_t k = 0; k < ARRAY_LENGTH(kinds); k++) {
        const Marks *marks = &history->marks[kinds[k][0]];
        for (uint32_t i = array_until(marks, seq); i-- > 0;) {
            const Mark *gone = &marks->items[i];
            if (gone->other != node) continue;
            if (!came_back(history, gone, kinds[k][1], since)) return gone->seq;
            break;
        }
    }
    return 0;
}

static bool stands_between(const NetRuleState *rule, HostId a, HostId b)
{
    bool there = bitset_has(rule->from, a) && bitset_has(rule->to, b);
    bool back = bitset_has(rule->from, b) && bitset_has(rule->to, a);
    return (rule->cut || rule->port == PORT_BUS || rule->loss_ppm > 0) && (there || back);
}

/* The first cut (or loss of packets) between the two that was there during the silence. */
static uint64_t find_cut(const History *history, HostId a, HostId b, uint64_t seq, SimTime since)
{
    for (uint32_t i = 0; i < history->rules.count; i++) {
        const RuleTrack *track = &history->rules.items[i];
        bool ended = track->end_seq != 0 && track->end < since;
        if (track->seq < seq && !ended && stands_between(&track->rule, a, b)) return track->seq;
    }
    return 0;
}

uint64_t model_fault_behind(const Model *model, const TraceRecord *suspicion)
{
    const History *history = &model->cache->history;
    NodeId node = suspicion->u.SUSPECTED.peer;
    SimSpan silence = suspicion->u.SUSPECTED.silence;
    SimTime since = suspicion->time > silence ? suspicion->time - silence : 0;
    if (node >= history->nodes.count) return 0;
    uint64_t seq = find_exit(history, node, suspicion->seq, since);
    HostId host = history->nodes.items[node].host;
    return seq ? seq : find_cut(history, suspicion->host, host, suspicion->seq, since);
}
