/* effect.h -- A ClientEffect summarizes what the clients get at one moment. effect_text.c builds it for the second line
 * of a caption, and the reason_*.c files read it to write the third line. */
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
    const RunEvent *opener, *last; /* the first and the latest event of the group */
    /* The last empty restart whose keys a replica still has, or NULL. */
    const EmptyRestart *emptied;
    HostBits emptied_hosts; /* the hosts of all empty restarts whose keys a replica still has */
    HostBits majority;
    /* The clients with a workload, those of them that get `worst`, and those that are served on every slot. */
    HostBits clients, harmed, served;
    Availability worst;
    /* The clients in `harmed` that a current slot map would serve, and the nodes to which they send requests. */
    HostBits stale, asked;
    HostBits risky;       /* primaries that acknowledge writes at risk now */
    HostBits outdated;    /* former primaries whose datasets contain writes at risk */
    HostBits holders;     /* the hosts that still have the datasets of `outdated` */
    HostBits endangered;  /* the primaries whose writes `at_risk` counts */
    bool has_other_risks; /* an owner on the majority side has writes at risk */
    uint64_t waiting, at_risk, on_outdated;
    bool is_replaced; /* all primaries in `risky` have been replaced */
    uint64_t harm;    /* a score of how bad `worst` is; higher is worse */
    bool reads_replicas, is_end;
} ClientEffect;

static inline uint32_t unserved_slots(const Availability *availability)
{
    return availability->slots[SERVICE_WAITING] + availability->slots[SERVICE_REFUSED];
}

/* Returns the first event of the group with this verb, or NULL. */
const RunEvent *effect_event(const ClientEffect *self, Verb verb);
HostId effect_observer(const ClientEffect *self, HostId client);
HostBits effect_hosts(const Availability *availability, ServiceState state);

/* The reason functions append to the caption's reason. Those that return bool return whether they have given one. */
void reason_text(const ClientEffect *self);
bool reason_say(const ClientEffect *self, Sentence sentence, Clause clause);
/* Gives a reason about an open slot, but only if `source` marks the slot as MIGRATING. */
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
