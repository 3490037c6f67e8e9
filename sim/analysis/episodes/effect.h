/* effect.h -- what clients get at one moment; shared by effect_text.c and reason_text.c. */
#ifndef ANALYSIS_EPISODES_EFFECT_H
#define ANALYSIS_EPISODES_EFFECT_H

#include "sim/analysis/episodes/inside.h"
#include "sim/analysis/facts/availability.h"

typedef struct Effect {
    const Episodes *episodes;
    const TraceState *state;
    SimTime time;
    Caption *out;
    uint32_t group;
    HostBits majority;
    HostBits clients, harmed,
        served; /* with a workload; those that get `worst`; those that get everything */
    Availability worst;
    uint64_t waiting, at_risk;
    bool reads_replicas;
} Effect;

static inline uint32_t unserved_slots(const Availability *availability)
{
    return availability->slots[SERVICE_WAITING] + availability->slots[SERVICE_REFUSED];
}

HostId effect_observer(const Effect *self, HostId client);
void reason_of_outage(const Effect *self);
void reason_of_service(const Effect *self); /* despite a suspicion */

#endif
