/* clusterstate.c -- cluster_state of one node, in the order of protocol.md §5.6; delays §5.7.
 *
 * Called for the state bit before sleep, each tick while the state is fail, and when PFAIL was set.
 * Redis: clusterUpdateState(). */
#include "sim/cluster/clusterstate.h"

#include "sim/cluster/election.h"
#include "sim/cluster/log/decisionlog.h"
#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"

#define REJOIN_DELAY_MIN_MS 500
#define REJOIN_DELAY_MAX_MS 5000

uint16_t clusterstate_quorum_of(uint32_t size)
{
    return (uint16_t)(size / 2 + 1);
}

uint16_t clusterstate_quorum(const Node *self)
{
    return clusterstate_quorum_of(self->size);
}

uint32_t clusterstate_rejoin_delay_ms(const NodeConfig *config)
{
    uint32_t delay = config->node_timeout_ms;
    if (delay > REJOIN_DELAY_MAX_MS) delay = REJOIN_DELAY_MAX_MS;
    if (delay < REJOIN_DELAY_MIN_MS) delay = REJOIN_DELAY_MIN_MS;
    return delay;
}

/* Step 6: may this node, which has no reason to be in state fail any more, serve again? A primary
 * that was cut off with the minority gives the others time to tell it that it was replaced. */
static bool may_be_ok(const Node *self, const NodeEnv *env)
{
    if (!node_is_primary(self) || !rule_on(env->rules, RULE_REJOIN_DELAY)) return true;
    return clock_since(env->now_ms, self->minority_ms) >= clusterstate_rejoin_delay_ms(&self->cfg);
}

static bool is_failed_owner(const Node *self, NodeId node)
{
    return node != NODE_NONE && peer_known(self, node) && peer_flags(self, node) & FLAG_FAIL &&
           self->peers[node].slot_count > 0;
}

/* Returns an owner of slots that is marked FAIL, or NODE_NONE. It keeps to the one that it has last recorded. */
static NodeId find_failed_owner(const Node *self)
{
    Reason last = self->reasons[DECISION_STATE];
    if (last.id == REASON_FAILED_OWNER && is_failed_owner(self, last.peer)) return last.peer;
    for (uint32_t i = 0; i < self->known.count && self->derived.census.failed_owners > 0; i++) {
        PeerRef ref = self->known.items[i];
        if (!(ref & PEER_HANDSHAKE) && is_failed_owner(self, ref)) return ref;
    }
    return NODE_NONE;
}

/* Records why the state is fail, or that it is not. */
static void note_reason(Node *self, DownReason down, NodeEnv *env)
{
    Reason reason = {.peer = down == DOWN_UNCOVERED ? find_failed_owner(self) : NODE_NONE};
    NodeMs until_ms = 0;
    if (down == DOWN_MINORITY) {
        reason.id = REASON_MINORITY;
    } else if (down == DOWN_UNCOVERED) {
        reason.id = reason.peer == NODE_NONE ? REASON_UNCOVERED : REASON_FAILED_OWNER;
    } else if (self->state == STATE_FAIL) {
        reason.id = REASON_REJOIN_DELAY;
        until_ms = self->minority_ms + clusterstate_rejoin_delay_ms(&self->cfg);
    }
    self_set_reason(self, DECISION_STATE, reason, until_ms, env);
}

void clusterstate_update(Node *self, NodeEnv *env)
{
    self->before_sleep &= ~(uint32_t)SLEEP_STATE;

    /* 1. A primary that has just started stays in fail, and does not even count (the size quirk of
     * §5.6). */
    if (self->first_update_ms == 0) self->first_update_ms = env->now_ms;
    bool delayed = node_is_primary(self) && self->state == STATE_FAIL &&
                   clock_since(env->now_ms, self->first_update_ms) < WRITABLE_DELAY_MS;
    self->may_vote = !delayed || !rule_on(env->rules, RULE_WRITABLE_DELAY);
    if (!self->may_vote) {
        Reason reason = {.id = REASON_STARTING, .peer = NODE_NONE};
        self_set_reason(self, DECISION_STATE, reason, self->first_update_ms + WRITABLE_DELAY_MS,
                        env);
        return;
    }

    /* 2. to 4. Each slot must have an owner, and no owner may be marked FAIL. */
    Census census = self->derived.census;
    election_check_quorum(self, env);
    bool is_covered = self->derived.assigned == SLOT_COUNT && census.failed_owners == 0;
    DownReason reason = self->cfg.require_full_coverage && !is_covered ? DOWN_UNCOVERED : DOWN_NOT;

    /* 5. Without a majority of the primaries it must not serve: the others may replace it. */
    if (census.reachable < clusterstate_quorum_of(census.size)) {
        reason = DOWN_MINORITY;
        self->minority_ms = env->now_ms;
    }

    /* 6. The size counts from now on, even if the state has to wait. */
    ClusterState state = reason == DOWN_NOT ? STATE_OK : STATE_FAIL;
    if (state != self->state && state == STATE_OK && !may_be_ok(self, env)) state = self->state;
    decisionlog_state(self, state, reason, env);
    self_set_state(self, state, census.size, env);
    note_reason(self, reason, env);
}
