/* metrics.h -- what clients got from a run, and what the nodes had to do for it, in numbers.
 *
 * Made from the records of a trace alone. Give it the trace whenever that has grown; then ask for any
 * time of the run, forwards or back:
 *
 *     Measure *measure = metrics_create();
 *     metrics_read(measure, trace);
 *     MetricsRow row = metrics_row(measure, METRIC_ALL, 0, now - SIM_SEC, now);   the last second
 *     metrics_table(measure, METRIC_SLOT, now - SIM_SEC, now, &rows);             its slots
 *     metrics_sort_busiest(&rows);                                                 the hottest first
 *     metrics_series(measure, METRIC_ALL, 0, now - 60 * SIM_SEC, now, SIM_SEC, &rows);   by second
 *
 * Times are rounded down to eighths of a second (metrics_tick; longer ones in runs of hours), so an
 * answer stays the same until the next eighth: whoever draws it need not ask more often. When `to` is the
 * end of the trace or later, nothing is left out. Memory is bounded, whatever the run. */
#ifndef ANALYSIS_METRICS_METRICS_H
#define ANALYSIS_METRICS_METRICS_H

#include "sim/analysis/facts/stretches.h"
#include "sim/trace/trace.h"

typedef enum MetricKind {
    METRIC_ALL,    /* all clients together; number 0 */
    METRIC_CLIENT, /* number: HostId */
    METRIC_NODE,   /* number: HostId */
    METRIC_SLOT
} MetricKind;

/* What is counted beside the operations that ended well. An operation of a client with a weight counts
 * as so many; what happens on its way (from `moved` on) counts once.
 *
 * An operation that failed is one of the first three. So is one that has waited for a second or longer
 * at the end of the trace: it counts from the moment at which that second was over. */
/* clang-format off */
#define METRIC_COUNTS(V) \
    V(denied)     /* the last word was an error, or no node took it: nothing was executed */ \
    V(unknown)    /* writes without an answer: perhaps executed */ \
    V(unanswered) /* reads without an answer */ \
    V(pending)    /* of the last two: those that still wait at the end of the trace */ \
    V(moved)      /* sent on by MOVED */ \
    V(asked)      /* sent on by ASK */ \
    V(refused)    /* connections that nobody accepted */ \
    V(closed)     /* connections that the server closed, or that were lost */ \
    V(bus_bytes)  /* NODE, ALL: sent on the cluster bus; level 2 */
/* clang-format on */

typedef struct MetricsRow {
    uint32_t number;     /* of the client, node or slot */
    SimTime from;        /* of a series */
    uint64_t operations; /* that ended well: a value or nothing there, an acknowledged write */
#define COUNT(name) uint64_t name;
    METRIC_COUNTS(COUNT)
#undef COUNT
    uint64_t failed;  /* operations: denied, unknown and unanswered */
    SimSpan p50, p99; /* how long those took that ended well, as their client saw it; within 0.4% */
    /* CLIENT, SLOT, ALL: somebody waited in vain, for an operation that failed in the end, took a
     * second and more, or is pending. NODE: it did not run, or said cluster_state:fail after it had once said ok. */
    SimSpan without_service;
    SimSpan outage;     /* CLIENT, ALL: sim/analysis/facts/outages.h; otherwise without_service */
    uint64_t discarded; /* NODE, ALL: acknowledged writes */
    SimSpan lag;        /* NODE, ALL: the longest time for which a replica lacked a write */
} MetricsRow;

typedef struct MetricsRows {
    MetricsRow *items;
    uint32_t count, capacity;
} MetricsRows;

/* What happened to the cluster meanwhile, for whoever draws or lists the measures over time. */
typedef enum AnnotationKind {
    ANNOTATION_FAULT,    /* sim/trace/fault.h */
    ANNOTATION_FAILOVER, /* a replica becomes the primary */
    ANNOTATION_OPERATION /* an operator's work, as "reshard" */
} AnnotationKind;

typedef struct Annotation {
    SimTime from, to; /* SIM_TIME_NEVER: it has not ended; a takeover has no length */
    AnnotationKind kind;
    HostId host;     /* FAULT of a process, TAKEOVER; else HOST_NONE */
    char text[64];   /* "n1 killed" */
    bool is_planned; /* FAULT: a planned stop, which does not count as a fault */
} Annotation;

