/* vantage.h -- This module finds what the requests of clients would get, for the slot bar of their side.
 *
 * In a partition the answer depends on the client. Clients that get the same for every slot share a *vantage*. */
#ifndef CLUSTER_VANTAGE_H
#define CLUSTER_VANTAGE_H

#include "sim/analysis/facts/availability.h"
#include "viz/figures/input/input.h"

#define VANTAGE_NAMES 4U

typedef struct Vantage {
    Availability availability;
    uint64_t signature; /* hash of a member client's slot map and network rules, as a cache key */
    ClientLook clients[VANTAGE_NAMES];
    uint32_t client_count; /* 0: no client is here; the results are a hypothetical client's */
    bool has_waiting;      /* one of the clients has an overdue request */
} Vantage;

typedef ARRAY_OF(Vantage) Vantages; /* groups of clients with equal results, worst first */

/* Adds `from` to the group of clients whose requests would get the same results. If `from` is a node, it stands for a
 * hypothetical client beside it; HOST_NONE stands for one that no network cut affects. */
void vantages_add(Vantages *all, const FigureInput *input, HostId from, HostId observer);
void vantages_add_real(Vantages *all, const FigureInput *input, HostId observer);
void vantages_deinit(Vantages *all);

bool cluster_client_has_stopped(const FigureInput *input, HostId client);
/* Returns the node that last answered the client, or else a node in its slot map, or HOST_NONE. */
HostId cluster_client_contact(const FigureInput *input, HostId client);

#endif
