/* callstats.h -- how often commands came and how long they took: INFO commandstats, LATENCY
 * HISTOGRAM, INFO latencystats (redis-server 7.0: server.c, latency.c). Times are service times (cost.h) without the
 * socket's part. */
#ifndef SERVER_CALLSTATS_H
#define SERVER_CALLSTATS_H

#include "sim/base/array.h"
#include "sim/base/time.h"
#include "sim/commands/command.h"

/* Durations that two digits cannot tell apart, as redis-server's histograms keep them. */
typedef struct CallBucket {
    SimSpan longest;
    uint64_t count;
} CallBucket;

typedef struct CallStat {
    const CommandRow *row;
    uint64_t calls, rejected, failed; /* executed; refused before; executed, with an error */
    SimSpan total;
    ARRAY_OF(CallBucket) buckets; /* shortest first */
} CallStat;

typedef ARRAY_OF(CallStat) CallStats; /* in the order in which commands first came */

typedef struct Request Request;

void callstats_called(Request *request, SimSpan duration, bool failed);
void callstats_rejected(Request *request);
void callstats_append(const CallStats *stats, Text *out); /* lines of INFO commandstats */
/* Lines of INFO latencystats, for these percentiles: "50 99 99.9". */
void callstats_append_latencies(const CallStats *stats, Slice percentiles, Text *out);
void callstats_clear(CallStats *stats, Mem *mem);

#endif
