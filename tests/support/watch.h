/* watch.h -- These functions let a test ask when something happened in a Fixture's trace, and what role a node has. */
#ifndef SUPPORT_WATCH_H
#define SUPPORT_WATCH_H

#include "sim/trace/record.h"
#include "tests/support/fixture.h"

/* Returns the current position in the trace. The functions that take a `mark` look only at later records. */
uint64_t watch_mark(const Fixture *fixture);
/* Finds the first record of this type and host (HOST_NONE: any) after `mark`. If none, zeroes *record; returns
 * false. */
bool watch_first(const Fixture *fixture, uint64_t mark, TraceType type, HostId host,
                 TraceRecord *record);
uint32_t watch_count(const Fixture *fixture, uint64_t mark, TraceType type, HostId host);
/* Runs until a record of this type and host follows `mark`. Returns its time, or 0 if `limit` passed first. */
SimTime watch_until(Fixture *fixture, uint64_t mark, TraceType type, HostId host, SimSpan limit);

/* When a host first logs that an atomic slot migration is in this state, after `mark`; 0: never. */
SimTime watch_migration(const Fixture *fixture, uint64_t mark, HostId host, const char *state);

/* Returns what a process believes of itself. The result's `known` is false if the process does not run. */
Belief watch_self(const Fixture *fixture, HostId host);
bool watch_is_primary(const Fixture *fixture, HostId host);
HostId watch_primary_of(const Fixture *fixture, HostId host); /* HOST_NONE if it is no replica */
/* The number in a reply ":5"; -1 for anything else. */
int64_t watch_number(const char *reply);

#endif
