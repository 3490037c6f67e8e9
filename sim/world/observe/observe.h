/* observe.h -- The observer records what no node reports itself (sim/trace/observed.h): the condition of servers, the
 * requests that clients wait for, acknowledged writes that are at risk or discarded, and keys that are at risk or lost
 * (lost_keys.h). It posts no event and never changes the run. */
#ifndef WORLD_OBSERVE_H
#define WORLD_OBSERVE_H

#include "sim/store/provenance/provenance.h"
#include "sim/world/sim.h"

#define OBSERVE_PERIOD (100 * SIM_MS)

/* Counting lost writes or keys at risk visits keys. To bound its cost, periodic counts are at least this long apart for
 * each key. */
#define PAUSE_PER_KEY (10 * SIM_US)

struct Host;

/* Decides when the keys at risk are counted again (keys_at_risk.c). */
typedef struct KeyObserver {
    SimTime paid_until;   /* the end of the pause that the counts so far have caused */
    SimSpan last_pause;   /* the last count's share of that pause */
    uint64_t write_count; /* the number of writes in the run at the last count */
    uint64_t claims_hash; /* who served which slots at the last periodic count */
    bool has_changed;     /* this event may have changed which keys are at risk */
    bool is_urgent;       /* keys that were at risk are lost, so the count must not be postponed */
    bool is_postponed;
    bool is_volatile; /* any write may change the count */
    bool is_timed;    /* it may change even without a write, by an expiry or a late reply */
} KeyObserver;

typedef struct Observer {
    KeyObserver keys;
    Provenance *provenance; /* tracks which copy of the data has which writes; NULL at first */
    SimTime sample_due;     /* when to record waiting requests and lost writes; or SIM_TIME_NEVER */
    Blob reply_writes;      /* the writes acknowledged by the reply that a workload is reading */
    bool copies_changed;    /* a copy of the data may have been replaced or lost in this event */
    bool is_detached_stale; /* recompute which primaries are cut off from their replicas */
    SimTime next_count;     /* lost writes are not recounted before this time, for speed */
    bool has_risk;      /* some acknowledged writes exist only in copies that may be overwritten */
    bool has_late_ack;  /* a write was acknowledged that is lost, or will be */
    uint64_t gaps_hash; /* detects changes in which writes each copy of the data lacks */
} Observer;

/* Records the host's condition (loading, blocked, without power and so on) if it has changed. */
void observe_condition(Sim *sim, HostId host);
/* Sets or clears CONDITION_LINK_STALLED. Call it for each host when a network fault ends. */
void observe_replication_link(Sim *sim, HostId host);
/* Records waiting requests, blocked servers and lost writes. Call before a tick once Observer.sample_due is reached. */
void observe_sample(Sim *sim);
void observe_want_sample(Sim *sim);

/* Starts tracking the writes of the host's new process, so that their loss can be detected. */
void observe_attach(Sim *sim, HostId host);
/* Compacts the history of writes if it has grown. Call this after a turn. */
void observe_compact(Sim *sim);

/* Marks the writes that real clients made in this turn as at risk, if their primary is replaced or cut off. */
void observe_real_writes(Sim *sim, const WriteRefs *writes);
/* Counts one more write of `run`, a series of writes to one key, as acknowledged; it stands for `weight` writes. */
void observe_ack(Sim *sim, WriteRun *run, uint32_t weight);
/* Counts the writes behind the reply that a workload has just accepted as acknowledged, each `weight` times.
 * `is_retry` says that the request was sent more than once. */
void observe_ack_reply(Sim *sim, uint32_t weight, bool is_retry);

/* Call this when a replica has received data, which can end the risk of its primary's last writes. */
void observe_replicated(Sim *sim, const struct Host *replica);
/* Records the acknowledged writes that are newly lost, and changes in the number of those that may still be lost. */
void observe_losses(Sim *sim);

#endif
