/* agreement.h -- This module checks whether all nodes agree on the state of the cluster. It caches its result, because
 * the conditions of a script ask very often. */
#ifndef WORLD_AGREEMENT_H
#define WORLD_AGREEMENT_H

#include "sim/world/sim.h"

/* The result of the last query about one Sim. All zero before the first. */
typedef struct Agreement {
    uint64_t revision; /* the REVISION_AGREEMENT at which `is_converged` was computed */
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* the hosts for which it was computed */
    bool is_converged;
    uint32_t host, other; /* the last disagreement: the next search begins there */
} Agreement;

/* The same answer as sim_converged_among. It is quick while nothing changes or one disagreement lasts. */
bool sim_converged_again(const Sim *sim, const uint64_t *hosts, Agreement *last);
/* Returns true if a network rule cuts some hosts off from others. Rules for a single kind of port do not count. */
bool sim_has_partition(const Sim *sim);

#endif
