/* operator.h -- This module acts as the administrator where a cluster cannot repair itself, as when a server has
 * restarted without its disk. The new process has another ID; the old ID keeps its slots and can never answer again
 * (protocol.md §2.7, §4.2, §4.6). */
#ifndef CLUSTER_SWEEP_OPERATOR_H
#define CLUSTER_SWEEP_OPERATOR_H

#include "tests/support/fixture.h"

/* Replaces `lost`, the old identity of `host`: a replica takes over its slots, all nodes forget it, and the new process
 * joins and gets a role. All hosts must run and reach each other. Returns false if a step times out. */
bool operator_replace(Fixture *fixture, HostId host, NodeId lost);

/* Applies the manual's repair for the known defect `unelected-primary` to each node that has it: the node's release is
 * affected, and it calls itself a primary without slots while it replicates. Returns whether it has repaired a node. */
bool operator_repair_unelected(Fixture *fixture);

#endif
