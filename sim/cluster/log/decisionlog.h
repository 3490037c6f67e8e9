/* decisionlog.h -- These functions write the log lines that need more than one LOG_EVENT, because their values must be
 * looked up or repetitions suppressed. They keep that work out of the protocol's rules. Each returns at once if the run
 * keeps no logs. */
#ifndef CLUSTER_DECISIONLOG_H
#define CLUSTER_DECISIONLOG_H

#include "sim/cluster/log/logevent.h"
#include "sim/cluster/node.h"

/* Logs a change of the cluster state, or of the reason for fail. Call it before Node.state is set to `state`. */
void decisionlog_state(const Node *self, ClusterState state, DownReason reason, const NodeEnv *env);
/* Logs why a replica cannot fail over now. Redis: clusterLogCantFailover(). */
void decisionlog_refusal(const Node *self, ElectRefusal reason, const NodeEnv *env);
void decisionlog_vote(const Node *self, const Msg *request, VoteVerdict verdict,
                      const NodeEnv *env);
/* Logs the ranges of `slots` that move to another shard. Call it before the slots are assigned to `owner`. */
void decisionlog_migrated(const Node *self, const uint64_t *slots, NodeId owner,
                          const NodeEnv *env);
/* Logs each of the `slots`, which this node has lost, that still has keys. Call it before the keys are deleted. */
void decisionlog_dirty(const Node *self, const uint64_t *slots, const NodeEnv *env);
/* Logs that a primary has become a replica. Call it before the heartbeat that announces this is applied. */
void decisionlog_demotion(const Node *self, const Msg *heartbeat, const NodeEnv *env);

#endif
