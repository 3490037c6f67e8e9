/* handshake.h -- This module turns an address into a known node by a handshake, follows changes of address, and keeps
 * forgotten nodes from being added again (protocol.md §4.1-4.6). */
#ifndef CLUSTER_HANDSHAKE_H
#define CLUSTER_HANDSHAKE_H

#include "sim/cluster/node.h"

/* Starts a handshake (CLUSTER MEET: flags HANDSHAKE|MEET). False if one with `addr` exists (clusterStartHandshake). */
bool handshake_start(Node *self, AddrId addr, uint16_t flags, NodeEnv *env);
/* Ends the handshake `ref` when a PONG arrives (§4.2 step 3): the peer gets the sender's real ID, and its new PeerRef
 * is returned. If that ID is known already, the handshake is deleted, and PEER_NONE is returned. */
PeerRef handshake_on_pong(Node *self, PeerRef ref, const Msg *msg, NodeEnv *env);
/* If the address in `msg` differs from that of the sender's record, updates the record, closes its link and returns
 * true (§4.5, nodeUpdateAddressIfNeeded). */
bool handshake_update_address(Node *self, NodeId sender, const Msg *msg, NodeEnv *env);
bool handshake_blacklisted(Node *self, NodeId node, const NodeEnv *env);
/* Keeps gossip from adding a forgotten node again for cluster-blacklist-ttl, by default 60 s (§4.6). */
void handshake_blacklist(Node *self, NodeId node, NodeEnv *env);

/* Adds the blacklisted nodes, each with its remaining time, to a heartbeat (§13.1, rule forget-told). */
void handshake_tell_forgotten(const Node *self, MsgId heartbeat, NodeEnv *env);
void handshake_hear_forgotten(Node *self, const Msg *heartbeat, NodeEnv *env);

#endif
