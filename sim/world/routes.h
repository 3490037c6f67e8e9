/* routes.h -- where a connection leads if its address is a name, or if nodes use TLS (protocol.md §4.5).
 *
 * The run has a DNS without delay or cache. A name resolves to the present address of the host that announces it as
 * its host name, or that has ever announced it as its IP. A connection that speaks TLS to a plain port, or the other
 * way round, is refused. */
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
/* Where a replica connects to a primary that it lists at this address. */
AddrId routes_replication_addr(Sim *sim, const Host *replica, AddrId listed);

#endif
