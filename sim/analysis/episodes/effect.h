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
    const RunEvent *opener, *last; /* the first and latest events of the episode being described */
    /* The last restart of a primary without its keys while a replica still has them, or NULL. */
    const EmptyRestart *emptied;
    HostBits emptied_hosts; /* all primaries that restarted without keys that a replica still has */
    HostBits majority;
    /* The clients that run a workload, those of them that are worst off, and those that are served on every slot. */
    HostBits clients, harmed, served;
    Availability worst;
    /* The worst-off clients whose only problem is an outdated slot map, and the nodes to which that map sends them. */
    HostBits stale, asked;
    HostBits risky;       /* primaries that now acknowledge writes that a failover can lose */
    HostBits outdated;    /* demoted primaries whose data has writes that their successors lack */
    HostBits holders;     /* the hosts that still store writes that only a demoted primary had */
    HostBits endangered;  /* primaries with writes at risk, except owners on the majority side */
    bool has_other_risks; /* a slot owner on the majority side has writes that can still be lost */
    uint64_t waiting, at_risk, on_outdated;
    bool is_replaced; /* every primary that acknowledges unsafe writes was already failed over */
    uint64_t harm;    /* a score of how badly the worst-off client is served; higher is worse */
    bool reads_replicas, is_end;
} ClientEffect;

static inline uint32_t unserved_slots(const Availability *availability)
{
    return availability->slots[SERVICE_WAITING] + availability->slots[SERVICE_REFUSED];
}

/* Returns the first event of this kind (verb) in the episode being described, or NULL. */
const RunEvent *effect_event(const ClientEffect *self, Verb verb);
HostId effect_observer(const ClientEffect *self, HostId client);
HostBits effect_hosts(const Availability *availability, ServiceState state);

/* The reason_* functions write a caption's third line, which says why. Those that return bool say whether they did. */
void reason_text(const ClientEffect *self);
bool reason_say(const ClientEffect *self, Sentence sentence, Clause clause);
/* If `source` has the slot as MIGRATING, appends `sentence` about that slot to the caption and returns true. */
bool reason_say_open(const ClientEffect *self, Sentence sentence, HostId source, uint16_t slot);
/* Returns template values: the quorum as {n}, the number of voters as {m}, and the node timeout as {t}. */
Clause reason_quorum(const ClientEffect *self);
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
