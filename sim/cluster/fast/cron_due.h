/* cron_due.h -- This module lets a tick skip the work that would have no result, so that large clusters run fast. The
 * rules of a tick are in cron.c (protocol.md §3.6).
 *
 * Due records (cron_due.c): each record has a due slice, a 100 ms interval of the node clock before which no tick has
 * work for the record. Gossip only advances pong times, which at worst makes the slice too early. Any change that makes
 * a record due sooner sets its slice to now (peer_touch). SIM_SLOW_CHECKS verifies every skipped record.
 *
 * Idle ticks (cron_idle.c): if no record is due and there is no other work, the world only counts the tick
 * (sim/world/fast/quiet.c). In a cluster of 10 nodes, nine ticks in ten are idle, and the run is an eighth faster.
 *
 * With NodeEnv.long_way, each tick examines every record. test_cron and test_long_way compare the two ways. */
#ifndef CLUSTER_CRON_DUE_H
#define CLUSTER_CRON_DUE_H

#include "sim/cluster/cron.h"

#define HANDSHAKE_TIMEOUT_MIN_MS 1000
#define RANDOM_PING_TICKS        10 /* clusterCron pings a random node every tenth tick */

static inline NodeMs cron_handshake_timeout_ms(const Node *self)
{
    NodeMs timeout_ms = self->cfg.node_timeout_ms;
    return timeout_ms > HANDSHAKE_TIMEOUT_MIN_MS ? timeout_ms : HANDSHAKE_TIMEOUT_MIN_MS;
}

/* A node is pinged when its last pong is older than this: cluster-ping-interval, or else half the node timeout. */
static inline NodeMs cron_ping_interval_ms(const NodeConfig *cfg)
{
    if (cfg->ping_interval_ms == 0) return cfg->node_timeout_ms / 2;
    return cfg->ping_interval_ms < NODE_TIMEOUT_MAX_MS ? (NodeMs)cfg->ping_interval_ms
                                                       : NODE_TIMEOUT_MAX_MS;
}

static inline NodeMs cron_later(NodeMs a, NodeMs b)
{
    return a > b ? a : b;
}

/* Returns true for the replica that has requested a manual failover. Its primary pings it in each tick (§3.6 step 4d),
 * so that the replica learns the offset at which the primary has paused. */
static inline bool cron_is_failover_replica(const Node *self, PeerRef ref)
{
    return self->election.mf_end_ms != 0 && node_is_primary(self) &&
           self->election.mf_replica == ref;
}

/* Lists in Derived.looks the peers for which this clusterCron tick can have work, in the order of the peer table. */
void cron_list_looks(Node *self, NodeEnv *env);

/* Called at the end of a clusterCron tick: computes how many of the following ticks will have nothing to do. */
void cron_look_forward(Node *self, NodeEnv *env);

/* Returns true if this tick can skip the replica's election and migration steps: the last tick had nothing to decide
 * there, and nothing that they depend on has changed since. */
static inline bool cron_replica_rests(const Node *self, const NodeEnv *env)
{
    return self->derived.replica_rests && self->election.mf_end_ms == 0 && !env->long_way;
}

#endif
