/* watch.h -- what the trace of a fixture tells: when something happened first, who is what. */
#ifndef SUPPORT_WATCH_H
#define SUPPORT_WATCH_H

#include "sim/trace/record.h"
#include "tests/support/fixture.h"

/* A place in the trace: what comes later is looked at. */
uint64_t watch_mark(const Fixture *fixture);
/* The first record of this type after `mark`, of this host (HOST_NONE: of any); false and a record
 * of time 0 when there is none. */
bool watch_first(const Fixture *fixture, uint64_t mark, TraceType type, HostId host,
                 TraceRecord *record);
uint32_t watch_count(const Fixture *fixture, uint64_t mark, TraceType type, HostId host);
/* Runs until there is such a record; returns its time, or 0 when `limit` passed first. */
SimTime watch_until(Fixture *fixture, uint64_t mark, TraceType type, HostId host, SimSpan limit);

/* When a host first logs that an atomic slot migration is in this state, after `mark`; 0: never. */
SimTime watch_migration(const Fixture *fixture, uint64_t mark, HostId host, const char *state);

/* What a process believes of itself; not known when it does not run. */
Belief watch_self(const Fixture *fixture, HostId host);
bool watch_is_primary(const Fixture *fixture, HostId host);
HostId watch_primary_of(const Fixture *fixture, HostId host); /* whom it replicates; HOST_NONE */
/* The number in a reply ":5"; -1 for anything else. */
int64_t watch_number(const char *reply);

#endif
