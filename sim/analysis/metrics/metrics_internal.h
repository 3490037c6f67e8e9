/* metrics_internal.h -- the inside of a Metrics, shared by the files of sim/analysis/metrics only.
 *
 *   metrics.c        from records to counts
 *   metrics_table.c  from counts to the answers of metrics.h
 *   impact.c         outage, failed requests and discarded writes (impact.h)
 *   pending.c        operations that have not completed
 *   programs.c       the records of real clients
 *   requests.c       requests by sending time (requests.h)
 *   tally.c          counts over time
 *   tally_store.c    where they are kept
 *   annotations.c          what happened meanwhile */
#ifndef ANALYSIS_METRICS_METRICS_INTERNAL_H
#define ANALYSIS_METRICS_METRICS_INTERNAL_H

#include "sim/analysis/facts/membership.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/analysis/facts/stretches.h"
#include "sim/analysis/metrics/tally.h"
#include "sim/base/bins.h"
#include "sim/base/ids.h"
#include "sim/trace/client_end.h"
#include "sim/trace/fault.h"
#include "sim/trace/lag.h"
#include "sim/trace/state/state.h"

/* A key of a tally is the number of a client, node or slot, and what is counted of it: a bin of times
 * of operations that ended well, or one of METRIC_COUNTS. */
#define WHAT_BITS 12
#define WHAT_MASK ((1u << WHAT_BITS) - 1)
typedef enum What {
    WHAT_BINS_END = BIN_COUNT - 1,
#define COUNT(name) WHAT_##name,
    METRIC_COUNTS(COUNT)
#undef COUNT
        WHAT_END
} What;
_Static_assert(WHAT_END <= 1 << WHAT_BITS, "a key has no place for all that is counted");

#define OF_CLIENT (1u << 12) /* a number of a machine, with this bit when it is a client */
_Static_assert(HOSTS_MAX <= OF_CLIENT, "a key has no place for all machines");

typedef struct Rhythm { /* of a workload, from the operations that have ended */
    bool records_rests, rests, has_begun, has_written;
    SimTime begun, ended; /* the latest */
    SimSpan gap;          /* the longest between two beginnings */
} Rhythm;

typedef struct Machine {
    bool is_client;
    uint32_t weight; /* of its operations; 0 is 1 */
    Stretches vain;  /* without service */
    SimTime since;   /* it is without service now; SIM_TIME_NEVER: it is not */
    Rhythm rhythm;   /* of a client */
    /* of a node */
    bool was_ok;
    Membership membership;
    bool runs, is_ok; /* as counted in Metrics.running and running_ok */

} Machine;

typedef struct
    ProgramMetrics { /* of a real client; their numbers count down from the last one of hosts */
    Text name;
    Stretches vain;
} ProgramMetrics;

typedef struct CallUnderWay { /* a single command */
    uint32_t call;
    SimTime sent;
    HostId client;
    bool is_blocking;
} CallUnderWay;

typedef struct Pending { /* a request that has waited for OVERDUE at the end of the trace */
    SimTime begun;
    uint32_t weight;
    HostId client;
    uint16_t slot; /* SLOT_COUNT: not known */
    uint16_t what; /* WHAT_unknown or WHAT_unanswered */
    bool is_workload;
    bool is_part; /* another request of the same operation counts for the client */
} Pending;

typedef struct SlowOperation { /* it was pending for a time, and has ended */
    SimTime overdue, ended;
    uint32_t weight;
} SlowOperation;

typedef struct MarkPlace { /* a mark that has not ended */
    uint32_t mark;
    uint64_t of;     /* the index of its fault, or the number of its operation */
    bool lost_power; /* never labelled as a restart */
} MarkPlace;

typedef struct RequestLog RequestLog; /* requests.c */

