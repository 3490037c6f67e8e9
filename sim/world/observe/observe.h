/* observe.h -- The observer records what no node reports itself (sim/trace/observed.h): the condition of servers, the
 * requests that clients wait for, and acknowledged writes that are at risk or discarded. It posts no event and never
 * changes the run. */
#ifndef WORLD_OBSERVE_H
#define WORLD_OBSERVE_H

#include "sim/store/provenance/provenance.h"
#include "sim/world/sim.h"

typedef struct Observer {
    Provenance *provenance; /* NULL until a process needs it */
    SimTime sample_due;     /* SIM_TIME_NEVER: nothing has to be sampled */
    Blob reply_writes;      /* WriteRefs of the reply that a simulated client is reading */
    bool copies_changed;    /* a copy of the data may have been replaced or lost in this event */
    bool is_detached_stale; /* Host.is_detached must be recomputed before it is read */
    SimTime next_count;     /* samples before this time skip the count of lost writes */
    bool has_risk;          /* some writes are at risk */
    bool has_late_ack;      /* a write was acknowledged that is lost, or will be */
    uint64_t gaps_hash;     /* provenance_hash_gaps at the last count */
} Observer;

/* Records the condition of a host if it has changed. */
void observe_condition(Sim *sim, HostId host);
/* Takes the periodic sample. Call this before a tick of a node or client, once Observer.sample_due is reached. */
void observe_sample(Sim *sim);
void observe_want_sample(Sim *sim);

/* From now on the writes to the keys of this process are recorded. */
void observe_attach(Sim *sim, HostId host);
/* Compacts the history of writes if it has grown. Call this after a turn. */
void observe_compact(Sim *sim);

/* Call this with the writes of real clients that a server has executed in this turn, to mark those at risk. */
void observe_real_writes(Sim *sim, const WriteRefs *writes);
/* Counts one more write of this WriteRun as acknowledged. The write represents `weight` writes. */
void observe_ack(Sim *sim, WriteRun *run, uint32_t weight);
/* Counts the writes in Observer.reply_writes as acknowledged, because the client has accepted their reply. */
void observe_ack_reply(Sim *sim, uint32_t weight);

/* Records the writes that are newly discarded, and changes of those at risk. */
void observe_losses(Sim *sim);

#endif
