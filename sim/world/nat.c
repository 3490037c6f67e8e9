/* nat.c -- see nat.h.
 *
 * A published host has a port on the machine that its network hides behind. Hosts of one network reach
 * each other at their own addresses; nobody else does. */
#include "sim/world/nat.h"

#include "sim/trace/record.h"
#include "sim/world/carry.h"

Route nat_route(const Sim *sim, HostId from, uint32_t ip, uint16_t port, LinkUse use)
{
    Route route = {.to = HOST_NONE};
    ServerPort kind = use == LINK_BUS ? PORT_BUS : PORT_CLIENTS;
    if (published_route(&sim->published, from, ip, port, kind, &route)) return route;
    for (uint32_t i = sim->hosts.count; i-- > 0 && !route.listens;) {
        const Host *host = &sim->hosts.items[i];
        if (host->ip != ip) continue;
        route.to = (HostId)i;
        route.listens = !host->is_client && port == (use == LINK_BUS ? host->bus_port : host->port);
        route.listens |=
            use == LINK_REPL && port != 0 && port == sim->addrs.items[host->addr].other_port;
    }
    route.is_lost = route.to != HOST_NONE && published_apart(&sim->published, from, route.to);
    return route;
}

AddrState nat_address(const Sim *sim, HostId from, HostId to)
{
    const Host *host = &sim->hosts.items[to];
    const Published *at = published_apart(&sim->published, from, to);
    return at ? at->addr : sim->addrs.items[host->addr];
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
        bool is_same = addr_same_ip(&other->addr, addr) && addr->port > 0 && other->addr.port > 0;
        if (is_same && (other->addr.port == addr->port || other->addr.bus_port == addr->bus_port))
            return error_set(err, "%s already uses the published port requested for %s",
                             world_host(sim, other->host)->name, name);
    }
    return true;
}

uint32_t command_publish(Sim *sim, const Command *command)
{
    AddrState addr = command->u.published.addr;
    if (addr.ip == IP_UNNUMBERED) {
        AddrId defined = world_addr(sim, addr);
        addr = sim->addrs.items[defined];
    }
    array_push(sim->mem, &sim->published,
               ((Published){command->host, addr, command->u.published.hairpin}));
    if (addr.port == 0) return 0; /* a client inside */
    TraceRecord record = {.type = TRACE_PUBLISHED};
    record.u.PUBLISHED.addr = world_addr(sim, addr);
    world_note(sim, command->host, &record);
    return 0;
}
