/* cron_due.h -- what a tick can leave out, as it would find nothing to do.
 *
 * The rules of a tick are in cron.c (protocol.md §3.6).
 *
 * Due records (cron_due.c): each record has a due slice, that is a slice of 100 ms of the node
 * clock before which no tick can find anything to do about it. Gossip moves pong times on, which
 * only makes the slice too early. Whatever makes something due sooner sets it to now (peer_touch).
 * SIM_SLOW_CHECKS asks about every record that a tick leaves out.
 *
 * Idle ticks (cron_idle.c): if no record is due and nothing else is to be done, the world only
 * counts the tick (sim/world/fast/quiet.c). In a cluster of 10 nodes that is so in nine ticks of ten,
 * and the simulation runs an eighth faster.
 *
 * With NodeEnv.long_way each tick looks at everybody. test_cron and test_long_way compare. */
#ifndef CLUSTER_CRON_DUE_H
#define CLUSTER_CRON_DUE_H

#include "sim/cluster/cron.h"

#define HANDSHAKE_TIMEOUT_MIN_MS 1000
#define RANDOM_PING_TICKS        10 /* one random ping each second */

static inline NodeMs cron_handshake_timeout_ms(const Node *self)
{
    NodeMs timeout_ms = self->cfg.node_timeout_ms;
    return timeout_ms > HANDSHAKE_TIMEOUT_MIN_MS ? timeout_ms : HANDSHAKE_TIMEOUT_MIN_MS;
}

/* A node is pinged when its last pong is older than this: cluster-ping-interval, or else T/2. */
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

/* 4d: the replica that asked for a manual failover is pinged in each tick: it learns the
 * offset of its paused primary. */
static inline bool cron_is_failover_replica(const Node *self, PeerRef ref)
{
    return self->election.mf_end_ms != 0 && node_is_primary(self) &&
           self->election.mf_replica == ref;
}

/* Fills self->derived.looks with the records that this tick must look at, in the order of known. */
void cron_list_looks(Node *self, NodeEnv *env);

/* The end of a tick: finds out until when the next ones have nothing to do. */
void cron_look_forward(Node *self, NodeEnv *env);

/* Has the last tick of this replica decided nothing about elections and replica migration, and
 * nothing changed since that they depend on? */
static inline bool cron_replica_rests(const Node *self, const NodeEnv *env)
{
    return self->derived.replica_rests && self->election.mf_end_ms == 0 && !env->long_way;
}

#endif
