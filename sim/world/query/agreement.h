/* agreement.h -- This module checks whether all nodes agree on the state of the cluster. It caches its result, because
 * the conditions of a script ask very often. */
#ifndef WORLD_AGREEMENT_H
#define WORLD_AGREEMENT_H

#include "sim/world/sim.h"

/* Caches the last check of whether the nodes of a Sim agree. It must be all zero before the first check. */
typedef struct Agreement {
    uint64_t revision; /* the change counter of the nodes' tables when the result was cached */
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* the bit set of hosts that the cached result is about */
    bool is_converged;
    uint32_t host, other; /* the two hosts that disagreed last; they are checked first */
} Agreement;

/* The first reason why the nodes do not agree. */
typedef struct Disagreement {
    Text *text; /* the caller's buffer, to which the reason is appended; may be NULL */
    /* A node is wrong about the role, slots, config epoch or primary of `host`. */
    bool is_about_host;
    bool is_about_epoch;
    HostId host;
} Disagreement;

/* Works like sim_converged_among, but gives the reason as data too. The flags of *why must be false. */
bool sim_nodes_agree(const Sim *sim, const uint64_t *hosts, Disagreement *why);
/* Returns whether the nodes agree on the cluster's state, as sim_converged_among does, but caches its work in *last. */
bool sim_converged_again(const Sim *sim, const uint64_t *hosts, Agreement *last);
/* Returns true if a network fault cuts some hosts off from others. Faults of a single kind of port do not count. */
bool sim_has_partition(const Sim *sim);

#endif
