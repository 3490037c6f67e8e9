/* service.h -- what clients find in a cluster at this moment: who answers for each slot, and how many keys
 * are found there. Reads the truth, changes nothing. */
#ifndef WORLD_SERVICE_H
#define WORLD_SERVICE_H

#include "sim/world/sim.h"

typedef struct Service {
    HostId owner[SLOT_COUNT];  /* the running process that owns the slot, as sim_owner; HOST_NONE */
    HostId target[SLOT_COUNT]; /* a half-moved slot: where its owner sends clients by ASK (§9.4) */
    uint32_t keys[SLOT_COUNT]; /* that clients find with both */
    uint64_t refusing[BITSET_WORDS_HOSTS]; /* owners that say cluster_state:fail, a bit each */
    uint32_t slots;                        /* so many have an owner that does not refuse */
    bool has_settled; /* who runs marks as failing whoever does not, and nobody is starting */
} Service;

/* Of one cluster of several: `hosts` has its hosts, a bit each (NULL: all). */
void sim_service(const Sim *sim, const uint64_t *hosts, Service *service);
bool sim_has_settled(const Sim *sim, const uint64_t *hosts); /* Service.has_settled alone */

#endif
