/* claims_belief.c -- the sentences of the lens "Node": what one process believes, right or wrong. */
#include "tests/viz/claims.h"

/* What the observer believes of a host's node; NULL when it does not know it. */
static const Belief *belief_of(const Reading *r, HostId host)
{
    const TraceState *state = r->facts.state;
    NodeId node = host < state->hosts.count ? state->hosts.items[host].node : NODE_NONE;
    if (node == NODE_NONE || !fact_lives(&r->facts, r->observer)) return NULL;
    const Belief *belief = state_belief(state, r->observer, node);
    return belief->known ? belief : NULL;
}

/* A flag may stand once for each node that it fits. */
static uint32_t flagged_pfail(Reading *r, const Claim *c)
{
    (void)c;
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->facts.state->hosts.count; i++) {
        const Belief *belief = belief_of(r, (HostId)i);
        count += belief && (belief->flags & (FLAG_PFAIL | FLAG_FAIL)) == FLAG_PFAIL;
    }
    return count;
}

static uint32_t believes(Reading *r, const Claim *c)
{
    return claim_if(fact_host(&r->facts, c->word[0]) == r->observer);
}

const ClaimRow belief_rows[] = {
    {"As $ sees it", believes, false},
    {"PFAIL", flagged_pfail, false},
};
const uint32_t belief_row_count = sizeof(belief_rows) / sizeof(*belief_rows);
