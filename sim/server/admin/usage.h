/* usage.h -- what a server has taken in, sent and worked: totals, and rates of the last 1.6 s
 * (redis-server 7.0: trackInstantaneousMetric). For INFO. */
#ifndef SERVER_USAGE_H
#define SERVER_USAGE_H

#include "sim/base/text/text.h"
#include "sim/base/time.h"

typedef struct Server Server;
typedef struct NodeEnv NodeEnv;

typedef struct UsageTotals {
    uint64_t commands, in, out, repl_in, repl_out; /* bytes */
} UsageTotals;

typedef struct UsageSample {
    SimTime time;
    UsageTotals totals;
} UsageSample;

#define USAGE_SAMPLES 17 /* 16 spans of 100 ms */

typedef struct Usage { /* part of a Server */
    uint64_t in, out, reads, writes;
    uint64_t slots_in, slots_out; /* of these bytes, those of Valkey's atomic slot migrations */
    SimSpan work, sockets;        /* of the processor */
    uint64_t memory_peak;
    uint64_t over_limit; /* connections closed by client-output-buffer-limit */
    uint64_t denied_logins, denied_commands, denied_keys, denied_channels; /* by ACL rules */
    UsageSample samples[USAGE_SAMPLES];                                    /* of ticks, in turn */
    uint32_t next;
} Usage;

void usage_on_cron(Server *server, const NodeEnv *env);
void usage_note_peak(Server *server);
void usage_note_over_limit(Server *server);
UsageTotals usage_totals(const Server *server);
/* How much the totals grow in a second. */
UsageTotals usage_rates(const Server *server, const NodeEnv *env);

#endif
