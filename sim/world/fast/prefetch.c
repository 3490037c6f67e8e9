/* prefetch.c -- some steps ahead of the turns (prefetch.h).
 *
 * To find the tables of a node one must read the node, and to find the node one must read its host.
 * So the host of the third event to come is fetched, the node and the message of the second, and
 * the tables for the next one: each step reads only what the step before has fetched. In a large cluster every
 * pointer on the way misses the cache, so there are six steps. */
#include "sim/world/fast/prefetch.h"

#include "sim/base/cache.h"
#include "sim/cluster/fast/large.h"
#include "sim/world/process_internal.h"

#include <stddef.h>

/* The host that `event` gives a turn; HOST_NONE if it gives none or that cannot be seen yet. An
 * arrival fills in *glimpse. */
static inline HostId host_of(const Sim *sim, const Event *event, NetGlimpse *glimpse)
{
    if (!event) return HOST_NONE;
    if (event->kind == EVENT_NET)
        return net_foresee(sim->net, event, glimpse) ? glimpse->host : HOST_NONE;
    bool is_turn =
        event->kind == EVENT_CRON || event->kind == EVENT_CRON_WAKE || event->kind == EVENT_WAKE;
    return is_turn ? (HostId)event->a : HOST_NONE;
}

typedef struct Turn {
    const Node *node; /* NULL: the event gives no turn, or its message will wait in the inbox */
    MsgId msg;        /* the one that arrives, or the first that waits; MSG_NONE */
    LinkId link;      /* of an input that waits; LINK_NONE */
} Turn;

static inline Turn turn_of(const Sim *sim, const Event *event)
{
    NetGlimpse glimpse = {0};
    Turn turn = {NULL, MSG_NONE, LINK_NONE};
    HostId number = host_of(sim, event, &glimpse);
    if (number == HOST_NONE || sim->hosts.items[number].busy_until > event->time) return turn;
    const Host *host = &sim->hosts.items[number];
    if (host->inbox_head < host->inbox.count) {
        const NetHappening *first = &host->inbox.items[host->inbox_head];
        if (event->kind == EVENT_NET) return turn;
        if (first->kind == NET_ARRIVED) glimpse.payload = first->payload;
        turn.link = first->link;
    }
    turn.node = host->node;
    turn.msg = process_bus_message(sim, glimpse.payload);
    return turn;
}

static void fetch_tables(const Event *event, Turn turn, const MsgPool *msgs)
{
    if (!turn.node) return;
    const Msg *msg = msg_glimpse(msgs, turn.msg);
    if (msg) node_prefetch_message(turn.node, msg);
    else if (event->kind == EVENT_CRON_WAKE) node_prefetch_tick(turn.node);
}

/* The event was not in sight before. Fetching all at once is still faster than one miss after the other. */
static void fetch_late(const Sim *sim, const Event *event)
{
    Turn turn = turn_of(sim, event);
    if (turn.node) node_prefetch(turn.node);
    fetch_tables(event, turn, sim->msgs);
}

static void fetch_early(const Sim *sim)
{
    NetGlimpse glimpse;
    HostId host = host_of(sim, queue_ahead(sim->queue, 2), &glimpse);
    if (host != HOST_NONE) cache_fetch(&sim->hosts.items[host], offsetof(Host, name));

    Turn turn = turn_of(sim, queue_ahead(sim->queue, 1));
    if (!turn.node) return;
    node_prefetch(turn.node);
    msg_prefetch_header(sim->msgs, turn.msg);
}

/* --- large clusters --- */

#define STEPS_LARGE 6

static void fetch_host(const Sim *sim, const Event *event)
{
    NetGlimpse glimpse;
    HostId host = event->kind == EVENT_NET ? net_prefetch_segment(sim->net, event)
                                           : host_of(sim, event, &glimpse);
    if (host != HOST_NONE) cache_fetch(&sim->hosts.items[host], offsetof(Host, name));
}

static void fetch_input(const Sim *sim, const Event *event)
{
    NetGlimpse glimpse;
    HostId number = host_of(sim, event, &glimpse);
    if (number == HOST_NONE) return;
    const Host *host = &sim->hosts.items[number];
    if (host->inbox_head == host->inbox.count) return;
    cache_fetch_line(
        &host->inbox.items[event->kind == EVENT_NET ? host->inbox.count : host->inbox_head]);
}

static void fetch_node(const Sim *sim, const Event *event)
{
    Turn turn = turn_of(sim, event);
    if (!turn.node) return;
    node_prefetch(turn.node);
    msg_prefetch_address(sim->msgs, turn.msg);
    if (turn.link == LINK_NONE) return;
    uint32_t size;
    const char *connections = net_connections(sim->net, &size);
    cache_fetch_line(connections + (size_t)(turn.link >> 1) * size);
}

static void fetch_header(const Sim *sim, const Event *event)
{
    if (event->kind == EVENT_NET) net_prefetch_traffic(sim->net, event);
    Turn turn = turn_of(sim, event);
    if (!turn.node) return;
    msg_prefetch_header(sim->msgs, turn.msg);
    node_prefetch_myself(turn.node);
}

static void fetch_sender(const Sim *sim, const Event *event)
{
    Turn turn = turn_of(sim, event);
    const Msg *msg = turn.node ? msg_glimpse(sim->msgs, turn.msg) : NULL;
    if (msg) node_prefetch_sender(turn.node, msg);
}

static void fetch_early_in_large(Sim *sim)
{
    if (!queue_ahead(sim->queue, STEPS_LARGE - 1)) return;
    fetch_host(sim, queue_ahead(sim->queue, 5));
    fetch_input(sim, queue_ahead(sim->queue, 4));
    fetch_node(sim, queue_ahead(sim->queue, 3));
    fetch_header(sim, queue_ahead(sim->queue, 2));
    fetch_sender(sim, queue_ahead(sim->queue, 1));
}

/* The kinds are not compared: queue_ahead may add bits to them. */
static bool is_prefetched(const Sim *sim, const Event *event)
{
    const Event *last = &sim->prefetched;
    return event->time == last->time && event->a == last->a && event->b == last->b;
}

void prefetch_next(Sim *sim, const Event *event)
{
    bool is_large = sim->hosts.count > LARGE_CLUSTER;
    if (!is_prefetched(sim, event)) fetch_late(sim, event);
    if (is_large) queue_look_ahead(sim->queue, STEPS_LARGE);
    const Event *next = queue_ahead(sim->queue, 0);
    if (!next) return;
    if (is_large) fetch_early_in_large(sim);
    else fetch_early(sim);
    if (!is_prefetched(sim, next)) fetch_tables(next, turn_of(sim, next), sim->msgs);
    sim->prefetched = *next;
}
