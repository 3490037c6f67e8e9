/* decisionlog.c -- see decisionlog.h. */
#include "sim/cluster/log/decisionlog.h"

#include "sim/cluster/clusterstate.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/shard.h"

/* Redis does not log why a replica cannot fail over until its primary has been FAIL for the node timeout plus this. */
#define QUIET_AFTER_FAIL_MS 5000

void decisionlog_state(const Node *self, ClusterState state, DownReason reason, const NodeEnv *env)
{
    if (!env->log) return;
    if (state != self->state) LOG_EVENT(env, state == STATE_OK ? LOG_STATE_OK : LOG_STATE_FAIL);
    if (reason != DOWN_NOT && (state != self->state || reason != env->log->down_reason))
        LOG_EVENT(env, reason == DOWN_UNCOVERED ? LOG_DOWN_UNCOVERED : LOG_DOWN_MINORITY);
    if (reason != DOWN_NOT || state == STATE_OK) env->log->down_reason = (uint8_t)reason;
}

/* --- elections --- */

/* Returns the number of seconds after which an unchanged reason for "unable to failover" is logged again. */
static uint32_t repeat_s(ElectRefusal reason, Family version)
{
    if (version == FAMILY_REDIS_7) return 300;
    return version == FAMILY_REDIS_8 || reason == ELECT_DATA_AGE ? 10 : 1;
}

/* Returns true if the failover is not yet overdue. Until then, Redis does not log why a replica cannot fail over. */
static bool is_too_early(const Node *self, const NodeEnv *env)
{
    const Peer *primary = &self->peers[self->peers[self->self].primary];
    return rules_family(env->rules) != FAMILY_VALKEY && primary->flags & FLAG_FAIL &&
           clock_since(env->now_ms, primary->fail_ms) <
               self->cfg.node_timeout_ms + QUIET_AFTER_FAIL_MS;
}

void decisionlog_refusal(const Node *self, ElectRefusal reason, const NodeEnv *env)
{
    static const LogEvent events[ELECT_COUNT] = {[ELECT_DATA_AGE] = LOG_CANNOT_DATA_AGE,
                                                 [ELECT_WAITING_DELAY] = LOG_CANNOT_DELAY,
                                                 [ELECT_EXPIRED] = LOG_CANNOT_EXPIRED,
                                                 [ELECT_WAITING_VOTES] = LOG_CANNOT_VOTES};
    ServerLog *log = env->log;
    if (!log) return;
    uint32_t now_s = env->now_ms / 1000;
    bool is_repeated = log->refusal == reason && clock_since(now_s, log->refusal_s) <
                                                     repeat_s(reason, rules_family(env->rules));
    log->refusal = (uint8_t)reason;
    if (reason == ELECT_NONE || reason == ELECT_NO_FAILOVER) return;
    if (is_repeated || is_too_early(self, env)) return;
    log->refusal_s = now_s;
    LOG_EVENT(env, events[reason], .numbers = {clusterstate_quorum(self), self->election.votes});
}

static void log_newer_owner(const Node *self, const Msg *request, const NodeEnv *env)
{
    const uint64_t *claimed = bitpool_words(env->slots, request->slots);
    for (uint32_t slot = bitset_next(claimed, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(claimed, SLOT_COUNT, slot + 1)) {
        NodeId owner = self->owner[slot];
        if (owner == NODE_NONE || bitset_has(self->not_claiming, slot)) continue;
        if (self->peers[owner].epoch <= request->config_epoch) continue;
        LOG_EVENT(
            env, LOG_VOTE_SLOT_EPOCH, .node = request->sender,
            .numbers = {slot, (int64_t)self->peers[owner].epoch, (int64_t)request->config_epoch});
        return;
    }
}

void decisionlog_vote(const Node *self, const Msg *request, VoteVerdict verdict, const NodeEnv *env)
{
    static const LogEvent events[VOTE_COUNT] = {
        [VOTE_GRANTED] = LOG_VOTE_GRANTED,         [VOTE_JUST_STARTED] = LOG_VOTE_JUST_STARTED,
        [VOTE_EPOCH_TOO_OLD] = LOG_VOTE_OLD_EPOCH, [VOTE_ALREADY_CAST] = LOG_VOTE_CAST,
        [VOTE_IS_PRIMARY] = LOG_VOTE_IS_PRIMARY,   [VOTE_PRIMARY_UNKNOWN] = LOG_VOTE_NO_PRIMARY,
        [VOTE_PRIMARY_UP] = LOG_VOTE_PRIMARY_UP};
    if (!env->log || verdict == VOTE_NOT_A_VOTER) return;
    if (verdict == VOTE_SLOT_EPOCH) {
        log_newer_owner(self, request, env);
    } else if (verdict == VOTE_TOO_SOON) {
        NodeMs voted_ms = self->peers[self->peers[request->sender].primary].voted_ms;
        int64_t left_ms = 2 * (int64_t)self->cfg.node_timeout_ms + voted_ms - env->now_ms;
        LOG_EVENT(env, LOG_VOTE_TOO_SOON, .node = request->sender, .numbers = {left_ms});
    } else {
        LOG_EVENT(env, events[verdict], .node = request->sender,
                  .numbers = {(int64_t)request->current_epoch, (int64_t)self->current_epoch});
    }
}

/* --- slots and roles --- */

void decisionlog_migrated(const Node *self, const uint64_t *slots, NodeId owner, const NodeEnv *env)
{
    if (!env->log) return;
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0), last; first < SLOT_COUNT;
         first = bitset_next(slots, SLOT_COUNT, last + 1)) {
        NodeId before = self->owner[first];
        bool is_released = bitset_has(self->not_claiming, first);
        last = first;
        while (last + 1 < SLOT_COUNT && bitset_has(slots, last + 1) &&
               self->owner[last + 1] == before &&
               bitset_has(self->not_claiming, last + 1) == is_released)
            last++;
        if (before == NODE_NONE || is_released || shard_is_same(self, before, owner)) continue;
        LOG_EVENT(env, LOG_RANGE_MIGRATED, .node = before, .other = owner,
                  .numbers = {first, last});
    }
}

void decisionlog_dirty(const Node *self, const uint64_t *slots, const NodeEnv *env)
{
    if (!env->log || !env->facts->slot_keys) return;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        if (env->facts->slot_keys[slot] > 0)
            LOG_EVENT(env, LOG_DIRTY_SLOT, .node = self->self, .numbers = {slot});
    }
}

void decisionlog_demotion(const Node *self, const Msg *heartbeat, const NodeEnv *env)
{
    if (!env->log) return;
    NodeId sender = heartbeat->sender, primary = heartbeat->replica_of;
    int64_t slots = self->peers[sender].slot_count;
    bool is_known = peer_known(self, primary);
    if (is_known && shard_is_same(self, sender, primary)) {
        LOG_EVENT(env, LOG_DEMOTED, .node = sender, .other = primary,
                  .numbers = {slots, (int64_t)heartbeat->config_epoch});
        return;
    }
    LOG_EVENT(env, LOG_LEFT_SHARD, .node = sender, .numbers = {slots});
    if (is_known) LOG_EVENT(env, LOG_JOINED_SHARD, .node = sender, .other = primary);
}
