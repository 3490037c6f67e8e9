/* saved.h -- what the file nodes.conf says while its node runs (protocol.md §2.5, §2.6).
 *
 * The rule is simple: node_save writes what the node believes, and until the next save the file
 * stays as it is. A copy of all records would say so, and cost 27 MiB in a cluster of 1000 nodes.
 * But few records change between two saves. So only these are kept as they were written, in
 * Node.saved; of all others the file says what the node believes now. node_leave_disk puts the file
 * together when somebody reads it.
 *
 * Whoever changes a record must therefore call saved_keep *before* the change. The pump of the unit
 * tests copies all records at each save, and compares when a process ends. */
#ifndef CLUSTER_SAVED_H
#define CLUSTER_SAVED_H

#include "sim/cluster/node.h"

/* This record is about to change: keeps what the file says of it. */
void saved_keep(Node *self, PeerRef ref, NodeEnv *env);
/* The record is pinged or heard of, or no longer so. That changes all the time, so two bits of the
 * record keep what the file says of it. */
void saved_keep_times(Node *self, PeerRef ref, NodeEnv *env);
/* The node has just taken its records from this file. */
void saved_load(Node *self, const NodeDisk *disk);

#endif
