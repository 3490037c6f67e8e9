/* announce.h -- This module computes the address that a node announces, from cluster-announce-ip, -port and -bus-port
 * (protocol.md §4.5). That address appears in the node's packet headers and in its own record, and other nodes connect
 * to it. */
#ifndef CLUSTER_ANNOUNCE_H
#define CLUSTER_ANNOUNCE_H

#include "sim/cluster/node.h"

/* The values of the cluster-announce-* directives. An empty value or "0" means that the directive is not set. */
typedef struct AnnounceWords {
    Slice ip, port, bus_port, tls_port;
    bool is_tls; /* the directive tls-cluster is on */
} AnnounceWords;

/* Sets the host part of *addr from `word`, the value of cluster-announce-ip. Returns false if that is neither an IP nor
 * a host name. As in redis-server, a long name is truncated to fit the IP field of a bus packet. */
bool announce_ip(Slice word, AddrState *addr);

/* Returns the address that a server announces if it listens at `listens`. */
AddrState announce_addr(AddrState listens, const AnnounceWords *words, const Rules *rules);

/* Applies changed cluster-announce-* directives (Redis: clusterUpdateMyselfIp, clusterUpdateMyselfAnnouncedPorts).
 * `told` is the new announced address, `own` that of the entry `myself`, and `knows_ip` whether `myself` has an IP. */
void announce_change(Node *self, AddrId told, AddrId own, bool knows_ip, NodeEnv *env);

#endif
