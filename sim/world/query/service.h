/* service.h -- A Service is a snapshot of which node answers for each slot, and how many keys clients find there.
 * Drills, trials of repairs and the audit judge availability by it. Taking it does not change the run. */
#ifndef WORLD_SERVICE_H
#define WORLD_SERVICE_H

#include "sim/world/sim.h"

typedef struct Service {
    HostId owner[SLOT_COUNT];  /* the running owner of the slot, as sim_owner; or HOST_NONE */
    HostId target[SLOT_COUNT]; /* during a migration, the node to which ASK redirects (§9.4) */
    uint32_t keys[SLOT_COUNT]; /* the keys at the owner and the target together */
    uint64_t refusing[BITSET_WORDS_HOSTS]; /* the set of owners that report cluster_state:fail */
    uint32_t slots; /* the number of slots whose owner is not in `refusing` */
    /* Every running node has flagged the dead and frozen nodes that it knows as FAIL, and no node is starting. */
    bool has_settled;
} Service;

/* Fills *service for the cluster whose hosts are in the bit set `hosts`, or for all hosts if that is NULL. */
void sim_service(const Sim *sim, const uint64_t *hosts, Service *service);
bool sim_has_settled(const Sim *sim, const uint64_t *hosts); /* Service.has_settled alone */

#endif
