/* sides.h -- These functions find the sides of a network partition and count the voters on each (protocol.md §5.3). A
 * side is a group of nodes that reach each other in both directions, directly or through other nodes. */
#ifndef ANALYSIS_FACTS_SIDES_H
#define ANALYSIS_FACTS_SIDES_H

#include "sim/trace/state/state.h"

typedef struct RuleList {
    const NetRuleState *items;
    uint32_t count;
} RuleList;

/* Stores the side of each of the first `hosts` hosts in side_of, and returns the number of sides. Sides are numbered in
 * the order of their first node. A client (a bit in `clients`) connects no nodes: it is on the side of the first node
 * that it reaches, or on a side of its own. */
uint32_t sides_find(RuleList rules, const uint64_t *clients, uint32_t hosts, uint16_t *side_of);

/* Voters are the primaries with slots. */
static inline bool sides_is_voter(const Belief *belief)
{
    return belief->flags & FLAG_PRIMARY && belief->slots != SLOTS_EMPTY;
}

static inline uint32_t sides_quorum(uint32_t voters)
{
    return voters / 2 + 1;
}

/* Returns whether the host runs a node that answers pings and votes. One that a command or a script blocks does not. */
static inline bool sides_is_responsive(const HostState *host)
{
    return state_runs_node(host) &&
           !(host->observed.condition & (CONDITION_BLOCKED | CONDITION_BUSY));
}

typedef struct VoterCount {
    uint16_t all;     /* the primaries with slots in the observing node's table */
    uint16_t present; /* how many of them are responsive on the observing node's side */
    bool has_quorum;
} VoterCount;

VoterCount sides_count_voters(const TraceState *state, const uint16_t *side_of, HostId observer);

/* Counts the hosts in `voters` that `host` reaches directly. The host itself is always counted. */
uint32_t sides_count_reached(const TraceState *state, HostId host, const uint64_t *voters);
/* Returns whether `host` reaches at least `needed` of `voters` directly, counting itself. Partial cuts can prevent that
 * even within one side. */
bool sides_reaches_quorum(const TraceState *state, HostId host, const uint64_t *voters,
                          uint32_t needed);
/* Fills the bit set `majority` with the responsive nodes that reach a quorum of responsive voters. */
void sides_find_majority(const TraceState *state, uint64_t *majority);
/* Returns a node of `majority` that reaches all its nodes, and so can stand for a client there; else HOST_NONE. */
HostId sides_find_center(const TraceState *state, const uint64_t *majority);

#endif
