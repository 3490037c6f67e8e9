/* metrics_internal.h -- This header defines the inside of a Metrics. Only the files of sim/analysis/metrics include it:
 * metrics.c turns records into counts, and metrics_table.c turns the counts into the answers of metrics.h. */
#ifndef ANALYSIS_METRICS_METRICS_INTERNAL_H
#define ANALYSIS_METRICS_METRICS_INTERNAL_H

#include "sim/analysis/facts/membership.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/analysis/facts/stretches.h"
#include "sim/analysis/metrics/tally.h"
#include "sim/base/pager.h"
#include "sim/base/bins.h"
#include "sim/base/ids.h"
#include "sim/trace/client_end.h"
#include "sim/trace/fault.h"
#include "sim/trace/lag.h"
#include "sim/trace/state/state.h"

/* A counter's key has the number of a client, node or slot in its high bits. This many low bits say what it counts: the
 * successful operations in one latency bin, or one of METRIC_COUNTS, such as MOVED redirects. */
#define WHAT_BITS 12
#define WHAT_MASK ((1u << WHAT_BITS) - 1)
typedef enum What {
    WHAT_BINS_END = BIN_COUNT - 1,
#define COUNT(name) WHAT_##name,
    METRIC_COUNTS(COUNT)
#undef COUNT
        WHAT_END
} What;
static_assert(WHAT_END <= 1 << WHAT_BITS, "a key has no place for all that is counted");

#define OF_CLIENT (1u << 12) /* added to the HostId in a counter's key if the host is a client */
static_assert(HOSTS_MAX <= OF_CLIENT, "a key has no place for all machines");

typedef struct Rhythm { /* the timing of a workload, from the operations that have ended */
    /* `rests` is true while the workload is idle, and `records_rests` if the trace records that at all. */
    bool records_rests, rests, has_begun, has_written;
    SimTime begun, ended; /* the latest start and the latest end of an operation */
    SimSpan gap;          /* the longest time between the starts of two operations */
} Rhythm;

typedef struct Machine {
    bool is_client;
    uint32_t weight; /* N if the client sends only one in N operations in full; 0 means 1 */
    Stretches vain;  /* the periods in which the host gave or got no service */
    SimTime since;   /* the start of its current period without service, or SIM_TIME_NEVER */
    Rhythm rhythm;   /* the timing of its workload; only for a client */
    /* The remaining fields are only for a node. */
    bool was_ok;
    Membership membership;
    bool runs, is_ok; /* it is a running cluster member; it also reports cluster_state:ok */

} Machine;

/* The metrics of a real client. Real clients are numbered downwards from HOSTS_MAX - 1. */
typedef struct ProgramMetrics {
    Text name;
    Stretches vain;
} ProgramMetrics;

typedef struct CallUnderWay { /* a client's single command that awaits its reply */
    uint32_t call;
    SimTime sent;
    HostId client;
    bool is_blocking;
} CallUnderWay;

typedef struct Pending { /* a request that has waited a second or more at the end of the trace */
    SimTime begun;
    uint32_t weight;
    HostId client;
    uint16_t slot; /* SLOT_COUNT if unknown */
    uint16_t what; /* the counter for it: WHAT_unknown for a write, WHAT_unanswered for a read */
    bool is_workload;
    bool is_part; /* a further request of a multi-request operation; counts only for its slot */
} Pending;

typedef struct SlowOperation { /* an operation that took a second or more, and has ended */
    SimTime overdue, ended;
    uint32_t weight;
} SlowOperation;

typedef struct MarkPlace { /* a fault or operation whose annotation has no end yet */
    uint32_t mark;
    uint64_t of;     /* the index of the fault, or the first record of the operation */
    bool lost_power; /* the fault is a power loss, which is never labelled as a quick restart */
} MarkPlace;

typedef struct RequestLog RequestLog; /* the log of all client requests by sending time */

