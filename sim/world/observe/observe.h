/* observe.h -- records the observations of sim/trace/observed.h. Nothing here posts an event or changes the run.
 *
 *   observe.c         the condition of servers, and waiting requests
 *   observe_writes.c  acknowledged writes that are at risk or discarded */
#ifndef WORLD_OBSERVE_H
#define WORLD_OBSERVE_H

#include "sim/store/provenance/provenance.h"
#include "sim/world/sim.h"

typedef struct Observer {
    Provenance *provenance; /* NULL until a process needs it */
    SimTime sample_due;     /* SIM_TIME_NEVER: nothing has to be sampled */
    Blob reply_writes;      /* WriteRefs of the reply that a simulated client is reading */
    bool copies_changed;    /* a copy of the data may have been replaced or lost in this event */
    bool is_detached_stale; /* Host.is_detached is not kept up to date while nothing is written */
    SimTime next_count;     /* a sample before then counts no losses */
    bool has_risk;          /* some writes are at risk */
    bool has_late_ack;      /* of a write that is missing, or will be */
    uint64_t gaps_hash;     /* provenance_hash_gaps at the last count */
} Observer;

/* Records the condition of a host if it has changed. */
void observe_condition(Sim *sim, HostId host);
/* Before a tick of a node or client, once Observer.sample_due has come. */
void observe_sample(Sim *sim);
void observe_want_sample(Sim *sim);

/* From now on the writes to the keys of this process are recorded. */
void observe_attach(Sim *sim, HostId host);
/* After a turn: keeps the record of writes small. */
void observe_compact(Sim *sim);

/* A server has executed these writes of real clients in this turn. */
void observe_real_writes(Sim *sim, const WriteRefs *writes);
/* One more write of the run is acknowledged; it stands for `weight` writes. */
void observe_ack(Sim *sim, WriteRun *run, uint32_t weight);
/* The client has accepted Observer.reply_writes. */
void observe_ack_reply(Sim *sim, uint32_t weight);

/* Records the writes that are newly discarded, and changes of those at risk. */
void observe_losses(Sim *sim);

#endif
