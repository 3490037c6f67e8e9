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
    SimSpan booked; /* the host's busy time, past and future, that no load sample has reported */
    /* When the aggregated (timing-only) requests that no load sample has counted yet begin to execute; sorted. */
    ARRAY_OF(SimTime) starts;
} HostLoad;

typedef struct Watch {
    WatchedKeys keys;
    WatchRequest request;     /* what the latest CMD_WATCH asked to record */
    bool includes_all;        /* the request names no hosts, so all are watched */
    SimTime sampled;          /* when the load of the nodes was last sampled */
    ARRAY_OF(HostLoad) loads; /* indexed by HostId */
} Watch;

/* --- watch.c --- */
bool watch_includes(const Watch *watch, HostId host);
/* Appends a record to the trace without waking a script that waits for records. Returns its seq, or 0 if omitted. */
uint64_t watch_note(Sim *sim, HostId host, TraceRecord *record);
/* Records a PING, PONG or MEET if a figure has asked for it. Call this just before the node processes a bus packet. */
void watch_heartbeat(Sim *sim, const NetHappening *happening, const Msg *msg);

/* --- watch_keys.c --- */
void watch_keys_begin(Sim *sim, const Command *command);
void watch_keys_attach(Sim *sim, Host *host);  /* watches the keyspace of a new process */
void watch_keys_record(Sim *sim, HostId host); /* records changes of the watched keys */
void watch_keys_crash(Sim *sim, HostId host);  /* call before a crash frees the keyspace */

/* --- watch_load.c; only while Sim.samples_load --- */
void watch_load_begin(Sim *sim);
/* Adds `span` to the busy time that the host's next LOAD_SAMPLED records will report. */
void watch_load_book(Sim *sim, HostId host, SimSpan span);
/* Notes that an aggregated (timing-only) request has joined the host's queue, and will be executed at `start`. */
void watch_load_enqueue(Sim *sim, HostId host, SimTime start);
/* Records the queue length and busy time of each watched node, if a sample is due. Call this before an event. */
void watch_load_sample(Sim *sim);

#endif
