/* claims_belief.c -- the sentences of the lens "Node": what one process believes, right or wrong. */
#include "tests/viz/claims.h"

#include "sim/base/bitset.h"

#include <string.h>

/* What the observer believes of a host's node; NULL when it does not know it. */
static const Belief *belief_of(const Reading *r, HostId host)
{
    const TraceState *state = r->facts.state;
    NodeId node = host < state->hosts.count ? state->hosts.items[host].node : NODE_NONE;
    if (node == NODE_NONE || !fact_lives(&r->facts, r->observer)) return NULL;
    const Belief *belief = state_belief(state, r->observer, node);
    return belief->known ? belief : NULL;
}

typedef struct Counts {
    uint32_t known, suspected, failed;
} Counts;

static Counts count_beliefs(const Reading *r)
{
    Counts counts = {0, 0, 0};
    for (uint32_t i = 0; i < r->facts.state->hosts.count; i++) {
        const Belief *belief = belief_of(r, (HostId)i);
        if (!belief) continue;
        bool is_failed = (belief->flags & FLAG_FAIL) != 0;
        counts.known++;
        counts.failed += is_failed;
        counts.suspected += !is_failed && (belief->flags & FLAG_PFAIL);
    }
    return counts;
}

static uint32_t believes(Reading *r, const Claim *c)
{
    return claim_if(fact_host(&r->facts, c->word[0]) == r->observer);
}

static uint32_t thinks_well(Reading *r, const Claim *c)
{
    Counts counts = count_beliefs(r);
    return claim_if(counts.known == c->number[0] && counts.suspected + counts.failed == 0);
}

static uint32_t doubts_some(Reading *r, const Claim *c)
{
    Counts counts = count_beliefs(r);
    return claim_if(counts.known == c->number[0] && counts.suspected == c->number[1] &&
                    counts.failed == c->number[2]);
}

static uint32_t knows_itself(Reading *r, const Claim *c)
{
    (void)c;
    return claim_if(count_beliefs(r).known == 1);
}

static uint32_t believes_nothing(Reading *r, const Claim *c)
{
    (void)c;
    return claim_if(!fact_lives(&r->facts, r->observer));
}

/* A flag may stand once for each node that it fits. */
static uint32_t flagged_pfail(Reading *r, const Claim *c)
{
    (void)c;
    return count_beliefs(r).suspected;
}

/* Voters that it does not suspect, of all that it knows. */
static uint32_t trusted(Reading *r, const Claim *c)
{
    uint32_t size = 0, count = 0;
    for (uint32_t node = 0; node < r->facts.state->nodes.count; node++) {
        const Belief *belief = state_belief(r->facts.state, r->observer, (NodeId)node);
        bool votes =
            belief->known && (belief->flags & FLAG_PRIMARY) && belief->slots != SLOTS_EMPTY;
        size += votes;
        count += votes && !(belief->flags & (FLAG_FAIL | FLAG_PFAIL));
    }
    return claim_if(c->number[0] == count && c->number[1] == size && c->number[2] == size / 2 + 1);
}

/* Who restarted without a disk is another node; the observer may still believe in the one before. */
static uint32_t slots_of_owner(Reading *r, const Claim *c)
{
    const TraceState *state = r->facts.state;
    for (uint32_t i = 0; i < state->nodes.count; i++) {
        const Belief *belief = state_belief(state, r->observer, (NodeId)i);
        if (state->nodes.items[i].host != r->owner || !belief->known) continue;
        const uint64_t *slots = bitpool_words(state->slots, belief->slots);
        if (c->number[0] == bitset_count(slots, SLOT_COUNT / 64)) return CLAIM_MANY;
    }
    return 0;
}

static bool copies(const Reading *r, HostId host)
{
    const Belief *belief = belief_of(r, host);
    return belief && belief->primary < r->facts.state->nodes.count &&
           r->facts.state->nodes.items[belief->primary].host == r->owner;
}

static uint32_t copies_it(Reading *r, const Claim *c)
{
    HostId host = fact_host(&r->facts, c->word[0]);
    return claim_if(host != HOST_NONE && copies(r, host));
}

static uint32_t no_replica(Reading *r, const Claim *c)
{
    (void)c;
    for (uint32_t i = 0; i < r->facts.state->hosts.count; i++) {
        const Belief *belief = belief_of(r, (HostId)i);
        if (copies(r, (HostId)i) && !(belief->flags & FLAG_FAIL)) return 0;
    }
    return CLAIM_MANY;
}

const ClaimRow belief_rows[] = {
    {"What $ believes", believes, false},
    {"it knows # nodes and suspects none", thinks_well, false},
    {"it knows # nodes: # P?, # F!", doubts_some, false},
    {"it knows only itself", knows_itself, false},
    {"nothing: the node is not running", believes_nothing, false},
    {"PFAIL", flagged_pfail, false},
    {"# of #, # needed", trusted, false},
    {"# slots", slots_of_owner, false},
    {"$ replicates it", copies_it, false},
    {"no replica", no_replica, false},
};
const uint32_t belief_row_count = sizeof(belief_rows) / sizeof(*belief_rows);
