/* trial.h -- clusters that are treated as the measured one was.
 *
 * A measurement used one cluster for all of its runs: after each, everything came together again, and the next one
 * began at a random phase of the timers. What nodes remember of the run before (protocol.md §6.14) is in the data. */
#ifndef REAL_FIDELITY_TRIAL_H
#define REAL_FIDELITY_TRIAL_H

#include "sim/base/rng.h"
#include "sim/trace/record.h"
#include "tests/real/fidelity/series.h"
#include "tests/support/watch.h"

#define TRIAL_HOSTS_MAX 16

typedef struct Trial {
    Series series;
    bool has_quick_ack; /* the kernel did not delay acknowledgements */
    Fixture fixture;
    Rng rng;
    /* Of the run under way. */
    uint64_t mark;
    SimTime start;
    HostId primaries[TRIAL_HOSTS_MAX]; /* at its start, in a random order */
} Trial;

/* One run. False when it does not end as it should. */
typedef bool TrialRun(Trial *trial);

/* `seeds` clusters, each with as many runs as were measured, up to 30. Then the rows of the report;
 * the series is closed. */
void trial_play(Trial *trial, TrialRun *run, uint32_t seeds, const Figure *figures, uint32_t count,
                FidelityReport *report);

/* The clock of the run begins anew. */
void trial_begin(Trial *trial);
double trial_ms(const Trial *trial, SimTime time);
/* Notes when the first such record of this run came, at this host or, with HOST_NONE, at any. Returns these ms. */
double trial_note_first(Trial *trial, const char *key, TraceType type, HostId host);
/* When a host first knew of a FAIL in this run, by itself or from a message; HOST_NONE: any. */
double trial_fail_ms(const Trial *trial, HostId host);
/* The replica of this primary that has the lowest number, apart from `besides`. */
HostId trial_replica_of(const Trial *trial, HostId primary, HostId besides);
uint16_t trial_slot_of(const Trial *trial, HostId primary);
/* Runs until all that run know that the slot has gone to another owner, looking every 10 ms as the measurement did. */
bool trial_await_heir(Trial *trial, HostId old, uint16_t slot);
/* Runs until this host is a replica; notes when, and is false after 10 s. */
bool trial_await_replica(Trial *trial, HostId host, const char *key);

#endif
