/* role.c -- see role.h. */
#include "sim/cluster/role.h"

#include "sim/cluster/log/decisionlog.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/shard.h"
#include "sim/cluster/slots.h"
#include "sim/config/rule.h"

/* Applies the role and slots in a primary's heartbeat. Valkey processes a newly promoted node's claim even if it has no
 * slots, as after the failover of an empty shard. */
static void take_primary(Node *self, NodeId sender, const Msg *msg, NodeEnv *env)
{
    const Peer *peer = &self->peers[sender];
    bool is_promoted = (peer->flags & FLAG_REPLICA) != 0;
    peer_make_primary(self, sender, env);
    slots_check_chain(self, env);
    if (is_promoted || peer->slots != msg->slots)
        LOG_EVENT(env, LOG_TOPOLOGY_MISMATCH, .node = sender);
    if (is_promoted && peer->slots == msg->slots && rule_on(env->rules, RULE_FOLLOW_BY_SHARD))
        slots_on_claim(self, sender, msg->config_epoch, msg->slots, env);
    else slots_on_header(self, sender, msg, env);
}

/* Handles a primary that announces that it now replicates `primary`, of its own shard. Returns false if the
 * announcement is stale, because a later failover is known. */
static bool demote_in_shard(Node *self, NodeId sender, NodeId primary, uint64_t epoch, NodeEnv *env)
{
    const Peer *peer = &self->peers[sender];
    uint64_t latest = peer_shard_epoch(self, primary);
    if (peer->epoch > latest && rule_on(env->rules, RULE_STALE_BY_OWN_EPOCH)) latest = peer->epoch;
    if (latest > epoch) {
        LOG_EVENT(env, LOG_STALE_DEMOTION, .node = sender,
                  .numbers = {(int64_t)epoch, (int64_t)latest});
        return false;
    }
    if (self->peers[primary].flags & FLAG_REPLICA) {
        slots_hand_over(self, sender, primary, epoch, env);
        if (primary == self->self) effect_push(env, (Effect){.kind = EFFECT_REPL_STOP});
    }
    slots_keep_as_replica(self, sender, env);
    self->before_sleep |= SLEEP_FSYNC;
    return true;
}

/* Returns whether `node` replicates `above`, directly or through other replicas. */
static bool is_below(const Node *self, NodeId node, NodeId above)
{
    for (uint32_t i = 0; i < self->capacity && node != NODE_NONE && node != above; i++)
        node = self->peers[node].primary;
    return node == above;
}

static bool take_replica(Node *self, NodeId sender, const Msg *msg, NodeEnv *env)
{
    const Peer *peer = &self->peers[sender];
    NodeId primary = peer_known(self, msg->replica_of) ? msg->replica_of : NODE_NONE;
    bool is_new = primary != NODE_NONE && peer->primary != primary;
    if (peer->flags & FLAG_PRIMARY) decisionlog_demotion(self, msg, env);
    if (is_new && peer->flags & FLAG_PRIMARY) {
        bool is_stale = peer->epoch > msg->config_epoch && shard_is_same(self, sender, primary);
        if (is_stale && rule_on(env->rules, RULE_STALE_DEMOTION_IGNORED)) return false;
        if (!rule_on(env->rules, RULE_STALE_DEMOTION_DROPPED))
            slots_on_demotion(self, sender, primary, msg->config_epoch, env);
        else if (shard_is_same(self, sender, primary) &&
                 !demote_in_shard(self, sender, primary, msg->config_epoch, env))
            return false;
    }
    if (is_new && rule_on(env->rules, RULE_CYCLES_IGNORED) && is_below(self, primary, sender)) {
        is_new = false;
        primary = NODE_NONE; /* it keeps the primary that it has */
    }
    peer_make_replica(self, sender, primary, env);
    slots_check_chain(self, env);
    if (is_new) LOG_EVENT(env, LOG_NOW_REPLICA, .node = sender, .other = primary);
    /* If this node's own primary became a replica, follow the new primary; do so before the shard IDs change below. */
    if (is_new && rule_on(env->rules, RULE_CHAIN_AT_ONCE)) slots_follow_chain(self, env);
    if (is_new && rule_on(env->rules, RULE_SHARD_BY_HEARTBEAT))
        shard_hear(self, sender, shard_of(self, primary), env);
    if (!rule_on(env->rules, RULE_UPDATES_TO_PRIMARIES)) slots_on_header(self, sender, msg, env);
    return true;
}

bool role_on_heartbeat(Node *self, NodeId sender, const Msg *msg, NodeEnv *env)
{
    if (msg->replica_of != NODE_NONE) return take_replica(self, sender, msg, env);
    take_primary(self, sender, msg, env);
    return true;
}
