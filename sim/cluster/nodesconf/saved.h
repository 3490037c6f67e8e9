/* saved.h -- This module remembers what nodes.conf holds while its node runs, without a copy of all peers (protocol.md
 * §2.5, §2.6).
 *
 * node_save writes what the node believes, and the file stays unchanged until the next save. Full copies would cost 27
 * MiB in a cluster of 1000 nodes, but few peers change between two saves. So Derived.saved keeps the saved form of only
 * these; for all other peers, the file equals the node's table. node_leave_disk assembles the file on demand.
 *
 * Code that changes a Peer must therefore call saved_keep *before* the change. The harness of the unit tests copies all
 * peers at each save, and compares them when a process ends. */
#ifndef CLUSTER_SAVED_H
#define CLUSTER_SAVED_H

#include "sim/cluster/node.h"

/* Remembers what nodes.conf holds for this peer. Call it before the Peer changes. */
void saved_keep(Node *self, PeerRef ref, NodeEnv *env);
/* Call it before only the ping or pong time of a peer changes: it marks the peer as differing from nodes.conf. Unlike
 * saved_keep, it does not copy the peer's saved line, because these times change constantly. */
void saved_keep_times(Node *self, PeerRef ref, NodeEnv *env);
/* Initializes the tracking of what nodes.conf holds, after the node has loaded its peers from `disk`. */
void saved_load(Node *self, const NodeDisk *disk);

#endif
