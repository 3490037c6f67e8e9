/* nat.c -- see nat.h.
 *
 * A published host has a port on the machine that its network hides behind. Hosts of one network reach
 * each other at their own addresses; nobody else does. */
#include "sim/world/nat.h"

#include "sim/trace/record.h"
#include "sim/world/carry.h"

static const Published *published(const Sim *sim, HostId host)
{
    for (uint32_t i = 0; i < sim->published.count; i++) {
        if (sim->published.items[i].host == host) return &sim->published.items[i];
    }
    return NULL;
}

static bool shares_network(const Sim *sim, HostId a, HostId b)
{
    const Published *one = published(sim, a), *other = published(sim, b);
    if (one == NULL || other == NULL) return one == other;
    return one->addr.ip == other->addr.ip;
}

/* To the machine of a network, which hands on what comes for published ports. */
static bool route_inwards(const Sim *sim, HostId from, uint32_t ip, uint16_t port, LinkUse use,
                          Route *route)
{
    bool found = false;
    for (uint32_t i = 0; i < sim->published.count && !route->listens; i++) {
        const Published *at = &sim->published.items[i];
        if (at->addr.ip != ip) continue;
        found = true;
        bool is_it = port > 0 && port == (use == LINK_BUS ? at->addr.bus_port : at->addr.port);
        *route = (Route){.to = at->host,
                         .listens = is_it,
                         .is_lost = !at->hairpin && shares_network(sim, from, at->host)};
    }
    return found;
}

Route nat_route(const Sim *sim, HostId from, uint32_t ip, uint16_t port, LinkUse use)
{
    Route route = {.to = HOST_NONE};
    if (route_inwards(sim, from, ip, port, use, &route)) return route;
    for (uint32_t i = sim->hosts.count; i-- > 0 && !route.listens;) {
        const Host *host = &sim->hosts.items[i];
        if (host->ip != ip) continue;
        route.to = (HostId)i;
        route.listens = !host->is_client && port == (use == LINK_BUS ? host->bus_port : host->port);
    }
    if (route.to != HOST_NONE && published(sim, route.to))
        route.is_lost = !shares_network(sim, from, route.to);
    return route;
}

AddrState nat_address(const Sim *sim, HostId from, HostId to)
{
    const Host *host = &sim->hosts.items[to];
    AddrState own = {.ip = host->ip, .port = host->port, .bus_port = host->bus_port};
    const Published *at = published(sim, to);
    return at && !shares_network(sim, from, to) ? at->addr : own;
}

/* --- the command --- */

bool allow_publish(Sim *sim, const Command *command, Error *err)
{
    const AddrState *addr = &command->u.published.addr;
    const char *name = world_host(sim, command->host)->name;
    if (addr->ip == 0) return error_set(err, "%s needs an IP to be published at", name);
    for (uint32_t i = 0; i < sim->published.count; i++) {
        const Published *other = &sim->published.items[i];
        if (other->host == command->host) return error_set(err, "%s is already published", name);
        bool is_same = other->addr.ip == addr->ip && addr->port > 0 && other->addr.port > 0;
        if (is_same && (other->addr.port == addr->port || other->addr.bus_port == addr->bus_port))
            return error_set(err, "%s already uses the published port requested for %s",
                             world_host(sim, other->host)->name, name);
    }
    return true;
}

uint32_t command_publish(Sim *sim, const Command *command)
{
    const AddrState *addr = &command->u.published.addr;
    array_push(sim->mem, &sim->published,
               ((Published){command->host, *addr, command->u.published.hairpin}));
    if (addr->port == 0) return 0; /* a client inside */
    TraceRecord record = {.type = TRACE_PUBLISHED};
    record.u.PUBLISHED.addr = world_addr(sim, addr->ip, addr->port, addr->bus_port);
    world_note(sim, command->host, &record);
    return 0;
}
