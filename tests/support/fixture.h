/* fixture.h -- a simulated cluster for tests, benchmarks and the fidelity report: build, ask, wait.
 */
#ifndef SUPPORT_FIXTURE_H
#define SUPPORT_FIXTURE_H

#include "sim/analysis/check/ledger.h"
#include "sim/world/sim.h"

typedef struct FixtureConfig {
    SimConfig sim;                /* seed, level, rules, network */
    NodeConfig node;              /* of every host */
    uint32_t primaries, replicas; /* replicas of each primary */
    SimSpan start;                /* when the first host is started, after the start of the run */
    SimSpan between;              /* and how much later each next one */
    bool formed; /* all start at once, as the cluster that fixture_create makes (CMD_FORM) */
} FixtureConfig;

FixtureConfig fixture_config(uint64_t seed, uint32_t primaries, uint32_t replicas,
                             uint32_t node_timeout_ms);
/* All nodes are of this version, which must exist. */
void fixture_choose_profile(FixtureConfig *config, const char *profile);

typedef struct Fixture {
    Sim *sim;
    uint32_t hosts;
    uint32_t primaries, replicas;
    uint32_t next_rule;
} Fixture;

/* Hosts n1.. at 10.0.0.1.., all just started, nothing known to anybody. */
Fixture fixture_open(const FixtureConfig *config);
void fixture_close(Fixture *fixture);

/* Sends a command line to a host and runs until the answer is there; "" when it was refused or
 * lost. */
const char *fixture_call(Fixture *fixture, HostId host, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* A connection that stays open, with its MULTI, READONLY, offset of the last write; and a command
 * on it. */
uint32_t fixture_connect(Fixture *fixture, HostId host);
const char *fixture_conn_call(Fixture *fixture, uint32_t connection, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Everybody meets the first host; runs until every process knows every other by a connected link.
 * Returns the virtual time that took, or 0 when `limit` passed first. */
SimSpan fixture_join(Fixture *fixture, SimSpan limit);
/* As redis-cli --cluster create: slots evenly, epochs 1.., meet, replicas in turn; runs until
 * converged. */
bool fixture_create(Fixture *fixture, SimSpan limit);

void fixture_run(Fixture *fixture, SimSpan span);
/* Runs until sim_converged, looking each 10 ms; false when `limit` passed first. */
bool fixture_converge(Fixture *fixture, SimSpan limit);

/* Goes on three times from this moment; true when each run went the same way. */
bool fixture_repeats(Fixture *fixture, void (*go_on)(Fixture *fixture));

/* Submits a command that must be accepted; returns the number it got, if any. */
uint32_t fixture_submit(Fixture *fixture, const Command *command);
/* Start, wipe, freeze, thaw. */
void fixture_command(Fixture *fixture, CommandKind kind, HostId host);
void fixture_kill(Fixture *fixture, HostId host, bool power);
/* A fault between two groups given as bits of host numbers (the first 64 hosts); returns its id. */
uint32_t fixture_fault(Fixture *fixture, uint64_t from, uint64_t to, NetRule how);
void fixture_heal(Fixture *fixture, uint32_t rule);

/* A client machine beside the hosts; a workload on it that knows all hosts. */
HostId fixture_client(Fixture *fixture, const char *name);
uint32_t fixture_workload(Fixture *fixture, HostId client, const char *keys, WorkloadConfig config);
void fixture_stop(Fixture *fixture, uint32_t workload); /* and waits for what is under way */
/* The ledger of all writes so far against what the owners hold now; to be destroyed. */
Ledger *fixture_ledger(Fixture *fixture);

#endif