typedef struct Metrics Metrics; /* opaque; sim/analysis/metrics/metrics.c */

Metrics *metrics_create(void);
/* Keeps only the sums of the whole run, in little memory. It has no annotations and no tables, and its only row is
 * metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER). */
Metrics *metrics_create_totals(void);
void metrics_destroy(Metrics *measure);
void metrics_clear(Metrics *measure); /* to read another trace, or one that was cut */

/* Reads the records that are new since the last time. */
void metrics_read(Metrics *measure, const Trace *trace);
/* Reads the next record of `trace`, which the caller has decoded. Call metrics_read or metrics_settle before the next
 * question. */
void metrics_take(Metrics *measure, const Trace *trace, const TraceRecord *record);
/* Prepares the answers from the records taken so far, as if the trace ended just before the next one. Until all
 * are taken, an operation that ends in a later record is missing. */
void metrics_settle(Metrics *measure, const Trace *trace);
/* From now on only what these clients and nodes tell counts, as bits of their numbers; NULL: all do. */
void metrics_limit(Metrics *measure, const uint64_t *hosts);
SimSpan metrics_tick(const Metrics *measure);
const char *metrics_name(const Metrics *measure, HostId host); /* of a client or node */
/* The CLIENT or NODE of that name, HOST_NONE; and all their names, "n1, n2 and n3". */
HostId metrics_find(const Metrics *measure, MetricKind kind, const char *name);
void metrics_list_names(const Metrics *measure, MetricKind kind, Text *out);
/* Real clients are programs, not hosts. Each has a number for metrics_row and metrics_gaps of METRIC_CLIENT. */
uint32_t metrics_program_count(const Metrics *measure);
const char *metrics_program(const Metrics *measure, uint32_t index, uint32_t *number);
/* Of the records so far. Its faults are those of the annotations of kind ANNOTATION_FAULT, in the same order. */
const struct RunFacts *metrics_facts(const Metrics *measure);
/* In the order in which they began. */
const Annotation *metrics_annotations(const Metrics *measure, uint32_t *count);
bool metrics_has_clients(const Metrics *measure); /* there are client machines */
/* Between which moments operations of workloads ended or were pending; false when none did. */
bool metrics_active(const Metrics *measure, SimTime *from, SimTime *to);
/* Whoever reads a trace from a file says whether its workloads read (sim_recorded_reads): old traces do
 * not tell that. */
void metrics_expect_reads(Metrics *measure, bool reads);
/* Whether the workloads read, but the trace is too old to record it; and the sentence for that. */
bool metrics_lacks_reads(const Metrics *measure);
#define METRICS_NO_READS                                                                           \
    "This old trace has no reads: only writes are counted. Run the scenario again to see both."
/* What the trace does not tell, and what to do about it: a sentence a line; nothing when all is there. */
void metrics_missing(const Metrics *measure, Text *lines);
/* Is this part of a row in the trace? Otherwise it is 0. */
bool metrics_has_operations(const Metrics *measure); /* level 1: all but the next */
bool metrics_has_traffic(const Metrics *measure);    /* level 2: bus_bytes */
bool metrics_has_discards(const Metrics *measure);   /* trace_has_observations */
/* Level 2, and large clusters at level 1 while clients work: lag. */
bool metrics_has_lag(const Metrics *measure);

/* One client, node or slot, or all. A row of zeros when nothing happened. */
MetricsRow metrics_row(const Metrics *measure, MetricKind kind, uint32_t number, SimTime from,
                       SimTime to);
/* All clients, all nodes, or the slots that were asked for, by number; *rows is replaced. */
void metrics_table(const Metrics *measure, MetricKind kind, SimTime from, SimTime to,
                   MetricsRows *rows);
/* The same for each span of time that begins between the two; *rows is replaced. */
void metrics_series(const Metrics *measure, MetricKind kind, uint32_t number, SimTime from,
                    SimTime to, SimSpan span, MetricsRows *rows);
/* How long some running node that had joined reported cluster_state:fail. */
SimSpan metrics_down(const Metrics *measure, SimTime from, SimTime to);
/* Its outages; *gaps is replaced. */
void metrics_gaps(const Metrics *measure, MetricKind kind, uint32_t number, Stretches *gaps);
/* The most operations first, equal ones by number. */
void metrics_sort_busiest(MetricsRows *rows);

#endif
