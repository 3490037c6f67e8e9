/* callstats.h -- This module counts the calls of each command and their durations, for INFO commandstats, INFO
 * latencystats and LATENCY HISTOGRAM (redis-server 7.0: server.c, latency.c). A duration is the simulated CPU time of
 * the command (cost.h), without the time for socket I/O. */
#ifndef SERVER_CALLSTATS_H
#define SERVER_CALLSTATS_H

#include "sim/base/array.h"
#include "sim/base/time.h"
#include "sim/commands/command.h"

/* A histogram bucket. As in redis-server, durations with the same first two significant digits share a bucket. */
typedef struct CallBucket {
    SimSpan longest;
    uint64_t count;
} CallBucket;

typedef struct CallStat {
    const CommandRow *row;
    /* The requests that were executed, that were refused before execution, and that were executed with an error. */
    uint64_t calls, rejected, failed;
    SimSpan total;
    ARRAY_OF(CallBucket) buckets; /* the histogram of the command's durations, shortest first */
} CallStat;

typedef ARRAY_OF(CallStat) CallStats; /* in the order of each command's first call */

typedef struct Request Request;

void callstats_called(Request *request, SimSpan duration, bool failed);
void callstats_rejected(Request *request);
void callstats_append(const CallStats *stats, Text *out); /* lines of INFO commandstats */
/* Appends the lines of INFO latencystats. `percentiles` is a list such as "50 99 99.9". */
void callstats_append_latencies(const CallStats *stats, Slice percentiles, Text *out);
void callstats_clear(CallStats *stats, Mem *mem);

#endif
