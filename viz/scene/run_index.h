/* run_index.h -- A RunIndex lists where in a trace the script's steps, the requests, the nodes' decisions and the
 * traffic are, so that panels about the whole run need not read the whole trace in every frame.
 *
 * The owner of the trace updates the index as the trace grows, and each record is read once. All lists are in trace
 * order, so the entries up to a moment are a prefix. */
#ifndef SCENE_RUN_INDEX_H
#define SCENE_RUN_INDEX_H

#include "sim/analysis/facts/run_facts.h"
#include "sim/base/pager.h"
#include "sim/trace/client_end.h"
#include "sim/trace/fault.h"
#include "sim/trace/trace.h"
#include "viz/scene/decisive.h"
#include "viz/scene/watched.h"

#define TRAFFIC_BIN ((SimSpan)250 * SIM_MS)

typedef struct IndexEntry {
    uint64_t seq;
    SimTime time;
    HostId host;   /* HOST_NONE if the record concerns the whole run */
    HostId to;     /* the node that a client sent its request to; otherwise HOST_NONE */
    uint32_t call; /* an ID that a request shares with its reply; 0 for other records */
    bool is_end;   /* the record ends the request */
    ClientEnd end; /* how the request ended */
} IndexEntry;

typedef ARRAY_OF(IndexEntry) IndexEntries;

typedef struct ClientEvent { /* the end of a client operation */
    uint64_t seq;
    SimTime time;
    HostId client;
    ClientOperation operation;
} ClientEvent;

typedef struct ClientAck { /* a write of a workload was acknowledged */
    uint64_t seq;
    HostId client;
    uint32_t number; /* counts the client's acknowledged writes from 1 */
} ClientAck;

typedef struct Redirect { /* a MOVED or ASK that a cluster client received */
    uint64_t seq;
    SimTime time;
    HostId client, by;
    bool ask;  /* ASK if true, MOVED if false */
    HostId to; /* the node that the redirect names */
    uint16_t slot;
} Redirect;

typedef struct KeysMoved { /* how many keys were migrated with one slot */
    uint64_t seq;
    SimTime time;
    uint32_t keys;
    HostId from, to;
} KeysMoved;

typedef struct SlotTouch { /* a client accessed a key of this slot */
    uint64_t seq;
    SimTime time;
    uint16_t slot;
} SlotTouch;

typedef struct KeySet { /* a hash set of key hashes, at most half full; 0 is an empty entry */
    ARRAY_OF(uint64_t) places;
    uint32_t count;
} KeySet;

typedef struct StreamMark { /* a host's replication offset has grown */
    uint64_t seq, cause;    /* the record, and its cause (0 if none) */
    uint64_t offset;
    SimTime time;
    uint32_t grown; /* increase of the offset, in bytes */
    HostId host;
} StreamMark;

typedef struct TrafficBin { /* cluster bus messages sent in one interval of length TRAFFIC_BIN */
    uint32_t messages;
    uint64_t bytes;
} TrafficBin;

/* A question to the learner (a PREDICT record). An OUTCOME, or else the next STEP at a later time, gives the answer. */
typedef struct IndexQuestion {
    /* Record numbers, or 0: the question, the record that reveals its answer, and the next failed expectation. */
    uint64_t seq, told, missed;
    SimTime time, told_at;
    uint8_t answer; /* the right choice, from 1; 0 if no choice is right, or if not known yet */
    bool is_judged; /* the right answer depends on the run; the script did not state it */
    bool is_held;   /* the script reveals the answer explicitly, not at its next step */
} IndexQuestion;

/* The contents of one REAL_CLIENTS record: the activity of a real client (real.h) at one node. */
typedef struct RealTold {
    uint64_t seq;
    SimTime time;
    uint32_t connections, answers, redirects, errors, lost, waiting;
    SimSpan waits;
} RealTold;

typedef struct RealPair {
    uint32_t program; /* the real client program, as an index into RealIndex.programs */
    HostId to;
    ARRAY_OF(RealTold) told;
} RealPair;

typedef struct RealProgram {
    uint64_t seq; /* the first record that names this real client program */
    char name[24];
} RealProgram;

typedef struct RealIndex {
    ARRAY_OF(RealProgram) programs;
    ARRAY_OF(RealPair) pairs;
} RealIndex;

typedef struct Metrics Metrics;
typedef struct HeatCache HeatCache;
typedef struct Measured Measured;

