/* slowlog.h -- This module records slow commands and latency spikes, for SLOWLOG and LATENCY (redis-server 7.0:
 * slowlog.c, latency.c). A duration is the simulated CPU time (cost.h) without socket I/O, because redis-server
 * measures only the call of the command. */
#ifndef SERVER_SLOWLOG_H
#define SERVER_SLOWLOG_H

#include "sim/base/resp/resp.h"
#include "sim/base/time.h"
#include "sim/store/value.h"

/* The most arguments that a slow log entry keeps. If there are more, the last kept one says how many were omitted. */
#define SLOW_ARGUMENTS_MAX 32
#define SLOW_CHARS_MAX     128 /* SLOWLOG cuts longer arguments, and says how many bytes it omits */
#define LATENCY_SAMPLES    160 /* kept per kind of event for LATENCY HISTORY; at most 1 a second */

typedef struct SlowEntry {
    uint64_t id;
    uint64_t time_s; /* when the command finished, in Unix seconds */
    uint64_t duration_us;
    ARRAY_OF(Blob) words;
    char peer[56], name[64];
} SlowEntry;

typedef struct LatencySample {
    uint64_t time_s;
    uint32_t latency_ms;
} LatencySample;

typedef enum LatencyEvent {
    LATENCY_COMMAND,
    LATENCY_FAST_COMMAND,
    LATENCY_FORK,
    LATENCY_EVENTS
} LatencyEvent;

typedef struct LatencySeries {
    ARRAY_OF(LatencySample) samples; /* oldest first */
    uint32_t latency_ms_max;         /* the maximum since the start or LATENCY RESET */
} LatencySeries;

/* The slow log and the latency samples of one Server. */
typedef struct SlowLog {
    ARRAY_OF(SlowEntry) entries; /* oldest first */
    uint64_t next_id;
    LatencySeries series[LATENCY_EVENTS];
} SlowLog;

typedef struct Request Request;
typedef struct Server Server;

/* Adds an executed command to the slow log and to the latency samples, if `duration` reaches their thresholds. */
void slowlog_note(const Request *request, SimSpan duration);
/* Records a latency sample for work other than a command, such as a fork, that lasted `span` from `begun`. */
void slowlog_note_event(Server *server, LatencyEvent event, SimTime begun, SimSpan span);
void slowlog_deinit(SlowLog *log, Mem *mem);

#endif
