/* measure.h -- what clients got from a run, and what the nodes had to do for it, in numbers.
 *
 * Made from the records of a trace alone. Give it the trace whenever that has grown; then ask for any
 * time of the run, forwards or back:
 *
 *     Measure *measure = measure_create();
 *     measure_read(measure, trace);
 *     MeasureRow row = measure_row(measure, MEASURE_ALL, 0, now - SIM_SEC, now);   the last second
 *     measure_table(measure, MEASURE_SLOT, now - SIM_SEC, now, &rows);             its slots
 *     measure_sort_busiest(&rows);                                                 the hottest first
 *     measure_series(measure, MEASURE_ALL, 0, now - 60 * SIM_SEC, now, SIM_SEC, &rows);   by second
 *
 * Times are rounded down to eighths of a second (measure_tick; longer ones in runs of hours), so an
 * answer stays the same until the next eighth: whoever draws it need not ask more often. When `to` is the
 * end of the trace or later, nothing is left out. Memory is bounded, whatever the run. */
#ifndef MEASURE_MEASURE_H
#define MEASURE_MEASURE_H

#include "sim/measure/stretches.h"
#include "sim/trace/trace.h"

typedef enum MeasureKind {
    MEASURE_ALL,    /* all clients together; number 0 */
    MEASURE_CLIENT, /* number: HostId */
    MEASURE_NODE,   /* number: HostId */
    MEASURE_SLOT
} MeasureKind;

/* What is counted beside the operations that ended well. An operation of a client with a weight counts
 * as so many; what happens on its way (from `moved` on) counts once.
 *
 * An operation that failed is one of the first three. So is one that has waited for a second or longer
 * at the end of the trace: it counts from the moment at which that second was over. */
/* clang-format off */
#define MEASURE_COUNTS(V) \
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

typedef struct MeasureRow {
    uint32_t number;     /* of the client, node or slot */
    SimTime from;        /* of a series */
    uint64_t operations; /* that ended well: a value or nothing there, an acknowledged write */
#define COUNT(name) uint64_t name;
    MEASURE_COUNTS(COUNT)
#undef COUNT
    uint64_t failed;  /* operations: denied, unknown and unanswered */
    SimSpan p50, p99; /* how long those took that ended well, as their client saw it; within 0.4% */
    /* CLIENT, SLOT, ALL: somebody waited in vain, for an operation that failed in the end, took a
     * second and more, or is pending. NODE: it did not run, or said cluster_state:fail after it had once said ok. */
    SimSpan without_service;
    SimSpan lag; /* NODE, ALL: the longest time for which a replica lacked a write */
} MeasureRow;

typedef struct MeasureRows {
    MeasureRow *items;
    uint32_t count, capacity;
} MeasureRows;

/* What happened to the cluster meanwhile, for whoever draws or lists the measures over time. */
typedef enum MarkKind {
    MARK_FAULT,    /* a process is down or stopped, the network is cut or worse */
    MARK_TAKEOVER, /* a replica becomes the primary */
    MARK_OPERATION /* an operator's work, as "reshard" */
} MarkKind;

typedef struct Mark {
    SimTime from, to; /* SIM_TIME_NEVER: it has not ended; a takeover has no length */
    MarkKind kind;
    HostId host;   /* FAULT of a process, TAKEOVER; else HOST_NONE */
    char text[64]; /* "n1 is down" */
} Mark;

typedef struct Measure Measure; /* opaque; sim/measure/measure.c */

Measure *measure_create(void);
void measure_destroy(Measure *measure);
void measure_clear(Measure *measure); /* to read another trace, or one that was cut */

/* Reads the records that are new since the last time. */
void measure_read(Measure *measure, const Trace *trace);
/* From now on only what these clients and nodes tell counts, as bits of their numbers; NULL: all do. */
void measure_limit(Measure *measure, const uint64_t *hosts);
SimSpan measure_tick(const Measure *measure);
const char *measure_name(const Measure *measure, HostId host); /* of a client or node */
/* The CLIENT or NODE of that name, HOST_NONE; and all their names, "n1, n2 and n3". */
HostId measure_find(const Measure *measure, MeasureKind kind, const char *name);
void measure_list_names(const Measure *measure, MeasureKind kind, Text *out);
/* In the order in which they began. */
const Mark *measure_marks(const Measure *measure, uint32_t *count);
bool measure_has_clients(const Measure *measure); /* there are client machines */
/* Between which moments operations of workloads ended or were pending; false when none did. */
bool measure_active(const Measure *measure, SimTime *from, SimTime *to);
bool measure_has_reads(const Measure *measure);
/* Whoever reads a trace from a file says whether its workloads read (sim_recorded_reads): old traces do
 * not tell that. */
void measure_expect_reads(Measure *measure, bool reads);
/* What the trace does not tell, and what to do about it: a sentence a line; nothing when all is there. */
void measure_missing(const Measure *measure, Text *lines);
/* Is this part of a row in the trace? Otherwise it is 0. */
bool measure_has_operations(const Measure *measure); /* level 1: all but the next */
bool measure_has_traffic(const Measure *measure);    /* level 2: bus_bytes */
/* Level 2, and large clusters at level 1 while clients work: lag. */
bool measure_has_lag(const Measure *measure);

/* One client, node or slot, or all. A row of zeros when nothing happened. */
MeasureRow measure_row(const Measure *measure, MeasureKind kind, uint32_t number, SimTime from,
                       SimTime to);
/* All clients, all nodes, or the slots that were asked for, by number; *rows is replaced. */
void measure_table(const Measure *measure, MeasureKind kind, SimTime from, SimTime to,
                   MeasureRows *rows);
/* The same for each span of time that begins between the two; *rows is replaced. */
void measure_series(const Measure *measure, MeasureKind kind, uint32_t number, SimTime from,
                    SimTime to, SimSpan span, MeasureRows *rows);
/* How long some running node said cluster_state:fail, after all had once said ok. */
SimSpan measure_down(const Measure *measure, SimTime from, SimTime to);
/* When it was without service; *gaps is replaced. */
void measure_gaps(const Measure *measure, MeasureKind kind, uint32_t number, Stretches *gaps);
/* The most operations first, equal ones by number. */
void measure_sort_busiest(MeasureRows *rows);

#endif