struct Metrics {
    uint64_t seq;         /* records read */
    uint64_t pending_seq; /* ... when `pending` was listed */
    uint64_t *
        totals; /* by What: the counts of METRIC_ALL, instead of the tallies; NULL: not only totals */
    SimTime end;
    uint8_t level;
    bool has_clients, has_discards, has_reads, expects_reads;
    bool lists_pending; /* the trace has the requests that workloads still wait for */
    bool is_limited;
    uint64_t only[BITSET_WORDS_HOSTS]; /* is_limited: whose records count */
    SimTime first, last; /* operations of workloads ended between; first > last: none */
    ARRAY_OF(Machine) machines;
    ARRAY_OF(ProgramMetrics) programs;
    RunFacts facts;
    SimTime real_outage_at; /* of the last record of one that had not ended; SIM_TIME_NEVER */
    Stretches *slots;       /* SLOT_COUNT: without service; NULL while there is none */
    Stretches vain;         /* of all clients */
    uint32_t running,
        running_ok;     /* nodes that have joined; and of them those that say cluster_state:ok */
    bool was_whole;     /* once all did */
    SimTime down_since; /* some do not any more; SIM_TIME_NEVER */
    Stretches down;
    Tally by_machine, by_slot, lag;
    Tally slot_times;  /* the bins of slots, apart: in busy runs they take most room */
    SimTime lag_until; /* the end of the tick in which replicas fall behind now */
    bool has_lag;      /* the trace tells it */
    Lags *lags;
    ClientParts parts;
    uint16_t seen[16]; /* slots of the keys of the present operation */
    uint32_t seen_count;
    ARRAY_OF(CallUnderWay) calls; /* by number */
    ARRAY_OF(SlowOperation) slow; /* of workloads, by their ends; not with only totals */
    ARRAY_OF(Pending) pending;    /* the oldest first */
    /* When the oldest of them began: of all, of workloads, by slot; SIM_TIME_NEVER */
    SimTime since, workload_since, *slot_since; /* the array: NULL until a slot has waited */

    RequestLog *requests; /* NULL: not enabled */
    ARRAY_OF(Annotation) marks;
    ARRAY_OF(MarkPlace) open_marks;
};

/* metrics_table.c: the outages that are over; *since: the one that lasts, or SIM_TIME_NEVER. */
const Stretches *metrics_outages(const Metrics *measure, MetricKind kind, uint32_t number,
                                 SimTime *since);

/* requests.c. All accept a NULL log. */
void request_log_destroy(RequestLog *log);
/* `number` is that of the client. The span of a pending request ends at SIM_TIME_NEVER. `recovered` is when the
 * server that replied last resumed its service, or 0. */
void request_log_add(RequestLog *log, uint32_t number, Stretch span, uint32_t what, uint32_t weight,
                     SimTime recovered);
void request_log_drop_pending(RequestLog *log);
/* Reads a SERVER_CONDITION, which `outline` has not read yet. */
void request_log_take_condition(RequestLog *log, const TraceState *outline,
                                const TraceRecord *record);

/* pending.c */
void pending_begin_call(Metrics *measure, const TraceRecord *record);
SimSpan pending_end_call(Metrics *measure, const TraceRecord *record); /* how long it has taken */
void pending_follow_workload(Rhythm *rhythm, SimTime begun, SimTime ended);
void pending_read(Metrics *measure, const Trace *trace); /* after the records */
/* Appends the counts of the clients or slots from `first` to before `end`, keyed by their numbers; ALL
 * has the number 0. */
void pending_take(const Metrics *measure, MetricKind kind, uint32_t first, uint32_t end,
                  Stretch window, TallyCounts *out);

/* programs.c */
void programs_take(Metrics *measure, const TraceRecord *record);
const Stretches *programs_outages(const Metrics *measure,
                                  uint32_t number); /* NULL: it is no program */
void programs_deinit(Metrics *measure);

/* annotations.c */
void marks_take(Metrics *measure, const TraceRecord *record);

#endif
