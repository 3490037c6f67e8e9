/* published.h -- These functions look up the published addresses of hosts behind NAT (nat.h). They need only the list
 * of those hosts, not a Sim. */
#ifndef WORLD_PUBLISHED_H
#define WORLD_PUBLISHED_H

#include "sim/trace/state/state.h"

typedef struct Published {
    HostId host;
    AddrState addr; /* where others reach the host; the ports are 0 for a client machine */
    bool hairpin;   /* hosts behind the NAT can reach each other at their public addresses too */
} Published;
typedef ARRAY_OF(Published) PublishedHosts;

/* Where a connection to an address leads. */
typedef struct Route {
    HostId to;    /* the host that has the address, or HOST_NONE */
    bool listens; /* a process listens on the port; otherwise the machine refuses */
    bool is_lost; /* the sender has no route to the address, so it gets no answer */
} Route;

/* Sets *route if `ip` is the public address of a NAT, which forwards ports to its hosts. Otherwise returns false. */
bool published_route(const PublishedHosts *all, HostId from, uint32_t ip, uint16_t port,
                     ServerPort kind, Route *route);
/* Returns the public address of `to` if that host is behind a NAT and `from` is outside it; otherwise NULL. */
const Published *published_apart(const PublishedHosts *all, HostId from, HostId to);

#endif
