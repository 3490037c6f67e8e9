/* fixture.h -- A Fixture is a simulated cluster that tests, benchmarks and the fidelity report drive without Lua. */
#ifndef SUPPORT_FIXTURE_H
#define SUPPORT_FIXTURE_H

#include "sim/analysis/check/ledger.h"
#include "sim/world/sim.h"

typedef struct FixtureConfig {
    SimConfig sim;                /* seed, level, rules, network */
    NodeConfig node;              /* of every host */
    uint32_t primaries, replicas; /* replicas of each primary */
    SimSpan start;                /* when the first host is started, after the start of the run */
    SimSpan between;              /* the delay between the starts of consecutive hosts */
    bool formed; /* start as the finished cluster that fixture_create would build (CMD_FORM) */
} FixtureConfig;

FixtureConfig fixture_config(uint64_t seed, uint32_t primaries, uint32_t replicas,
                             uint32_t node_timeout_ms);
/* Makes all nodes run the server version `profile`, which must exist. */
void fixture_choose_profile(FixtureConfig *config, const char *profile);

typedef struct Fixture {
    Sim *sim;
    uint32_t hosts;
    uint32_t primaries, replicas;
    uint32_t next_rule;
} Fixture;

/* Starts the hosts n1, n2, ... at 10.0.0.1, 10.0.0.2, ... Unless config->formed is set, they do not know each other. */
Fixture fixture_open(const FixtureConfig *config);
void fixture_close(Fixture *fixture);

/* Sends a command line to a host, and runs until the reply arrives. Returns "" if the call was refused or lost. */
const char *fixture_call(Fixture *fixture, HostId host, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* These open a connection that keeps its state (MULTI, READONLY, offset of the last write), and send a command on
 * it. */
uint32_t fixture_connect(Fixture *fixture, HostId host);
const char *fixture_conn_call(Fixture *fixture, uint32_t connection, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Lets every node meet the first host, and runs until every process knows every other by a connected link. Returns the
 * virtual time that this took, or 0 if `limit` passed first. */
SimSpan fixture_join(Fixture *fixture, SimSpan limit);
/* Assigns slots, epochs and replicas and joins the nodes as redis-cli --cluster create does, and runs until
 * converged. */
bool fixture_create(Fixture *fixture, SimSpan limit);

void fixture_run(Fixture *fixture, SimSpan span);
/* Runs until sim_converged, looking each 10 ms; false when `limit` passed first. */
bool fixture_converge(Fixture *fixture, SimSpan limit);

/* Runs `go_on` three times from a snapshot of this moment. Returns whether all three runs give the same trace. */
bool fixture_repeats(Fixture *fixture, void (*go_on)(Fixture *fixture));

/* Submits a command that must be accepted. Returns the number of what it creates, such as a call or connection. */
uint32_t fixture_submit(Fixture *fixture, const Command *command);
/* Submits a command that needs only a host: start, wipe, freeze or thaw. */
void fixture_command(Fixture *fixture, CommandKind kind, HostId host);
void fixture_kill(Fixture *fixture, HostId host, bool power);
/* Adds a network rule between two groups, given as bit masks of the first 64 hosts. Returns the rule's ID. */
uint32_t fixture_fault(Fixture *fixture, uint64_t from, uint64_t to, NetRule how);
void fixture_heal(Fixture *fixture, uint32_t rule);

/* These add a client machine, and a workload on that machine that knows all nodes. */
HostId fixture_client(Fixture *fixture, const char *name);
uint32_t fixture_workload(Fixture *fixture, HostId client, const char *keys, WorkloadConfig config);
void fixture_stop(Fixture *fixture, uint32_t workload); /* waits for requests in flight */
/* Returns a ledger that compares all writes so far with what the slot owners hold now. The caller destroys it. */
Ledger *fixture_ledger(Fixture *fixture);
uint32_t fixture_losses(const Ledger *ledger,
                        LossWindow window); /* counts the writes lost that way */

#endif