typedef struct RunIndex {
    uint64_t seq;          /* the last record that has been indexed */
    uint64_t limit;        /* later records are not read yet; 0: no limit */
    const Pager *pager;    /* that of the trace, for the lists that grow with every request */
    Metrics *measure;      /* the clients' metrics; NULL before the first update */
    const RunFacts *facts; /* the run's outages, faults and migrations; not owned */
    HeatCache *heat;       /* cached request counts for the heat map of the slots */
    Measured *measured;    /* cached tables and series of metrics for the panels */
    IndexEntries steps;    /* the STEP records, which divide a script's narration */
    IndexEntries reasons;  /* the nodes' decisions that the tab "Why?" can explain */
    IndexEntries calls;    /* the records of commands, and of single requests and their replies */
    IndexEntries orders;   /* the operator's CLUSTER and MIGRATE commands, and their replies */
    PAGED_ARRAY_OF(ClientEvent) clients;
    /* The record at which a workload's first read ended; 0 if there is none. */
    uint64_t first_read;
    ClientParts parts;
    PAGED_ARRAY_OF(Redirect) redirects;
    IndexEntries rests;    /* when workloads became idle (is_end is set) or resumed */
    IndexEntries paces;    /* the PACE records, by which a script sets the playback speed */
    IndexEntries pictures; /* the PICTURE records: illustrations that a script displays */

    PAGED_ARRAY_OF(ClientAck) acks;
    ARRAY_OF(uint32_t) acked_of; /* by HostId: the number of acknowledged writes so far */
    ARRAY_OF(KeysMoved) moves;
    PAGED_ARRAY_OF(SlotTouch) touches;
    /* The `touches` that may name a new key: those of single commands, and each key's first acked workload write. */
    ARRAY_OF(SlotTouch) namers;
    KeySet written;           /* keys that workloads have written */
    KeySet ordered;           /* keys written by individual commands, not by workloads */
    ARRAY_OF(SlotTouch) keys; /* the first write of each key */
    PAGED_ARRAY_OF(StreamMark) stream;
    ARRAY_OF(uint64_t) host_offset; /* by HostId: the last replication offset */
    PAGED_ARRAY_OF(TrafficBin) traffic;

    ARRAY_OF(HostId) alone; /* servers without cluster mode: their keys have no slots */
    ARRAY_OF(IndexQuestion) questions;
    RealIndex real;
    RecordLists records;
    DecisiveIndex decisive;
    WatchedIndex watched;
} RunIndex;

void run_index_deinit(RunIndex *index);
/* Indexes the records added since the last call, up to index->limit. Starts afresh if the trace has become shorter. */
void run_index_update(RunIndex *index, const Trace *trace);
/* Empties the index. Call it after the trace was truncated. */
void run_index_clear(RunIndex *index);

void run_index_touch(RunIndex *index,
                     const TraceRecord *record); /* indexes the slot and key of a request */

void run_index_real(RunIndex *index, const TraceRecord *record); /* indexes a REAL_CLIENTS record */
void run_index_real_clear(RunIndex *index);

/* run_index_warm allocates the cache of the slots' heat map (RunIndex.heat), and run_index_cool frees it. */
void run_index_warm(RunIndex *index);
void run_index_cool(RunIndex *index);
/* run_index_keep allocates the panels' cache of metrics (RunIndex.measured), and run_index_drop frees it. */
void run_index_keep(RunIndex *index);
void run_index_drop(RunIndex *index);

/* Finds the client operations that ended from time `from` up to record `seq`. Returns the index of the first in
 * RunIndex.clients, and sets *end to the index after the last. */
uint32_t run_index_clients(const RunIndex *index, uint64_t seq, SimTime from, uint32_t *end);
/* Finds the redirects from time `from` up to record `seq`: entries [return value, *end) of RunIndex.redirects. */
uint32_t run_index_redirects(const RunIndex *index, uint64_t seq, SimTime from, uint32_t *end);
/* How many writes of the client's workload were acknowledged up to record `seq`. */
uint32_t run_index_acked(const RunIndex *index, uint64_t seq, HostId client);
/* Returns the script's question that was last asked or answered up to record `seq`. Returns NULL if there is none, or
 * if the script has begun a later step since the answer. */
const IndexQuestion *run_index_question(const RunIndex *index, uint64_t seq);
/* Returns the last of `entries` for `host` (HOST_NONE: any host) up to record `seq`; NULL if there is none. */
const IndexEntry *run_index_last(const IndexEntries *entries, uint64_t seq, HostId host);

#endif
