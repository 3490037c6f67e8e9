/* routes.h -- These functions find where a connection leads if its address is a name, or if nodes use TLS (protocol.md
 * §4.5). Runs with plain IP addresses do not need them.
 *
 * The run has a DNS without delay or cache. A name resolves to the present address of the host that announces it as
 * its host name, or that has ever announced it as its IP. A connection that speaks TLS to a plain port, or the other
 * way round, is refused. A loopback address that no host has leads to the sender's own machine. */
#ifndef WORLD_ROUTES_H
#define WORLD_ROUTES_H

#include "sim/world/nat.h"

/* Makes the name resolve to this host from now on. Does nothing if the text is not a DNS name. */
void routes_claim_name(Sim *sim, Host *host, Slice name);
/* Resolves an IP address or a name as `from` would, or returns 0 for an unknown name. Of several hosts with the name,
 * the one with this port is preferred. */
uint32_t routes_look_up(const Sim *sim, HostId from, Slice text, uint16_t port);
/* Finds where a bus connection (LINK_BUS) or replication connection (LINK_REPL) to this address leads. */
Route routes_find(const Sim *sim, HostId from, const AddrState *addr, LinkUse use);
/* Returns true if `ip` is a loopback address that no host has, and the IP of `from` is not a loopback address. */
bool routes_is_loopback(const Sim *sim, HostId from, uint32_t ip);
/* Notes the loopback address to which a connection was opened. Pass ADDR_NONE for any other connection. */
void routes_set_loopback(Sim *sim, LinkId link, AddrId addr);
static inline AddrId routes_loopback(const Sim *sim, LinkId link)
{
    return link >> 1 < sim->link_loopback.count ? sim->link_loopback.items[link >> 1] : ADDR_NONE;
}
/* Returns the address under which nodes see a host at one end of a loopback connection. */
AddrId routes_loopback_end(Sim *sim, LinkId link, const Host *host);
/* Returns where a replica connects to the primary at `listed`: the other client port if tls-replication needs that. */
AddrId routes_replication_addr(Sim *sim, const Host *replica, AddrId listed);

#endif
