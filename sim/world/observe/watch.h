/* watch.h -- This module writes the detailed records that a run has only if a figure requests them (CMD_WATCH): changes
 * of keys, the contents of heartbeats, and samples of the load.
 *
 * Watching never changes a run. It draws no random number, posts no event and costs no virtual time,
 * and its records do not wake a script. The functions below require Sim.watch. */
#ifndef WORLD_WATCH_H
#define WORLD_WATCH_H

#include "sim/store/journal.h"
#include "sim/world/world.h"

typedef struct HostLoad {
    SimSpan booked; /* busy time that no sample has reported yet, future time included */
    /* Sorted start times of the aggregated requests that were still queued at the last sample. */
    ARRAY_OF(SimTime) starts;
} HostLoad;

typedef struct Watch {
    WatchedKeys keys;
    WatchRequest request;     /* the latest request */
    bool includes_all;        /* the request names no hosts, so all are watched */
    SimTime sampled;          /* when the last samples were taken */
    ARRAY_OF(HostLoad) loads; /* by host */
} Watch;

/* --- watch.c --- */
bool watch_includes(const Watch *watch, HostId host);
/* Appends a record as world_note does, but without waking a script that waits for one. */
uint64_t watch_note(Sim *sim, HostId host, TraceRecord *record);
/* Records a heartbeat if it is watched. Call this just before the node processes a packet of the cluster bus. */
void watch_heartbeat(Sim *sim, const NetHappening *happening, const Msg *msg);

/* --- watch_keys.c --- */
void watch_keys_begin(Sim *sim, const Command *command);
void watch_keys_attach(Sim *sim, Host *host);  /* watches the keyspace of a new process */
void watch_keys_record(Sim *sim, HostId host); /* records the changes since the last call */
void watch_keys_crash(Sim *sim, HostId host);  /* call it before the keyspace is destroyed */

/* --- watch_load.c; only while Sim.samples_load --- */
void watch_load_begin(Sim *sim);
/* Adds `span` to the busy time that the host's next samples will report (HostLoad.booked). */
void watch_load_book(Sim *sim, HostId host, SimSpan span);
/* Notes that an aggregated request has joined the host's queue, and will be executed at `start`. */
void watch_load_enqueue(Sim *sim, HostId host, SimTime start);
/* Before an event: records a sample of each node, if one is due. */
void watch_load_sample(Sim *sim);

#endif
