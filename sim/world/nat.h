/* nat.h -- This module routes connections to hosts behind NAT, such as containers. Such a host is in a private network,
 * and others reach it only at its published ports. */
#ifndef WORLD_NAT_H
#define WORLD_NAT_H

#include "sim/world/world.h"

/* Finds where a connection from `from` to this address leads. `use` selects the bus port or the client port. */
Route nat_route(const Sim *sim, HostId from, uint32_t ip, uint16_t port, LinkUse use);
/* Makes a newly opened connection fail if its route leads to a closed port or is unreachable. */
void effects_obey_route(Sim *sim, LinkId link, const Route *route);
/* Returns the address at which a client reaches a server: the server's own, or its published one. */
AddrState nat_address(const Sim *sim, HostId from, HostId to);

#endif
