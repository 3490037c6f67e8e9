/* trial.h -- A Trial repeats a measurement of real servers on simulated clusters, in the way in which it was made.
 *
 * A measurement used one cluster for all of its runs: after each, the cluster recovered, and the next run began at a
 * random phase of the timers. So the data include what nodes remember of the previous run (protocol.md §6.14). */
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
    /* The trace position and the time at which the current run began. */
    uint64_t mark;
    SimTime start;
    HostId primaries[TRIAL_HOSTS_MAX]; /* at the start of the current run, in a random order */
    uint32_t partitions, lost_elections;
} Trial;

/* Plays one run of the measurement. Returns false if it does not end as it should. */
typedef bool TrialRun(Trial *trial);

/* Simulates `seeds` clusters, each with as many runs as were measured, up to 30. Then adds the rows to the report, and
 * closes the series. */
void trial_play(Trial *trial, TrialRun *run, uint32_t seeds, const Figure *figures, uint32_t count,
                FidelityReport *report);

/* Makes the current moment the start of the run, from which times are measured and records are searched. */
void trial_begin(Trial *trial);
double trial_ms(const Trial *trial, SimTime time);
/* Stores under `key`, and returns, the ms until the run's first record of this type at `host` (HOST_NONE: any host). */
double trial_note_first(Trial *trial, const char *key, TraceType type, HostId host);
/* Returns the ms until `host` (HOST_NONE: any) first marked a node FAIL or received a FAIL message; 0 if it has not. */
double trial_fail_ms(const Trial *trial, HostId host);
/* The replica of this primary that has the lowest number, apart from `besides`. */
HostId trial_replica_of(const Trial *trial, HostId primary, HostId besides);
uint16_t trial_slot_of(const Trial *trial, HostId primary);
/* Runs until all running nodes know the slot's successor to `old`, polling every 10 ms as the measurement did. */
bool trial_await_heir(Trial *trial, HostId old, uint16_t slot);
/* Runs until the host is a replica, and stores the time under `key`. Returns false 10 s after the start of the run. */
bool trial_await_replica(Trial *trial, HostId host, const char *key);

#endif
