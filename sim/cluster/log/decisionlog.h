/* decisionlog.h -- log lines of the protocol that take more than one LOG_EVENT: their facts must be looked up, or they
 * are written only now and then. Each function returns at once if the run keeps no logs. */
#ifndef CLUSTER_DECISIONLOG_H
#define CLUSTER_DECISIONLOG_H

#include "sim/cluster/log/logevent.h"
#include "sim/cluster/node.h"

/* Why cluster_state is fail. */
typedef enum DownReason { DOWN_NOT, DOWN_UNCOVERED, DOWN_MINORITY } DownReason;

/* Before Node.state changes to `state`, or stays. */
void decisionlog_state(const Node *self, ClusterState state, DownReason reason, const NodeEnv *env);
/* A replica cannot fail over now. Redis: clusterLogCantFailover(). */
void decisionlog_refusal(const Node *self, ElectRefusal reason, const NodeEnv *env);
void decisionlog_vote(const Node *self, const Msg *request, VoteVerdict verdict,
                      const NodeEnv *env);
/* Before these slots pass to `owner`: the ranges that leave their shard. */
void decisionlog_migrated(const Node *self, const uint64_t *slots, NodeId owner,
                          const NodeEnv *env);
/* Before the keys of these lost slots are deleted. */
void decisionlog_dirty(const Node *self, const uint64_t *slots, const NodeEnv *env);
/* Before a primary's heartbeat, which says that it is a replica now, takes effect. */
void decisionlog_demotion(const Node *self, const Msg *heartbeat, const NodeEnv *env);

#endif
