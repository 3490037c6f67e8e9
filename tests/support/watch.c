/* watch.c -- reads the trace of a fixture. */
#include "tests/support/watch.h"

#include "sim/trace/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

uint64_t watch_mark(const Fixture *fixture)
{
    return trace_count(sim_trace(fixture->sim));
}

bool watch_first(const Fixture *fixture, uint64_t mark, TraceType type, HostId host,
                 TraceRecord *record)
{
    const Trace *trace = sim_trace(fixture->sim);
    for (uint64_t seq = mark + 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, record);
        if (record->type == type && (host == HOST_NONE || record->host == host)) return true;
    }
    *record = (TraceRecord){0};
    return false;
}

uint32_t watch_count(const Fixture *fixture, uint64_t mark, TraceType type, HostId host)
{
    TraceRecord record;
    uint32_t count = 0;
    while (watch_first(fixture, mark, type, host, &record)) {
        mark = record.seq;
        count++;
    }
    return count;
}

SimTime watch_until(Fixture *fixture, uint64_t mark, TraceType type, HostId host, SimSpan limit)
{
    TraceRecord record;
    SimTime end = sim_now(fixture->sim) + limit;
    for (;;) {
        if (watch_first(fixture, mark, type, host, &record)) return record.time;
        mark = watch_mark(fixture);
        if (sim_now(fixture->sim) >= end) return 0;
        sim_run_to_notice(fixture->sim, end);
    }
}

SimTime watch_migration(const Fixture *fixture, uint64_t mark, HostId host, const char *state)
{
    char text[300], end[60];
    TraceRecord record;
    snprintf(end, sizeof(end), ": %s", state);
    while (watch_first(fixture, mark, TRACE_LOGGED, host, &record)) {
        snprintf(text, sizeof(text), "%.*s", (int)record.u.LOGGED.text.size,
                 record.u.LOGGED.text.chars);
        mark = record.seq;
        if (strstr(text, "Slot migration") && strstr(text, end)) return record.time;
    }
    return 0;
}

Belief watch_self(const Fixture *fixture, HostId host)
{
    Belief own;
    sim_belief(fixture->sim, host, sim_host_node(fixture->sim, host), &own);
    return own;
}

bool watch_is_primary(const Fixture *fixture, HostId host)
{
    return (watch_self(fixture, host).flags & FLAG_PRIMARY) != 0;
}

HostId watch_primary_of(const Fixture *fixture, HostId host)
{
    Belief own = watch_self(fixture, host);
    return own.known && own.primary != NODE_NONE ? sim_node_host(fixture->sim, own.primary)
                                                 : HOST_NONE;
}

int64_t watch_number(const char *reply)
{
    return reply[0] == ':' ? strtoll(reply + 1, NULL, 10) : -1;
}
