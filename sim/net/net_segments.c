/* net_segments.c -- the table of messages in flight (segments), which shrinks again after a burst of millions.
 *
 * Events and lists refer to a segment by its index, so no segment can move. Instead the lowest indexes are handed out
 * first, until the upper part of the table is free. */
#include "sim/net/net_internal.h"

#define SEGMENTS_KEPT 65536 /* the table of segments never shrinks below this many entries */
#define TAKES_A_LOOK  65536 /* allocations between two attempts to shrink the table of segments */

/* Releases the free entries at the end of the table, and sorts the free list by index. */
static void shrink(Net *net)
{
    uint32_t end = 0, uses = 0;
    for (uint32_t i = 0; i < net->segments.count; i++) {
        const Segment *segment = &net->segments.items[i];
        if (segment->is_free) continue;
        uses += segment->on_wire ? 2 : 1;
        end = i + 1;
    }
    if (uses != net->segment_uses) return; /* a cancelled event still refers to a freed entry */
    if (end < SEGMENTS_KEPT) end = SEGMENTS_KEPT;
    if (end <= net->segments.count / 4) {
        net->segments.items =
            mem_resize(net->mem, net->segments.items, net->segments.capacity * sizeof(Segment),
                       end * sizeof(Segment));
        net->segments.count = net->segments.capacity = end;
    }
    net->free_segment = SEGMENT_NONE;
    for (uint32_t i = net->segments.count; i-- > 0;) {
        if (!net->segments.items[i].is_free) continue;
        net->segments.items[i].next = net->free_segment;
        net->free_segment = i;
    }
}

static bool may_shrink(Net *net)
{
    if (net->segments.count < 4 * SEGMENTS_KEPT || net->segment_uses > SEGMENTS_KEPT) return false;
    return ++net->segment_takes % TAKES_A_LOOK == 0;
}

uint32_t net_take_segment(Net *net)
{
    if (may_shrink(net)) shrink(net);
    net->segment_uses++;
    uint32_t index = net->free_segment;
    if (index != SEGMENT_NONE) {
        net->free_segment = net->segments.items[index].next;
        return index;
    }
    array_push(net->mem, &net->segments, (Segment){0});
    return net->segments.count - 1;
}

void net_free_segment(Net *net, uint32_t index)
{
    Segment *segment = &net->segments.items[index];
    net->segment_uses--;
    segment->on_wire = false;
    segment->is_free = true;
    segment->version++;
    segment->next = net->free_segment;
    net->free_segment = index;
}

bool net_next_in_flight(const Net *net, uint32_t *cursor, NetHappening *arrival)
{
    while (*cursor < net->segments.count) {
        const Segment *segment = &net->segments.items[(*cursor)++];
        if (segment->is_free || segment->is_fin || !net_is_open(net, segment->link ^ 1)) continue;
        *arrival = (NetHappening){.kind = NET_ARRIVED,
                                  .host = net_peer(net, segment->link),
                                  .link = segment->link ^ 1,
                                  .payload = segment->payload};
        return true;
    }
    return false;
}
