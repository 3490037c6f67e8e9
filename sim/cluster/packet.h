/* packet.h -- This module receives a packet of the cluster bus, and applies the other modules' rules to it in the order
 * of the real server (protocol.md §3.8, clusterProcessPacket). */
#ifndef CLUSTER_PACKET_H
#define CLUSTER_PACKET_H

#include "sim/cluster/node.h"

/* Processes one packet. `input` must be of the kind NODE_INPUT_MSG. */
void packet_receive(Node *self, const NodeInput *input, NodeEnv *env);

#endif
