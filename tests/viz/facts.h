/* facts.h -- what is true at a moment of a run, worked out from the folded state and the records
 * alone. test_claims.c holds the sentences of the view against it, so nothing here asks viz/model.
 *
 * Words are those of docs/internals/model.md. A process "lives" when it runs or is frozen. */
#ifndef TESTS_FACTS_H
#define TESTS_FACTS_H

#include "sim/trace/state/state.h"
#include "sim/trace/narration/steps.h"

#define FACT_NAME_SIZE 80

typedef struct Ballot { /* a request for votes, or a vote */
    uint64_t epoch;
    HostId host;
    NodeId node;      /* whose process that was */
    NodeId candidate; /* NODE_NONE: a request */
} Ballot;

typedef struct Facts {
    const Trace *trace;
    const TraceState *state;
    uint64_t seq; /* records read */
    ARRAY_OF(Ballot) ballots;
    NodeId node_of[HOSTS_MAX];                     /* at that record */
    uint64_t asked[HOSTS_MAX], changed[HOSTS_MAX]; /* last request for votes, last change of role */
    uint64_t steps_seq;                     /* the last list of an operation in steps; 0: none */
    uint16_t step;                          /* it is at this one */
    bool is_done;                           /* it has ended, and has done all */
    uint64_t restarted[BITSET_WORDS_HOSTS]; /* by it, and by those before that were broken off */
    uint64_t apart[BITSET_WORDS_HOSTS]; /* nodes of another cluster than the first one with slots */
    uint32_t groups; /* nodes that reach each other, directly or over other nodes */
    uint16_t group_of[HOSTS_MAX];
    uint32_t tables, largest, running; /* different tables of slots; who have the same one */
    HostId speaker;                    /* one of them */
    uint16_t writers[SLOT_COUNT];      /* processes that take writes for the slot */
    HostId holder[SLOT_COUNT];         /* who claims it with the highest epoch; HOST_NONE */
} Facts;

/* A moment of the trace. The next one of the same trace is a later one; for another trace begin with
 * empty facts (facts_free). */
void facts_read(Facts *facts, const Trace *trace, const TraceState *state);
void facts_free(Facts *facts);

bool fact_is_node(const Facts *facts, HostId host); /* no machine of clients */
bool fact_runs(const Facts *facts, HostId host);
bool fact_lives(const Facts *facts, HostId host);
HostId fact_host(const Facts *facts, const char *name); /* HOST_NONE */
const char *fact_name(const Facts *facts, HostId host);
bool fact_is_primary(const Facts *facts, HostId host); /* as it believes itself */
bool fact_takes_writes(const Facts *facts, HostId host, uint32_t slot);
uint32_t fact_contested(const Facts *facts); /* slots with two writers */

/* When the process will say cluster_state:fail, if nobody interferes until `due`; SIM_TIME_NEVER:
 * somebody does, or the trace ends before. */
SimTime fact_stops_at(const Facts *facts, HostId host, SimTime due);

/* How many other running processes hold the node of this host for failed (FLAG_FAIL), or suspect it
 * and do not hold it for failed (FLAG_PFAIL). */
uint32_t fact_doubts(const Facts *facts, HostId host, uint16_t flag);
bool fact_is_known(const Facts *facts, HostId host);          /* to another running process */
uint32_t fact_states(const Facts *facts, ClusterState state); /* running processes that say so */

/* What people call a group: its zones when it consists of whole ones, else "n1's side"; without
 * zones "Island 1". */
void fact_group_name(const Facts *facts, uint16_t group, char out[FACT_NAME_SIZE]);
/* The group of that name, or to which the whole zone of that name belongs; -1. */
int fact_group(const Facts *facts, const char *name);
uint32_t fact_group_runs(const Facts *facts, uint16_t group); /* processes in there */
/* By the table of a process: how many primaries have slots, and how many of them run in its group.
 */
typedef struct QuorumFacts {
    uint32_t voters, size;
} QuorumFacts;
QuorumFacts fact_quorum(const Facts *facts, HostId observer);
/* Is there a process in the group that counts a majority there (wanted), or none? */
bool fact_counts_majority(const Facts *facts, uint16_t group, bool wanted);

/* It has asked for votes in that epoch, and its role is still that of then. */
bool fact_is_asking(const Facts *facts, HostId host, uint64_t epoch);
/* By the records: the votes for a candidate since it asked last. */
uint32_t fact_votes(const Facts *facts, HostId candidate);
/* Has a node given two votes in that epoch? */
bool fact_voted_twice(const Facts *facts, uint64_t epoch);

/* How many nodes an operation has restarted by its steps, and how many it still will; is a replica to take
 * over first from each of them that serves slots? */
uint32_t fact_restarted(const Facts *facts);
uint32_t fact_to_restart(const Facts *facts, bool *hands_over);

#endif
