/* facts.h -- the state that a diagnosis reads, in one form for a simulator, a trace and node lists.
 *
 * From a simulator all of it is exact. A trace has the TraceState; its details are rebuilt from the
 * commands and the earlier records (facts_trace.c, facts_config.c, facts_observed.c).
 * For node lists, see lists.h. */
#ifndef DIAGNOSIS_FACTS_H
#define DIAGNOSIS_FACTS_H

#include "sim/world/query/details.h"
#include "sim/world/published.h"

/* What a trace tells about the past of a host, in place of PeerTimes. */
typedef struct HostHistory {
    SimTime cut_at;       /* when the last network rule that names it began */
    SimTime clock_set_at; /* when its clock last jumped */
    int32_t old_clock_ms; /* its offset before that */
    SimTime failed_at;    /* when a node last marked it FAIL by its own count; 0: never */
    SimTime limit_set_at; /* when its maxmemory was last changed */
} HostHistory;

typedef struct Facts {
    SimTime now;
    TraceState state; /* read slot sets with facts_slots, not from state.slots */
    const BitPool *slots;
    HostDetails *details;         /* by HostId */
    OpenSlotStates *copied_marks; /* by HostId, as sim_copied_marks */
    PublishedHosts published;
    uint64_t replica_readers[BITSET_WORDS_HOSTS]; /* clients that read from replicas */
    uint64_t tls_hosts[BITSET_WORDS_HOSTS];       /* whose main port requires TLS */
    uint64_t failing_clients[BITSET_WORDS_HOSTS]; /* a request has failed within the last second */
    bool has_conditions; /* in `state`; false: node lists, or a trace without observations */
    uint32_t operations; /* runs of redis-cli --cluster that have not ended */
    bool has_beliefs;    /* false: a trace of level 0 */

    const Trace *trace; /* NULL: from lists */
    uint64_t seq;       /* the last record that these facts include */

    const Sim *sim;       /* NULL: from a trace */
    HostHistory *history; /* from a trace: by HostId */
    bool has_acl_users;   /* from a trace: so the passwords of replication are not known */

    const struct Lists *lists; /* NULL: from a run */
    uint64_t
        overdue[BITSET_WORDS_HOSTS]; /* from lists: failed primaries whose election is overdue */
} Facts;

/* The facts borrow from the simulator, and are valid until it runs on or is restored. */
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

/* The node clock of a host, `later` from now. */
NodeMs facts_clock(const Facts *facts, HostId host, SimSpan later);
PeerTimes facts_peer_times(const Facts *facts, HostId observer, NodeId node);

/* observed_result, with the condition that the details imply if none was recorded. */
RequestResult facts_result(const Facts *facts, HostId host, Access access);

/* facts_config.c: the configuration of one host of `state` at an earlier time. */
NodeConfig facts_config_at(const Trace *trace, const TraceState *state, HostId host, SimTime time);

/* --- for the files that gather facts --- */

/* facts_observed.c: a recorded condition replaces what was inferred; the failing clients up to record `seq`. */
void facts_apply_condition(HostDetails *details, uint16_t condition);
void facts_read_failures(Facts *facts, const Trace *trace, uint64_t seq);

/* Calls `take` for each command up to `until` whose kind has a bit in `kinds`. */
typedef void CommandTaker(void *context, const Command *command);
void facts_each_command(const Trace *trace, SimTime until, uint64_t kinds, CommandTaker *take,
                        void *context);
#define COMMAND_BIT(kind) (UINT64_C(1) << CMD_##kind)
/* Published ports, TLS, clients and operations. */
void facts_read_commands(Facts *facts, const Trace *trace, SimTime until);
/* facts_config.c: the configuration of each host, as the commands have left it. */
void facts_read_config(Facts *facts, const Trace *trace, SimTime until);

#endif
