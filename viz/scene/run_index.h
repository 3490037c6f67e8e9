/* run_index.h -- where in a trace the steps, calls, reasons and traffic are.
 *
 * Panels that tell of the whole run (Why?, Metrics, Console, the dots of the card) must not read
 * the whole trace in every frame: whoever owns the trace carries the index on as it grows, each
 * record is looked at once. All lists are in the order of the trace, so "up to now" is a prefix. */
#ifndef SCENE_RUN_INDEX_H
#define SCENE_RUN_INDEX_H

#include "sim/analysis/facts/run_facts.h"
#include "sim/base/array.h"
#include "sim/trace/client_end.h"
#include "sim/trace/fault.h"
#include "sim/trace/trace.h"
#include "viz/scene/record_lists.h"
#include "viz/scene/watched.h"

#define TRAFFIC_BIN ((SimSpan)250 * SIM_MS)
#define STREAM_PING 14u /* bytes of the replication stream while nobody writes, every ten seconds */

typedef struct IndexEntry {
    uint64_t seq;
    SimTime time;
    HostId host;   /* HOST_NONE: the run */
    HostId to;     /* whom a client asked; else HOST_NONE */
    uint32_t call; /* number of the request that is sent or answered here; 0 none */
    bool is_end;   /* answered */
    ClientEnd end; /* how */
} IndexEntry;

typedef ARRAY_OF(IndexEntry) IndexEntries;

typedef struct ClientEvent { /* an operation has ended */
    uint64_t seq;
    SimTime time;
    HostId client;
    ClientOperation operation;
} ClientEvent;

typedef struct ClientAck { /* a write of a workload was acknowledged */
    uint64_t seq;
    HostId client;
    uint32_t number; /* the client's first is 1 */
} ClientAck;

typedef struct Redirect { /* a client that follows the cluster was sent on */
    uint64_t seq;
    SimTime time;
    HostId client, by;
    bool ask;  /* else MOVED */
    HostId to; /* to whom, for which slot */
    uint16_t slot;
} Redirect;

typedef struct KeysMoved { /* with a slot of an operation */
    uint64_t seq;
    SimTime time;
    uint32_t keys;
    HostId from, to;
} KeysMoved;

typedef struct SlotTouch { /* a client asked for a key of this slot */
    uint64_t seq;
    SimTime time;
    uint16_t slot;
} SlotTouch;

typedef struct KeySet { /* hashes of keys, at most half full; 0 is nobody's */
    ARRAY_OF(uint64_t) places;
    uint32_t count;
} KeySet;

typedef struct StreamMark { /* a host's replication offset has grown */
    uint64_t seq, cause;    /* cause: of the record; 0 none */
    uint64_t offset;
    SimTime time;
    uint32_t grown; /* by so many bytes */
    HostId host;
} StreamMark;

typedef struct TrafficBin { /* bus messages sent in one TRAFFIC_BIN */
    uint32_t messages;
    uint64_t bytes;
} TrafficBin;

/* A PREDICT, and the record by which its answer was told: the script's OUTCOME, or else the next
 * STEP at a later time. */
typedef struct IndexQuestion {
    uint64_t seq, told, missed; /* told: 0 not yet; missed: the first EXPECT that failed since */
    SimTime time, told_at;
    uint8_t answer; /* 1..; 0: none of the choices, or not yet known */
    bool is_judged; /* by the run itself: the script could not know the answer */
    bool is_held;   /* an OUTCOME will tell it */
} IndexQuestion;

/* Real clients (real.h): what was told of a program and a node, at each time. */
typedef struct RealTold {
    uint64_t seq;
    SimTime time;
    uint32_t connections, answers, redirects, errors, lost, waiting;
    SimSpan waits;
} RealTold;

typedef struct RealPair {
    uint32_t program; /* its place in RealIndex.programs */
    HostId to;
    ARRAY_OF(RealTold) told;
} RealPair;

typedef struct RealProgram {
    uint64_t seq; /* since when it is known */
    char name[24];
} RealProgram;

typedef struct RealIndex {
    ARRAY_OF(RealProgram) programs;
    ARRAY_OF(RealPair) pairs;
} RealIndex;

