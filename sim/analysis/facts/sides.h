/* sides.h -- the sides of a partition, and their voters (protocol.md §5.3).
 *
 * A side is a group of nodes that reach each other in both directions, directly or through others. */
#ifndef ANALYSIS_FACTS_SIDES_H
#define ANALYSIS_FACTS_SIDES_H

#include "sim/trace/state/state.h"

typedef struct RuleList {
    const NetRuleState *items;
    uint32_t count;
} RuleList;

/* Numbers the sides of the first `hosts` hosts in the order of their first node, and returns their count. A client (a
 * bit in `clients`) connects no nodes: it is on the side of the first node that it reaches, or alone. */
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

typedef struct VoterCount {
    uint16_t all;     /* in the observer's table */
    uint16_t present; /* those that run on its side */
    bool has_quorum;
} VoterCount;

VoterCount sides_count_voters(const TraceState *state, const uint16_t *side_of, HostId observer);

/* The voters that a host reaches directly. It counts as one of them. */
uint32_t sides_count_reached(const TraceState *state, HostId host, const uint64_t *voters);
/* Does a voter reach `needed` of `voters` directly, itself included? Partial cuts can prevent that within one side. */
bool sides_reaches_quorum(const TraceState *state, HostId host, const uint64_t *voters,
                          uint32_t needed);
/* Fills a set of hosts with the running nodes that reach a quorum. */
void sides_find_majority(const TraceState *state, uint64_t *majority);

#endif
