/* input.h -- A DiagnosisInput is the state that a diagnosis reads. It has one form for a simulator, a trace and the
 * node lists of a real cluster, so that the rest of the diagnosis need not distinguish them.
 *
 * The state from a simulator is exact. A trace provides only the TraceState; the other details are rebuilt from its
 * commands and earlier records. For node lists, see lists.h. */
#ifndef DIAGNOSIS_INPUT_H
#define DIAGNOSIS_INPUT_H

#include "sim/analysis/facts/histories.h"
#include "sim/world/query/details.h"
#include "sim/world/published.h"

typedef struct DiagnosisInput {
    SimTime now;
    TraceState state; /* read slot sets with input_slots, not from state.slots */
    bool borrows_state;
    const BitPool *slots;
    HostDetails *details;         /* by HostId */
    OpenSlotStates *copied_marks; /* by HostId: open slots that a replica has from its primary */
    PublishedHosts published;
    uint64_t replica_readers[BITSET_WORDS_HOSTS]; /* clients that read from replicas */
    uint64_t tls_hosts[BITSET_WORDS_HOSTS];       /* hosts whose main port requires TLS */
    /* Clients with a failed request in the last second. */
    uint64_t failing_clients[BITSET_WORDS_HOSTS];
    bool has_conditions; /* OOM, pauses etc. are recorded; not in node lists or old traces */
    uint32_t operations; /* runs of redis-cli --cluster that have not ended */
    bool has_beliefs;    /* `state` has the node tables; false for a trace of level 0 */

    const Trace *trace; /* the run's trace; NULL if the input is from pasted node lists */
    uint64_t seq;       /* known defects are sought in the records up to this one */

    const Sim *sim;             /* NULL unless the input is from a simulator */
    const HostHistory *history; /* by HostId; NULL if the input is from a simulator */
    Histories own_histories;    /* holds `history`, unless that is borrowed */
    bool has_twin;      /* the run has a copy of a real cluster, whose keys are not the real ones */
    bool has_acl_users; /* the run has ACL users, so its trace hides the replication passwords */

    const struct Future *future; /* what a branch of the simulator has done; NULL without one */
    const struct Lists *lists;   /* NULL unless the input is from node lists */
    /* For pasted node lists: the primaries that are marked FAIL, and that a replica should have replaced by now. */
    uint64_t overdue[BITSET_WORDS_HOSTS];
} DiagnosisInput;

/* Fills *input from a simulator. It borrows from the simulator, and is valid until that advances or is restored. */
void input_of_sim(DiagnosisInput *input, const Sim *sim);
/* Fills *input from a state of a trace, and the histories up to its record. It borrows both. */
void input_of_histories(DiagnosisInput *input, const Trace *trace, Histories *histories,
                        const TraceState *state, SimTime time);
/* Does the same after reading the trace from its start up to record `seq`. */
void input_of_trace(DiagnosisInput *input, const Trace *trace, uint64_t seq, SimTime time);
void input_deinit(DiagnosisInput *input);

static inline const HostState *input_host(const DiagnosisInput *input, HostId host)
{
    return &input->state.hosts.items[host];
}

static inline const uint64_t *input_slots(const DiagnosisInput *input, SlotsId slots)
{
    return bitpool_words(input->slots, slots);
}

static inline bool input_has_process(const DiagnosisInput *input, HostId host)
{
    ProcessStatus status = input_host(input, host)->status;
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

static inline bool input_is_valkey(const DiagnosisInput *input, HostId host)
{
    return rules_release(&input->details[host].rules).product == PRODUCT_VALKEY;
}

NodeMs input_clock_at(SimTime time, int32_t offset_ms); /* what a clock with this offset shows */
/* Returns what the clock of a host will show once the time `later` has passed. */
NodeMs input_clock(const DiagnosisInput *input, HostId host, SimSpan later);
PeerTimes input_peer_times(const DiagnosisInput *input, HostId observer, NodeId node);

/* Returns whether the server serves, refuses or holds a request for its slot. */
RequestResult input_result(const DiagnosisInput *input, HostId host, Access access);

/* Returns the configuration that one host of `state` had at an earlier time. */
NodeConfig input_config_at(const Trace *trace, const TraceState *state, HostId host, SimTime time);
/* Returns whether the replica's `masterauth` differed from the primary's password at that time. ACL users hide this. */
bool input_has_wrong_masterauth(const Trace *trace, HostId replica, HostId primary, SimTime time);

/* --- for the other files of this folder --- */

/* Sets the pause, OOM, disk and script states in *details from the CONDITION_* flags that a trace has recorded. */
void input_apply_condition(HostDetails *details, uint16_t condition);
/* Sets input->failing_clients from the records up to `seq`. */
void input_read_failures(DiagnosisInput *input, const Trace *trace, uint64_t seq);
/* Reads the commands up to `until` that histories->commands has not read yet. The input gets what all imply:
 * port mappings, TLS hosts, clients that read from replicas, unfinished operations and, for a trace, the settings. */
void input_read_commands(DiagnosisInput *input, Histories *histories, SimTime until);

#endif
