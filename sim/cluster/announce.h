/* announce.h -- This module computes the address that a node announces, from cluster-announce-ip, -port and -bus-port
 * (protocol.md §4.5). That address appears in the node's packet headers and in its own record, and other nodes connect
 * to it. */
#ifndef CLUSTER_ANNOUNCE_H
#define CLUSTER_ANNOUNCE_H

#include "sim/cluster/node.h"

/* The values of the cluster-announce-* directives. An empty value or "0" means that the directive is not set. */
typedef struct AnnounceWords {
    Slice ip, port, bus_port, tls_port;
    bool is_tls; /* tls-cluster */
} AnnounceWords;

/* Sets the host part of *addr to that of cluster-announce-ip; false if that is neither an address nor a name. A name is
 * cut to the field of a packet, as redis-server cuts it. */
bool announce_ip(Slice word, AddrState *addr);

/* Returns the address that a server announces if it listens at `listens`. */
AddrState announce_addr(AddrState listens, const AnnounceWords *words, const Rules *rules);

/* Applies changed cluster-announce-* directives. `told` is the new announced address, `own` the address for the node's
 * own record, and `knows_ip` whether that record has an IP (clusterUpdateMyselfIp,
 * clusterUpdateMyselfAnnouncedPorts). */
void announce_change(Node *self, AddrId told, AddrId own, bool knows_ip, NodeEnv *env);

#endif
