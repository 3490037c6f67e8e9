/* metrics.h -- A Metrics measures the throughput, latency and errors of clients, and the load on the nodes. It reads
 * only the records of a trace. Pass it the trace whenever that has grown, and then query any time of the run:
 *
 *     Metrics *measure = metrics_create();
 *     metrics_read(measure, trace);
 *     MetricsRow row = metrics_row(measure, METRIC_ALL, 0, now - SIM_SEC, now);         the last second
 *     metrics_table(measure, METRIC_SLOT, now - SIM_SEC, now, &rows);                   its slots
 *     metrics_sort_busiest(&rows);                                                      the busiest first
 *     metrics_series(measure, METRIC_ALL, 0, now - 60 * SIM_SEC, now, SIM_SEC, &rows);  by second
 *
 * Times are rounded down to ticks of an eighth of a second (metrics_tick; longer in runs of hours), so a view need not
 * query more than once per tick. If `to` is at or after the end of the trace, nothing is left out. Memory use is
 * bounded for any run. */
#ifndef ANALYSIS_METRICS_METRICS_H
#define ANALYSIS_METRICS_METRICS_H

#include "sim/analysis/facts/stretches.h"
#include "sim/trace/trace.h"

typedef enum MetricKind {
    METRIC_ALL,    /* all clients together; queries pass 0 as `number` */
    METRIC_CLIENT, /* one client; queries pass its HostId as `number` */
    METRIC_NODE,   /* one node; queries pass its HostId as `number` */
    METRIC_SLOT
} MetricKind;

/* The counters of a MetricsRow, apart from successful operations. If a client sends only one in N operations in full,
 * each counts N times; redirects and connection events (from `moved` on) count once. A failed operation is in one of
 * the first three counters. So is one that has waited for a second or longer at the end of the trace; it counts from
 * the end of that second. */
/* clang-format off */
#define METRIC_COUNTS(V) \
    V(denied)     /* the final reply was an error, or no node accepted it: not executed */ \
    V(unknown)    /* writes without a reply, which may have been executed */ \
    V(unanswered) /* reads without a reply */ \
    V(pending)    /* unknown or unanswered operations that still wait at the end of the trace */ \
    V(moved)      /* MOVED redirects */ \
    V(asked)      /* ASK redirects */ \
    V(refused)    /* refused connections */ \
    V(closed)     /* connections that the server closed, or that were lost */ \
    V(bus_bytes) /* bytes sent on the cluster bus; for NODE and ALL, at trace level 2 */
/* clang-format on */

typedef struct MetricsRow {
    uint32_t number; /* the HostId or the slot that the row describes */
    SimTime from;    /* the start of the row's time span, in a series */
    /* Successful operations: reads with or without a value, and acknowledged writes. */
    uint64_t operations;
#define COUNT(name) uint64_t name;
    METRIC_COUNTS(COUNT)
#undef COUNT
    uint64_t failed;  /* failed operations: the sum of denied, unknown and unanswered */
    SimSpan p50, p99; /* latency of successful operations as seen by the client, accurate to 0.4% */
    /* For clients and slots: the time spent waiting for operations that failed, took a second or more, or are pending.
     * For a node: the time in which it did not run, or reported cluster_state:fail after having reported ok. */
    SimSpan without_service;
    /* For clients: from the first failed or overdue request until service resumed (outages.h). Else without_service. */
    SimSpan outage;
    uint64_t discarded; /* acknowledged writes that were lost; for METRIC_NODE and METRIC_ALL */
    SimSpan lag;        /* the longest time that a replica lacked a write; for nodes and ALL */
} MetricsRow;

typedef ARRAY_OF(MetricsRow) MetricsRows;

/* An Annotation is an event in the cluster that plots and tables show beside the metrics. */
typedef enum AnnotationKind {
    ANNOTATION_FAULT,    /* an injected fault, such as a crash or a partition */
    ANNOTATION_FAILOVER, /* a replica becomes the primary */
    ANNOTATION_OPERATION /* an administrative operation, such as "reshard" */
} AnnotationKind;

typedef struct Annotation {
    SimTime from, to; /* `to` is SIM_TIME_NEVER until it ends; a failover has no duration */
    AnnotationKind kind;
    HostId host;     /* the host of a process fault or of a failover; otherwise HOST_NONE */
    char text[64];   /* the label, such as "n1 killed" */
    bool is_planned; /* for a fault: the process was stopped on purpose, as for a restart */
    bool is_kill;    /* the label says that the process of `host` was killed */
} Annotation;

typedef struct Metrics Metrics;

