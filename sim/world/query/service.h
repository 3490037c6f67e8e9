/* service.h -- A Service is a snapshot of which node answers for each slot, and how many keys clients find there.
 * Drills, trials of repairs and the audit judge availability by it. Taking it does not change the run. */
#ifndef WORLD_SERVICE_H
#define WORLD_SERVICE_H

#include "sim/world/sim.h"

typedef struct Service {
    HostId owner[SLOT_COUNT];  /* the running primary that owns each slot, or HOST_NONE */
    HostId target[SLOT_COUNT]; /* during a migration, the node to which ASK redirects (§9.4) */
    uint32_t keys[SLOT_COUNT]; /* keys per slot, at its owner and migration target together */
    uint64_t refusing[BITSET_WORDS_HOSTS]; /* the set of owners that report cluster_state:fail */
    uint32_t slots; /* the number of slots whose owner runs and reports cluster_state:ok */
    /* Every running node has flagged the dead and frozen nodes that it knows as FAIL, and no node is starting. */
    bool has_settled;
} Service;

/* Fills *service for the cluster whose hosts are in the bit set `hosts`, or for all hosts if that is NULL. */
void sim_service(const Sim *sim, const uint64_t *hosts, Service *service);
/* Returns true if no node is starting, and all running nodes flag the dead and frozen ones as FAIL. */
bool sim_has_settled(const Sim *sim, const uint64_t *hosts);

#endif
