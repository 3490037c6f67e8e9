/* usage.h -- This module counts the commands, traffic and CPU time of a server, for INFO. It keeps totals, and computes
 * rates over the last 1.6 s (redis-server 7.0: trackInstantaneousMetric). */
#ifndef SERVER_USAGE_H
#define SERVER_USAGE_H

#include "sim/base/text/text.h"
#include "sim/base/time.h"

typedef struct Server Server;
typedef struct NodeEnv NodeEnv;

typedef struct UsageTotals {
    uint64_t commands, in, out, repl_in, repl_out; /* all but `commands` are in bytes */
} UsageTotals;

typedef struct UsageSample {
    SimTime time;
    UsageTotals totals;
} UsageSample;

#define USAGE_SAMPLES 17 /* samples for the rates in INFO; they enclose 16 intervals of 100 ms */

typedef struct Usage { /* the usage counters of one Server */
    uint64_t in, out, reads, writes;
    /* The bytes received and sent for Valkey's atomic slot migrations; the server's traffic totals include them. */
    uint64_t slots_in, slots_out;
    SimSpan work, sockets; /* CPU time used for everything but socket I/O, and for socket I/O */
    uint64_t memory_peak;
    uint64_t over_limit; /* connections closed by client-output-buffer-limit */
    uint64_t denied_logins, denied_commands, denied_keys, denied_channels; /* ACL denials so far */
    UsageSample samples[USAGE_SAMPLES]; /* a ring buffer with one sample per cron tick */
    uint32_t next;
} Usage;

void usage_on_cron(Server *server, const NodeEnv *env);
void usage_note_peak(Server *server);
void usage_note_over_limit(Server *server);
UsageTotals usage_totals(const Server *server);
/* Returns the commands and bytes per second over the last 1.6 s, for the instantaneous_* fields of INFO. */
UsageTotals usage_rates(const Server *server, const NodeEnv *env);

#endif