Metrics *metrics_create(void);
/* Creates a Metrics that keeps only the sums of the whole run, in little memory. It has no annotations and no tables,
 * and its only row is metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER). */
Metrics *metrics_create_totals(void);
void metrics_destroy(Metrics *measure);
void metrics_clear(Metrics *measure); /* needed before reading another or a truncated trace */

/* Reads the records that are new since the last time. */
void metrics_read(Metrics *measure, const Trace *trace);
/* Reads the next record of `trace`, which the caller has decoded. Call metrics_read or metrics_settle before the next
 * query. */
void metrics_take(Metrics *measure, const Trace *trace, const TraceRecord *record);
/* Makes the records passed to metrics_take so far available to queries, as if the trace ended after them. Operations
 * that end in a later record are not counted yet. */
void metrics_settle(Metrics *measure, const Trace *trace);
/* From now on, counts only the records of the clients and nodes in the bit set `hosts`, or of all if it is NULL. */
void metrics_limit(Metrics *measure, const uint64_t *hosts);
SimSpan metrics_tick(const Metrics *measure);
const char *metrics_name(const Metrics *measure, HostId host);
/* metrics_find returns the client or node with that name, or HOST_NONE. metrics_list_names appends all names of a kind,
 * as in "n1, n2 and n3". */
HostId metrics_find(const Metrics *measure, MetricKind kind, const char *name);
void metrics_list_names(const Metrics *measure, MetricKind kind, Text *out);
/* Returns the number of real clients. To query one as a METRIC_CLIENT, get its number from metrics_program. */
uint32_t metrics_program_count(const Metrics *measure);
const char *metrics_program(const Metrics *measure, uint32_t index, uint32_t *number);
/* Returns the run's faults, failovers and other facts so far. The faults are in the order of their annotations. */
const struct RunFacts *metrics_facts(const Metrics *measure);
/* Returns the annotations in the order in which they began. */
const Annotation *metrics_annotations(const Metrics *measure, uint32_t *count);
bool metrics_has_clients(const Metrics *measure); /* whether the run has client hosts */
/* Finds the period in which operations of workloads ended or were pending. Returns false if there were none. */
bool metrics_active(const Metrics *measure, SimTime *from, SimTime *to);
/* Tells the Metrics whether the scenario's workloads send reads, so that it can warn if an old trace lacks them. */
void metrics_expect_reads(Metrics *measure, bool reads);
/* Returns whether the workloads send reads, but the trace is too old to record them; then show METRICS_NO_READS. */
bool metrics_lacks_reads(const Metrics *measure);
#define METRICS_NO_READS                                                                           \
    "This old trace has no reads: only writes are counted. Run the scenario again to see both."
/* Appends one line, with advice, for each kind of data that the trace lacks; nothing if the trace is complete. */
void metrics_missing(const Metrics *measure, Text *lines);
/* These functions return whether the trace has the data for a part of a MetricsRow. If not, those fields are 0. */
bool metrics_has_operations(const Metrics *measure); /* the counts; from trace level 1 */
bool metrics_has_traffic(const Metrics *measure);    /* bus_bytes; from trace level 2 */
bool metrics_has_discards(const Metrics *measure);   /* `discarded`, the lost writes */
/* Returns whether the trace has replication lag: at level 2, and for large clusters at level 1 while clients run. */
bool metrics_has_lag(const Metrics *measure);

/* Returns the row of one client, node or slot, or of all clients. The row is all zero if nothing happened. */
MetricsRow metrics_row(const Metrics *measure, MetricKind kind, uint32_t number, SimTime from,
                       SimTime to);
/* Replaces *rows with a row for each client, each node, or each slot that had requests, sorted by number. */
void metrics_table(const Metrics *measure, MetricKind kind, SimTime from, SimTime to,
                   MetricsRows *rows);
/* Replaces *rows with a time series: one row for each `span` that begins between `from` and `to`. */
void metrics_series(const Metrics *measure, MetricKind kind, uint32_t number, SimTime from,
                    SimTime to, SimSpan span, MetricsRows *rows);
/* Returns for how long at least one running node that had joined the cluster reported cluster_state:fail. */
SimSpan metrics_down(const Metrics *measure, SimTime from, SimTime to);
/* Replaces *gaps with the outages of one client, node or slot, or of all clients. */
void metrics_gaps(const Metrics *measure, MetricKind kind, uint32_t number, Stretches *gaps);
/* Sorts the rows by descending number of operations, and then by number. */
void metrics_sort_busiest(MetricsRows *rows);

#endif