struct Metrics {
    uint64_t seq;         /* number of records read */
    uint64_t pending_seq; /* how many records were read when overdue requests were last listed */
    /* The counts of the whole run, indexed by What, if only totals are kept (metrics_create_totals); otherwise NULL. */
    uint64_t *totals;
    SimTime end;
    uint8_t level;
    bool has_clients, has_discards, has_lost_keys, has_reads, expects_reads;
    bool lists_pending; /* the trace lists the workloads' unanswered requests; old ones do not */
    bool is_limited;
    uint64_t only[BITSET_WORDS_HOSTS]; /* if is_limited, the hosts whose records count */
    /* When the first and the last workload operation ended; first > last if none. */
    SimTime first, last;
    ARRAY_OF(Machine) machines;
    ARRAY_OF(ProgramMetrics) programs;
    RunFacts facts;
    /* When the trace last reported that a real client's outage was still going on, or SIM_TIME_NEVER. */
    SimTime real_outage_at;
    Stretches *slots; /* by slot: its periods without service; NULL until there is one */
    Stretches vain;   /* the periods in which any client was without service */
    /* Running nodes that have joined, and how many report cluster_state:ok. */
    uint32_t running, running_ok;
    bool was_whole;     /* at some time, all running nodes reported cluster_state:ok */
    SimTime down_since; /* since when some node reports cluster_state:fail, or SIM_TIME_NEVER */
    Stretches down;
    Tally by_machine, by_slot, lag;
    /* The latency histogram of each slot. It is a separate Tally, since it is the largest part of a busy run. */
    Tally slot_times;
    SimTime lag_until; /* when the replication lag is to be sampled next */
    bool has_lag;      /* the trace records replication lag */
    Lags *lags;
    ClientParts parts;
    uint16_t seen[16]; /* the slots already counted for the multi-key operation being read */
    uint32_t seen_count;
    ARRAY_OF(CallUnderWay) calls; /* clients' single commands that await a reply, by call number */
    /* The slow operations of workloads, sorted by their ends; empty if only totals are kept. */
    ARRAY_OF(SlowOperation) slow;
    ARRAY_OF(Pending) pending; /* the overdue requests at the end of the trace, the oldest first */
    /* When the oldest pending request began: overall, among workloads, and by slot. SIM_TIME_NEVER if there is none. */
    SimTime since, workload_since, *slot_since; /* slot_since is NULL until a slot has waited */

    RequestLog *requests; /* the log of all requests; NULL unless requests_enable was called */
    ARRAY_OF(Annotation) marks;
    ARRAY_OF(MarkPlace) open_marks;
};

/* Returns the outages that have ended, and sets *since to the start of the current one, or to SIM_TIME_NEVER. */
const Stretches *metrics_outages(const Metrics *measure, MetricKind kind, uint32_t number,
                                 SimTime *since);

/* Frees the log of client requests. Like all request_log functions, it accepts NULL. */
void request_log_set_pager(RequestLog *log, const Pager *pager);
void request_log_destroy(RequestLog *log);
/* Logs a request of the client `number`; `span` ends at SIM_TIME_NEVER while it is unanswered. `recovered` is when the
 * replying server last resumed service, or 0; a request that was sent before then counts as delayed. */
void request_log_add(RequestLog *log, uint32_t number, Stretch span, uint32_t what, uint32_t weight,
                     SimTime recovered);
void request_log_drop_pending(RequestLog *log);
/* Notes when a server's client pause begins or ends. Call it before the SERVER_CONDITION record reaches `outline`. */
void request_log_take_condition(RequestLog *log, const TraceState *outline,
                                const TraceRecord *record);

/* Notes that a client has sent a single command, outside its workload. It is pending until pending_end_call. */
void pending_begin_call(Metrics *measure, const TraceRecord *record);
/* Notes that a client's single command has ended, and returns how long it took; 0 if its start is unknown. */
SimSpan pending_end_call(Metrics *measure, const TraceRecord *record);
void pending_follow_workload(Rhythm *rhythm, SimTime begun, SimTime ended);
/* Rebuilds the list of requests that are overdue at the end of the trace. Call it after reading new records. */
void pending_read(Metrics *measure, const Trace *trace);
/* Appends to *out the counts of the operations that still await a reply, for the clients or slots with numbers in
 * [first, end). For METRIC_ALL, all have the number 0. */
void pending_take(const Metrics *measure, MetricKind kind, uint32_t first, uint32_t end,
                  Stretch window, TallyCounts *out);

/* Counts a record of a real client, which must report its replies, its errors or an outage. */
void programs_take(Metrics *measure, const TraceRecord *record);
/* Returns the outages of the real client with this number, or NULL if there is no such client. */
const Stretches *programs_outages(const Metrics *measure, uint32_t number);
void programs_deinit(Metrics *measure);

/* Begins or ends the annotations (faults, failovers, operations) that the record calls for. */
void marks_take(Metrics *measure, const TraceRecord *record);

#endif
