/* requests.h -- This module logs the requests of clients by sending time, and reports their state at any time of the
 * run. The log grows with the run, so a Metrics keeps it only after requests_enable. At the end of a trace it agrees
 * with impact.h, which counts requests that have waited for a second as failed. */
#ifndef ANALYSIS_METRICS_REQUESTS_H
#define ANALYSIS_METRICS_REQUESTS_H

#include "sim/analysis/metrics/metrics.h"

#define ALL_CLIENTS UINT32_MAX

typedef struct RequestTotals {
    uint64_t served, waiting, failed; /* these add up to all requests sent so far */
    uint64_t hanging; /* waiting requests that were sent at least 250 ms (WAITING_MIN) ago */
} RequestTotals;

typedef enum RequestClass {
    REQUESTS_FAILED,
    REQUESTS_DELAYED, /* served or waiting; took WAITING_MIN or more, or waited for its server to recover */
    REQUESTS_PAUSED, /* held up by a server's pause of clients, but for less than WAITING_MIN */
    REQUESTS_SERVED,
    REQUEST_CLASS_COUNT
} RequestClass;

typedef struct RequestBin {
    uint64_t counts[REQUEST_CLASS_COUNT];
} RequestBin;

typedef struct RequestClient {
    uint32_t number; /* the client's number in metrics queries of kind METRIC_CLIENT */
    const char *name;
    uint64_t affected; /* requests that have failed or were delayed, in all records so far */
} RequestClient;

void requests_enable(Metrics *metrics); /* call before the first record is read */

/* Counts the simulated and real clients that have sent requests. The parameter `client` of the following functions is
 * an index below that count, or ALL_CLIENTS. */
uint32_t requests_client_count(const Metrics *metrics);
RequestClient requests_client(const Metrics *metrics, uint32_t client);

RequestTotals requests_totals(const Metrics *metrics, uint32_t client, SimTime now);
/* Divides `window` into `count` equal intervals, and counts in `bins` the requests sent in each, by outcome. A request
 * that has been waiting for WAITING_MIN at `now` counts as delayed, whatever its result will be. */
void requests_add_bins(const Metrics *metrics, uint32_t client, Stretch window, SimTime now,
                       RequestBin *bins, uint32_t count);

/* Returns the longest time for which a server paused writes or all commands. A pause still in force is ignored. */
SimSpan requests_longest_pause(const Metrics *metrics);

#endif
