/* published.h -- which addresses reach the hosts that are in networks of their own (nat.h). */
#ifndef WORLD_PUBLISHED_H
#define WORLD_PUBLISHED_H

#include "sim/trace/state/state.h"

typedef struct Published {
    HostId host;
    AddrState addr; /* where others reach it; ports 0: a client machine, which nobody asks */
    bool hairpin;   /* those inside reach the published addresses, too */
} Published;
typedef ARRAY_OF(Published) PublishedHosts;

/* Where a packet to an address goes. */
typedef struct Route {
    HostId to;    /* whose address it is; HOST_NONE: nobody's */
    bool listens; /* somebody listens at that port; else the machine refuses */
    bool is_lost; /* the sender has no way there: nobody answers */
} Route;

/* To the machine of a network, which forwards its published ports. False: no network has this IP. */
bool published_route(const PublishedHosts *all, HostId from, uint32_t ip, uint16_t port,
                     ServerPort kind, Route *route);
/* The record of `to` if it is in a network that `from` is not in; else NULL. */
const Published *published_apart(const PublishedHosts *all, HostId from, HostId to);

#endif
