/* watch.h -- records that are written only at the request of a figure (CMD_WATCH): changes of keys,
 * the contents of heartbeats, and samples of the load.
 *
 * Watching never changes a run. It draws no random number, posts no event and costs no virtual time,
 * and its records do not wake a script. The functions below require Sim.watch. */
#ifndef WORLD_WATCH_H
#define WORLD_WATCH_H

#include "sim/store/journal.h"
#include "sim/world/world.h"

typedef struct HostLoad {
    SimSpan booked; /* busy time that no sample has reported yet, future time included */
    ARRAY_OF(SimTime)
    starts; /* of light requests that were not executed by the last sample, in order */
} HostLoad;

typedef struct Watch {
    WatchedKeys keys;
    WatchRequest request;     /* the last one */
    bool includes_all;        /* it names no hosts */
    SimTime sampled;          /* when the last samples were taken */
    ARRAY_OF(HostLoad) loads; /* by host */
} Watch;

/* --- watch.c --- */
bool watch_includes(const Watch *watch, HostId host);
/* As world_note, but it does not count as a notice. */
uint64_t watch_note(Sim *sim, HostId host, TraceRecord *record);
/* The node is about to process this packet of the cluster bus. */
void watch_heartbeat(Sim *sim, const NetHappening *happening, const Msg *msg);

/* --- watch_keys.c --- */
void watch_keys_begin(Sim *sim, const Command *command);
void watch_keys_attach(Sim *sim, Host *host);  /* to the keyspace of a new process */
void watch_keys_record(Sim *sim, HostId host); /* what has changed since the last call */
void watch_keys_crash(Sim *sim, HostId host);  /* before its keyspace is destroyed */

/* --- watch_load.c; only while Sim.samples_load --- */
void watch_load_begin(Sim *sim);
/* The process will be busy for so much longer. */
void watch_load_book(Sim *sim, HostId host, SimSpan span);
/* A light request takes its place in the queue, and will be executed at `start`. */
void watch_load_enqueue(Sim *sim, HostId host, SimTime start);
/* Before an event: records a sample of each node, if one is due. */
void watch_load_sample(Sim *sim);

#endif
