/* published.c -- This file looks up the addresses at which hosts behind NAT are reached from outside (published.h). */
#include "sim/world/published.h"

static const Published *published(const PublishedHosts *all, HostId host)
{
    for (uint32_t i = 0; i < all->count; i++) {
        if (all->items[i].host == host) return &all->items[i];
    }
    return NULL;
}

static bool shares_network(const PublishedHosts *all, HostId a, HostId b)
{
    const Published *one = published(all, a), *other = published(all, b);
    if (one == NULL || other == NULL) return one == other;
    return addr_same_ip(&one->addr, &other->addr);
}

bool published_route(const PublishedHosts *all, HostId from, uint32_t ip, uint16_t port,
                     ServerPort kind, Route *route)
{
    bool found = false;
    for (uint32_t i = 0; i < all->count && !route->listens; i++) {
        const Published *at = &all->items[i];
        if (at->addr.ip != ip) continue;
        found = true;
        bool is_it = port > 0 && port == (kind == PORT_BUS ? at->addr.bus_port : at->addr.port);
        *route = (Route){.to = at->host,
                         .listens = is_it,
                         .is_lost = !at->hairpin && shares_network(all, from, at->host)};
    }
    return found;
}

const Published *published_apart(const PublishedHosts *all, HostId from, HostId to)
{
    return shares_network(all, from, to) ? NULL : published(all, to);
}
