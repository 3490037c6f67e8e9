/* quorum.c -- the voters for the meter beside the title. */
#include "viz/panels/stage/stage.h"

#include "viz/scene/panel.h"

/* The next node from `*node` on that the host holds for a primary with slots; false at the end. */
static bool next_voter(const Stage *stage, HostId host, NodeId *node)
{
    const TraceState *state = &stage->model->state;
    if (host >= state->host_stride) return false;
    for (; *node < state->nodes.count && *node < state->node_stride; (*node)++) {
        const Belief *belief = state_belief(state, host, *node);
        if (belief->known && (belief->flags & FLAG_PRIMARY) && belief->slots != SLOTS_EMPTY)
            return true;
    }
    return false;
}

static VoterState voter_state(const Stage *stage, HostId observer, NodeId voter)
{
    const Belief *belief = state_belief(&stage->model->state, observer, voter);
    return belief->flags & (FLAG_FAIL | FLAG_PFAIL) ? VOTER_LOST : VOTER_REACHED;
}

uint32_t stage_voters(const Stage *stage, HostId host, Voter voters[VOTERS_MAX])
{
    uint32_t count = 0;
    for (NodeId node = 0; count < VOTERS_MAX && next_voter(stage, host, &node); node++) {
        voters[count++] = (Voter){stage_host_name(stage, stage_host_of(stage, node)),
                                  voter_state(stage, host, node)};
    }
    return count;
}

uint32_t stage_votes(const Stage *stage, Voter voters[VOTERS_MAX])
{
    uint32_t count = 0;
    HostId candidate = stage->model->election.candidate;
    for (NodeId node = 0; count < VOTERS_MAX && next_voter(stage, candidate, &node); node++) {
        HostId host = stage_host_of(stage, node);
        bool is_former = stage->model->state.hosts.items[host].node != node;
        voters[count++] = (Voter){stage_host_name(stage, host),
                                  is_former ? VOTER_LOST : panel_vote(stage->model, host)};
    }
    return count;
}

/* Reached first, then those not heard, then the lost: the line then reads as a limit. */
uint32_t stage_sort_voters(Voter *voters, uint32_t count)
{
    Voter sorted[VOTERS_MAX];
    static const VoterState order[] = {VOTER_REACHED, VOTER_ASKED, VOTER_STALE, VOTER_LOST};
    uint32_t at = 0, reached = 0;
    for (uint32_t k = 0; k < ARRAY_LENGTH(order); k++) {
        for (uint32_t i = 0; i < count; i++) {
            if (voters[i].state == order[k]) sorted[at++] = voters[i];
        }
        if (k == 0) reached = at;
    }
    for (uint32_t i = 0; i < count; i++) voters[i] = sorted[i];
    return reached;
}
