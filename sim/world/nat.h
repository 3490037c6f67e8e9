/* nat.h -- containers: hosts in a network of their own, which others reach at published ports. */
#ifndef WORLD_NAT_H
#define WORLD_NAT_H

#include "sim/world/world.h"

/* `use`: the port is that of the bus, or that for clients. */
Route nat_route(const Sim *sim, HostId from, uint32_t ip, uint16_t port, LinkUse use);
/* A connection just opened has met this outcome (effects.c). */
void effects_obey_route(Sim *sim, LinkId link, const Route *route);
/* The address at which a client reaches a server: its own, or the published one. */
AddrState nat_address(const Sim *sim, HostId from, HostId to);

#endif
