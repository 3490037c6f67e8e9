/* effect.h -- what clients get at one moment; shared by effect_text.c and reason_*.c. */
#ifndef ANALYSIS_EPISODES_EFFECT_H
#define ANALYSIS_EPISODES_EFFECT_H

#include "sim/analysis/episodes/internal.h"
#include "sim/analysis/facts/availability.h"

typedef struct ClientEffect {
    const Episodes *episodes;
    const TraceState *state;
    SimTime time;
    Caption *out;
    uint32_t group;
    const RunEvent *opener, *last; /* of the group, so far */
    const EmptyRestart *emptied;   /* the last one whose keys a replica still has; or NULL */
    HostBits emptied_hosts;        /* of all such restarts */
    HostBits majority;
    HostBits clients, harmed,
        served; /* with a workload; those that get `worst`; those that get everything */
    Availability worst;
    HostBits stale,
        asked; /* those of `harmed` that a current slot map would serve; the nodes that they ask */
    HostBits risky;       /* primaries that acknowledge writes at risk now */
    HostBits outdated;    /* former primaries whose datasets have such writes */
    HostBits holders;     /* the hosts that still have those datasets */
    HostBits endangered;  /* the primaries whose writes `at_risk` counts */
    bool has_other_risks; /* on the majority side */
    uint64_t waiting, at_risk, on_outdated;
    bool is_replaced; /* all of `risky` */
    uint64_t harm;    /* the rank of `worst` */
    bool reads_replicas, is_end;
} ClientEffect;

static inline uint32_t unserved_slots(const Availability *availability)
{
    return availability->slots[SERVICE_WAITING] + availability->slots[SERVICE_REFUSED];
}

const RunEvent *effect_event(const ClientEffect *self,
                             Verb verb); /* the first of the group; or NULL */
HostId effect_observer(const ClientEffect *self, HostId client);
HostBits effect_hosts(const Availability *availability, ServiceState state);

/* Those that return bool return whether they have given a reason. */
void reason_text(const ClientEffect *self);
bool reason_say(const ClientEffect *self, Sentence sentence, Clause clause);
/* Only if `source` marks the slot as MIGRATING. */
bool reason_say_open(const ClientEffect *self, Sentence sentence, HostId source, uint16_t slot);
Clause reason_quorum(const ClientEffect *self); /* {n} of {m} primaries, and the node timeout */
bool reason_of_stranded(const ClientEffect *self);
bool reason_of_outage(const ClientEffect *self);
bool reason_of_slowness(const ClientEffect *self);
bool reason_of_migration(const ClientEffect *self);
bool reason_of_interruption(const ClientEffect *self);
bool reason_of_stalled_migration(const ClientEffect *self);
bool reason_of_blocked_source(const ClientEffect *self);
bool reason_of_operation(const ClientEffect *self);
bool reason_of_waiting_operation(const ClientEffect *self);

#endif
