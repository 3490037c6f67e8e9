/* routes.c -- This file finds where a connection leads, given DNS names, TLS and loopback addresses (routes.h). */
#include "sim/world/routes.h"

#include "sim/cluster/labels.h"
#include "sim/config/rule.h"

#define LOOPBACK_NETWORK 127 /* the first byte of an IPv4 address */

static bool has_claimed(const Host *host, Slice name)
{
    for (uint32_t i = 0; i < host->names.count; i++) {
        if (slice_equal(name, slice_of(host->names.items[i].chars))) return true;
    }
    return false;
}

void routes_claim_name(Sim *sim, Host *host, Slice name)
{
    IpText text;
    if (ip_parse(name, &text) != IP_NAME || has_claimed(host, name)) return;
    array_push(sim->mem, &host->names, text);
}

static bool has_name(const Host *host, Slice name)
{
    const char *host_name = host->labels ? host->labels->values[LABEL_HOSTNAME] : NULL;
    return (host_name && slice_equal(name, slice_of(host_name))) || has_claimed(host, name);
}

/* Resolves a DNS name to an IP, or 0. Of several hosts with that name and port, one with a process is preferred. */
static uint32_t look_up_name(const Sim *sim, HostId from, Slice name, uint16_t port)
{
    uint32_t ip = 0;
    int best = -1;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (!has_name(host, name)) continue;
        AddrState at = nat_address(sim, from, (HostId)i);
        bool has_port = at.port == port || at.bus_port == port;
        int rank = has_port ? 1 + host_has_process(host) : 0;
        if (rank <= best) continue;
        best = rank;
        ip = at.ip;
    }
    return ip;
}

uint32_t routes_look_up(const Sim *sim, HostId from, Slice text, uint16_t port)
{
    AddrState addr = {0};
    IpKind kind = addr_set_ip(&addr, text);
    if (kind == IP_V4 || kind == IP_V6) return world_find_ip(sim, &addr);
    return look_up_name(sim, from, text, port);
}

/* Returns true if `from` and the port of `to` agree on whether this kind of connection uses TLS. */
static bool speaks_same(const Sim *sim, HostId from, const Host *to, bool is_other_port,
                        LinkUse use)
{
    const ConfPorts *own = &sim->hosts.items[from].ports;
    if (use == LINK_BUS) return own->is_tls == to->ports.is_tls;
    return own->replicates_in_tls == (to->ports.is_tls != is_other_port);
}

Route routes_find(const Sim *sim, HostId from, const AddrState *addr, LinkUse use)
{
    uint16_t port = use == LINK_BUS ? addr->bus_port : addr->port;
    uint32_t ip = addr->ip;
    if (addr_is_name(addr)) ip = look_up_name(sim, from, slice_of(addr->name.chars), port);
    Route route = nat_route(sim, from, ip, port, use);
    if (!route.listens) return route;
    const Host *to = &sim->hosts.items[route.to];
    bool is_other_port = to->ip == ip && port == sim->addrs.items[to->addr].other_port;
    route.listens = speaks_same(sim, from, to, is_other_port, use);
    return route;
}

/* Returns whether `ip` is a loopback address. It can also be a number that stands for a text address, such as ::1. */
static bool is_loopback_ip(const Sim *sim, uint32_t ip)
{
    AddrId numbered = ip - IP_TEXT_FIRST;
    if (numbered < sim->addrs.count) return ip_is_loopback(sim->addrs.items[numbered].name.chars);
    return ip >> 24 == LOOPBACK_NETWORK;
}

bool routes_is_loopback(const Sim *sim, HostId from, uint32_t ip)
{
    if (!is_loopback_ip(sim, ip) || is_loopback_ip(sim, sim->hosts.items[from].ip)) return false;
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        if (sim->hosts.items[i].ip == ip) return false;
    return true;
}

void routes_set_loopback(Sim *sim, LinkId link, AddrId addr)
{
    if (routes_loopback(sim, link) == addr) return;
    while (sim->link_loopback.count <= link >> 1)
        array_push(sim->mem, &sim->link_loopback, ADDR_NONE);
    sim->link_loopback.items[link >> 1] = addr;
}

AddrId routes_loopback_end(Sim *sim, LinkId link, const Host *host)
{
    if (host->tells_ip) return host->told;
    const AddrState *loopback = &sim->addrs.items[routes_loopback(sim, link)];
    return world_addr(sim, addr_with_ip(&sim->addrs.items[host->told], loopback));
}

AddrId routes_replication_addr(Sim *sim, const Host *replica, AddrId listed)
{
    const ConfPorts *ports = &replica->ports;
    if (ports->is_tls == ports->replicates_in_tls || listed == ADDR_NONE) return listed;
    if (!rule_on(&replica->rules, RULE_BOTH_PORTS)) return listed;
    return world_addr(sim, addr_swap_ports(&sim->addrs.items[listed]));
}

HostId sim_host_at(const Sim *sim, Slice ip, uint16_t port)
{
    Route route =
        nat_route(sim, HOST_NONE, routes_look_up(sim, HOST_NONE, ip, port), port, LINK_CLIENT);
    return route.listens ? route.to : HOST_NONE;
}
