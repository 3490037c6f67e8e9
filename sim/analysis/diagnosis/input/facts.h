/* facts.h -- This module gathers the state that a diagnosis reads, in one form for a simulator, a trace and the node
 * lists of a real cluster, so that the rest of the diagnosis need not distinguish them.
 *
 * The state from a simulator is exact. A trace provides only the TraceState; the other details are rebuilt from its
 * commands and earlier records. For node lists, see lists.h. */
#ifndef DIAGNOSIS_FACTS_H
#define DIAGNOSIS_FACTS_H

#include "sim/world/query/details.h"
#include "sim/world/published.h"

/* The past of a host according to a trace, from which PeerTimes are estimated. */
typedef struct HostHistory {
    SimTime cut_at;       /* when the last network rule that names it began */
    SimTime clock_set_at; /* when its clock last jumped */
    int32_t old_clock_ms; /* its clock offset before that jump */
    SimTime failed_at;    /* when a node last marked it FAIL from failure reports; 0 if never */
    SimTime limit_set_at; /* when its maxmemory was last changed */
} HostHistory;

typedef struct Facts {
    SimTime now;
    TraceState state; /* read slot sets with facts_slots, not from state.slots */
    const BitPool *slots;
    HostDetails *details;         /* by HostId */
    OpenSlotStates *copied_marks; /* by HostId; see sim_copied_marks */
    PublishedHosts published;
    uint64_t replica_readers[BITSET_WORDS_HOSTS]; /* clients that read from replicas */
    uint64_t tls_hosts[BITSET_WORDS_HOSTS];       /* hosts whose main port requires TLS */
    /* Clients with a failed request in the last second. */
    uint64_t failing_clients[BITSET_WORDS_HOSTS];
    bool has_conditions; /* `state` has server conditions; false for node lists and old traces */
    uint32_t operations; /* runs of redis-cli --cluster that have not ended */
    bool has_beliefs;    /* `state` has the node tables; false for a trace of level 0 */

    const Trace *trace; /* NULL for node lists */
    uint64_t seq;       /* the last record that this state includes */

    const Sim *sim;       /* NULL unless the state is from a simulator */
    HostHistory *history; /* by HostId; NULL for a simulator */
    bool has_acl_users;   /* a trace has ACL users, so the passwords for replication are unknown */

    const struct Lists *lists; /* NULL unless the state is from node lists */
    /* For node lists: failed primaries whose election is overdue. */
    uint64_t overdue[BITSET_WORDS_HOSTS];
} Facts;

/* Reads the state of a simulator. The result borrows from it, and is valid until the simulator advances or is
 * restored. */
void facts_of_sim(Facts *facts, const Sim *sim);
void facts_of_trace(Facts *facts, const Trace *trace, uint64_t seq, SimTime time);
void facts_deinit(Facts *facts);

static inline const HostState *facts_host(const Facts *facts, HostId host)
{
    return &facts->state.hosts.items[host];
}

static inline const uint64_t *facts_slots(const Facts *facts, SlotsId slots)
{
    return bitpool_words(facts->slots, slots);
}

static inline bool facts_has_process(const Facts *facts, HostId host)
{
    ProcessStatus status = facts_host(facts, host)->status;
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

/* Returns what the clock of a host will show `later` from now. */
NodeMs facts_clock(const Facts *facts, HostId host, SimSpan later);
PeerTimes facts_peer_times(const Facts *facts, HostId observer, NodeId node);

/* Like observed_result. If no server condition was recorded, uses the condition that the host's details imply. */
RequestResult facts_result(const Facts *facts, HostId host, Access access);

/* Returns the configuration that one host of `state` had at an earlier time. */
NodeConfig facts_config_at(const Trace *trace, const TraceState *state, HostId host, SimTime time);

/* --- for the other files of this folder --- */

/* facts_apply_condition replaces inferred details with a recorded server condition. facts_read_failures sets
 * failing_clients from the records up to `seq`. */
void facts_apply_condition(HostDetails *details, uint16_t condition);
void facts_read_failures(Facts *facts, const Trace *trace, uint64_t seq);

/* Calls `take` for each command up to `until` whose kind has a bit in `kinds`. */
typedef void CommandTaker(void *context, const Command *command);
void facts_each_command(const Trace *trace, SimTime until, uint64_t kinds, CommandTaker *take,
                        void *context);
#define COMMAND_BIT(kind) (UINT64_C(1) << CMD_##kind)
/* Reads the published ports, TLS hosts, replica readers and running operations from the commands up to `until`. */
void facts_read_commands(Facts *facts, const Trace *trace, SimTime until);
/* Reads the configuration of each host from the commands up to `until`. */
void facts_read_config(Facts *facts, const Trace *trace, SimTime until);

#endif
