/* operator.h -- This module acts as the administrator when a server has restarted without its disk, which a cluster
 * cannot repair by itself. The new process has another ID; the old ID keeps its slots and can never answer again
 * (protocol.md §2.7, §4.2, §4.6). */
#ifndef CLUSTER_SWEEP_OPERATOR_H
#define CLUSTER_SWEEP_OPERATOR_H

#include "tests/support/fixture.h"

/* Replaces `lost`, the old identity of `host`: a replica takes over its slots, all nodes forget it, and the new process
 * joins and gets a role. All hosts must run and reach each other. Returns false if a step times out. */
bool operator_replace(Fixture *fixture, HostId host, NodeId lost);

#endif
