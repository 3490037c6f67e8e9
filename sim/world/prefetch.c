/* prefetch.c -- three steps ahead of the turns (prefetch.h).
 *
 * To find the tables of a node one must read the node, and to find the node one must read its host.
 * So the host of the third event to come is fetched, the node and the message of the second, and
 * the tables for the next one: each step reads only what the step before has fetched. */
#include "sim/world/prefetch.h"

#include "sim/world/process_inside.h"

#include <stddef.h>

static void fetch(const void *from, size_t size)
{
    for (size_t at = 0; at < size; at += 64) __builtin_prefetch((const char *)from + at, 1);
}

/* The host that `event` gives a turn; HOST_NONE if it gives none or that cannot be seen yet. An
 * arrival fills in *glimpse. */
static HostId host_of(const Sim *sim, const Event *event, NetGlimpse *glimpse)
{
    if (!event) return HOST_NONE;
    if (event->kind == EVENT_NET)
        return net_foresee(sim->net, event, glimpse) ? glimpse->host : HOST_NONE;
    bool is_turn =
        event->kind == EVENT_CRON || event->kind == EVENT_CRON_WAKE || event->kind == EVENT_WAKE;
    return is_turn ? (HostId)event->a : HOST_NONE;
}

/* The message that the turn will take: the one that arrives, or the first that waits. */
static const Msg *message_of(const Sim *sim, const Event *event, const NetGlimpse *glimpse)
{
    uint64_t payload = 0;
    if (event->kind == EVENT_NET) {
        payload = glimpse->payload;
    } else if (event->kind == EVENT_WAKE) {
        const Host *host = &sim->hosts.items[event->a];
        if (host->inbox_head == host->inbox.count) return NULL;
        const NetHappening *first = &host->inbox.items[host->inbox_head];
        if (first->kind == NET_ARRIVED) payload = first->payload;
    }
    return msg_glimpse(sim->msgs, process_bus_message(sim, payload));
}

static void fetch_tables(const Sim *sim, const Event *next)
{
    NetGlimpse glimpse;
    HostId host = host_of(sim, next, &glimpse);
    if (host == HOST_NONE || !sim->hosts.items[host].node) return;
    if (sim->hosts.items[host].busy_until > next->time)
        return; /* the message will wait in the inbox */
    const Msg *msg = message_of(sim, next, &glimpse);
    if (msg) node_prefetch_message(sim->hosts.items[host].node, msg);
    else if (next->kind == EVENT_CRON_WAKE) node_prefetch_tick(sim->hosts.items[host].node);
}

/* The event was not in sight before. Fetching all at once is still faster than one miss after the other. */
static void fetch_late(const Sim *sim, const Event *event)
{
    NetGlimpse glimpse;
    HostId host = host_of(sim, event, &glimpse);
    if (host != HOST_NONE && sim->hosts.items[host].node)
        node_prefetch(sim->hosts.items[host].node);
    fetch_tables(sim, event);
}

void prefetch_next(Sim *sim, const Event *event)
{
    NetGlimpse glimpse;
    if (event->time != sim->prefetched) fetch_late(sim, event);
    HostId host = host_of(sim, queue_ahead(sim->queue, 2), &glimpse);
    if (host != HOST_NONE) fetch(&sim->hosts.items[host], offsetof(Host, name));

    const Event *second = queue_ahead(sim->queue, 1);
    host = host_of(sim, second, &glimpse);
    if (host != HOST_NONE) {
        const Msg *msg = message_of(sim, second, &glimpse);
        if (sim->hosts.items[host].node) node_prefetch(sim->hosts.items[host].node);
        if (msg) fetch(msg, sizeof(*msg));
    }

    const Event *next = queue_ahead(sim->queue, 0);
    sim->prefetched = next ? next->time : 0;
    fetch_tables(sim, next);
}