typedef struct Metrics Metrics;     /* sim/analysis/metrics/metrics.h */
typedef struct HeatCache HeatCache; /* viz/scene/heat.c */
typedef struct Measured Measured;   /* viz/scene/measured.c */

typedef struct RunIndex {
    uint64_t seq;          /* looked at up to here */
    uint64_t limit;        /* later records are not read yet; 0: no limit */
    Metrics *measure;      /* what clients got, in numbers; NULL before the first look */
    const RunFacts *facts; /* those of `measure` */
    HeatCache *heat;       /* of the last seconds that were asked for */
    Measured *measured;    /* and other numbers of them */
    IndexEntries steps;    /* STEP */
    IndexEntries reasons;  /* what Why? explains */
    IndexEntries calls;  /* COMMAND, CALL_SENT, CALL_REPLIED; REQUEST_SENT and _ENDED of clients */
    IndexEntries orders; /* of them those of an operator: CLUSTER ..., MIGRATE ... */
    ARRAY_OF(ClientEvent) clients;
    uint64_t
        first_read; /* the first record that tells of reads; 0: writes only, as in old traces */
    ClientParts parts;
    ARRAY_OF(Redirect) redirects;
    IndexEntries rests;    /* WORKLOAD_RESTS; is_end: it asks nothing more */
    IndexEntries paces;    /* PACE */
    IndexEntries pictures; /* PICTURE */

    ARRAY_OF(ClientAck) acks;
    ARRAY_OF(uint32_t) acked_of; /* by HostId: so many of its writes so far */
    ARRAY_OF(KeysMoved) moves;
    ARRAY_OF(SlotTouch) touches;
    ARRAY_OF(SlotTouch) namers; /* of them those that may tell a key for the first time */
    KeySet written;             /* by workloads */
    KeySet ordered;             /* by single commands */
    ARRAY_OF(SlotTouch) keys;   /* written for the first time */
    ARRAY_OF(StreamMark) stream;
    ARRAY_OF(uint64_t) host_offset; /* by HostId: the last one */
    ARRAY_OF(TrafficBin) traffic;

    ARRAY_OF(HostId) alone; /* servers without cluster mode: their keys have no slots */
    ARRAY_OF(IndexQuestion) questions;
    RealIndex real;
    RecordLists records;
    WatchedIndex watched;
} RunIndex;

void run_index_deinit(RunIndex *index);
/* Reads the new records up to `limit`, or starts again if the trace is shorter. Every part can be queried
 * afterwards. */
void run_index_update(RunIndex *index, const Trace *trace);
/* Forgets everything: after the trace was cut and grown again. */
void run_index_clear(RunIndex *index);

void run_index_touch(RunIndex *index,
                     const TraceRecord *record); /* run_touches.c, for run_index.c */

void run_index_real(RunIndex *index, const TraceRecord *record); /* real.c */
void run_index_real_clear(RunIndex *index);

/* heat.c: room for its sums; forgets them. */
void run_index_warm(RunIndex *index);
void run_index_cool(RunIndex *index);
void run_index_keep(RunIndex *index); /* measured.c: the same */
void run_index_drop(RunIndex *index);

/* How many marks of the stream lie at or before record `seq`. */
uint32_t run_index_stream(const RunIndex *index, uint64_t seq);
/* The events of clients in the span that ends at `time` and record `seq`: index of the first, and
 * of the one after the last. */
uint32_t run_index_clients(const RunIndex *index, uint64_t seq, SimTime from, uint32_t *end);
/* The same for redirections. */
uint32_t run_index_redirects(const RunIndex *index, uint64_t seq, SimTime from, uint32_t *end);
/* How many writes of the client's workload were acknowledged up to record `seq`. */
uint32_t run_index_acked(const RunIndex *index, uint64_t seq, HostId client);
/* The question that was asked or answered last up to record `seq`; NULL when there is none
 * or a later step has begun since its answer. */
const IndexQuestion *run_index_question(const RunIndex *index, uint64_t seq);
/* The last entry of that host (HOST_NONE: any) up to record `seq`; NULL when there is none. */
const IndexEntry *run_index_last(const IndexEntries *entries, uint64_t seq, HostId host);

#endif
