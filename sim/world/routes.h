/* routes.h -- where a connection leads if its address is a name, or if nodes use TLS (protocol.md §4.5).
 *
 * The run has a DNS without delay or cache. A name resolves to the present address of the host that announces it as
 * its host name, or that has ever announced it as its IP. A connection that speaks TLS to a plain port, or the other
 * way round, is refused. A loopback address that no host has leads to the sender's own machine. */
#ifndef WORLD_ROUTES_H
#define WORLD_ROUTES_H

#include "sim/world/nat.h"

/* The name resolves to this host from now on. Does nothing if the text is no name. */
void routes_claim_name(Sim *sim, Host *host, Slice name);
/* The IP at which `from` finds an address or a name; of several hosts with the name, that with the port is preferred.
 * 0 for an unknown name. */
uint32_t routes_look_up(const Sim *sim, HostId from, Slice text, uint16_t port);
/* For LINK_BUS and LINK_REPL. */
Route routes_find(const Sim *sim, HostId from, const AddrState *addr, LinkUse use);
/* Whether a connection to this IP stays on the sender's machine, which has another one. */
bool routes_is_loopback(const Sim *sim, HostId from, uint32_t ip);
/* The connection was opened to this loopback address, or with ADDR_NONE to another address. */
void routes_set_loopback(Sim *sim, LinkId link, AddrId addr);
static inline AddrId routes_loopback(const Sim *sim, LinkId link)
{
    return link >> 1 < sim->link_loopback.count ? sim->link_loopback.items[link >> 1] : ADDR_NONE;
}
/* The address that nodes take for a host at one end of a loopback connection. */
AddrId routes_loopback_end(Sim *sim, LinkId link, const Host *host);
/* Where a replica connects to a primary that it lists at this address. */
AddrId routes_replication_addr(Sim *sim, const Host *replica, AddrId listed);

#endif
