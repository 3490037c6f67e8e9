/* net_list.c -- lists of connections, for changes that concern many of them at once. The order of a list decides the
 * order of simultaneous events. Large networks predict refused connects instead of simulating them (net_refusal.c),
 * which changes the numbers of connections. Their lists are therefore ordered by opening host and age, not by
 * number. */
#include "sim/net/net_internal.h"

#include <stdlib.h>

#define PAIRS_AT_ONCE 64

static void list_add(const Net *net, ConnectionList *list, uint32_t id)
{
    const Connection *connection = &net->connections.items[id];
    uint64_t order = (uint64_t)connection->host[0] << 32 | connection->opened;
    if (!connection->used) return;
    array_push(NULL, list,
               ((ListedConnection){net->hosts.count < NET_FORESEE_HOSTS ? 0 : order, id}));
}

static int compare(const void *first, const void *second)
{
    const ListedConnection *a = first, *b = second;
    if (a->order != b->order) return a->order < b->order ? -1 : 1;
    return (a->id > b->id) - (a->id < b->id);
}

static ConnectionList sorted(ConnectionList list)
{
    if (list.count > 1) qsort(list.items, list.count, sizeof(*list.items), compare);
    return list;
}

/* Returns true if any of 64 connections has an end at the host. The loop has no branch, so it can be vectorized. */
static bool block_has(const HostPair *block, HostId host)
{
    uint16_t found = 0;
    for (uint32_t i = 0; i < PAIRS_AT_ONCE; i++)
        found |= (block[i].host[0] == host) | (block[i].host[1] == host);
    return found != 0;
}

ConnectionList net_list_of_host(const Net *net, HostId host)
{
    ConnectionList list = {0};
    const HostPair *pairs = net->pairs.items;
    for (uint32_t first = 0; first < net->pairs.count; first += PAIRS_AT_ONCE) {
        uint32_t end = first + PAIRS_AT_ONCE;
        if (end > net->pairs.count) end = net->pairs.count;
        else if (!block_has(&pairs[first], host)) continue;
        for (uint32_t id = first; id < end; id++) {
            if (pairs[id].host[0] == host || pairs[id].host[1] == host) list_add(net, &list, id);
        }
    }
    return sorted(list);
}

ConnectionList net_list_unacknowledged(const Net *net)
{
    ConnectionList list = {0};
    for (uint32_t i = 0; i < net->traffic.count; i++) {
        const Traffic *traffic = &net->traffic.items[i];
        if (traffic->direction[0].acked_at == SIM_TIME_NEVER)
            list_add(net, &list, traffic->connection);
    }
    return sorted(list);
}
