/* facts.h -- This module works out what is true at a moment of a run, from the trace's state and records alone.
 * test_claims.c checks the sentences of the view against it, so nothing here uses viz/model.
 *
 * The terms are those of viz/model/model.h. A process "lives" if it runs or is frozen. */
#ifndef TESTS_FACTS_H
#define TESTS_FACTS_H

#include "sim/trace/state/state.h"

#define FACT_NAME_SIZE 80

typedef struct Ballot { /* a request for votes, or a vote */
    HostId host;
    HostId candidate; /* HOST_NONE for a request for votes */
} Ballot;

typedef struct Facts {
    const Trace *trace;
    const TraceState *state;
    uint64_t seq; /* records read */
    ARRAY_OF(Ballot) ballots;
    uint64_t apart[BITSET_WORDS_HOSTS]; /* nodes of another cluster than the first one with slots */
    uint32_t groups; /* the number of groups of nodes that reach each other, directly or not */
    uint16_t group_of[HOSTS_MAX];
    /* The numbers of distinct slot tables, of processes with the most common table, and of running processes. */
    uint32_t tables, largest, running;
    HostId speaker;               /* a host with the most common slot table */
    uint16_t writers[SLOT_COUNT]; /* how many processes accept writes for the slot */
    /* The primary that claims the slot with the highest epoch, or HOST_NONE. One that accepts writes beats a FAIL
     * one. */
    HostId holder[SLOT_COUNT];
} Facts;

/* Computes the facts at the moment of `state`. Moments must not go backwards; call facts_free before another trace. */
void facts_read(Facts *facts, const Trace *trace, const TraceState *state);
void facts_free(Facts *facts);

bool fact_is_node(const Facts *facts, HostId host); /* false for a client machine */
bool fact_runs(const Facts *facts, HostId host);
bool fact_lives(const Facts *facts, HostId host);
HostId fact_host(const Facts *facts, const char *name); /* HOST_NONE if no host has this name */
bool fact_is_primary(const Facts *facts, HostId host);  /* as it believes itself */
bool fact_takes_writes(const Facts *facts, HostId host, uint32_t slot);
uint32_t fact_contested(const Facts *facts); /* counts the slots with several writers */

/* Returns when the process will next report cluster_state:fail; the search stops at the first record beyond `due` + 2 s
 * and returns its time. SIM_TIME_NEVER: a fault, repair or role change intervenes by `due`, or the trace ends first. */
SimTime fact_stops_at(const Facts *facts, HostId host, SimTime due);

/* Counts the other running processes that flag this host's node FAIL (FLAG_FAIL), or PFAIL but not FAIL
 * (FLAG_PFAIL). */
uint32_t fact_doubts(const Facts *facts, HostId host, uint16_t flag);
uint32_t fact_states(const Facts *facts, ClusterState state); /* counts running nodes in `state` */

/* Writes the name of a group of connected nodes: its zones if it consists of whole ones, else "n1's side". */
void fact_group_name(const Facts *facts, uint16_t group, char out[FACT_NAME_SIZE]);
/* Returns the group of connected nodes that has this name, or that contains the zone of this name; else -1. */
int fact_group(const Facts *facts, const char *name);
/* By one node's table: how many primaries have slots (`size`), and how many of them run on its side (`voters`). */
typedef struct QuorumFacts {
    uint32_t voters, size;
} QuorumFacts;
QuorumFacts fact_quorum(const Facts *facts, HostId observer);
/* Returns whether a running node of the group sees a majority in it; if not `wanted`: one does not, or none runs. */
bool fact_counts_majority(const Facts *facts, uint16_t group, bool wanted);

/* Counts the votes that the candidate has been granted since its last request for votes. */
uint32_t fact_votes(const Facts *facts, HostId candidate);

#endif
