/* announce.h -- where a node says that it is: cluster-announce-ip, -port, -bus-port (protocol.md
 * §4.5). It stands in the header of its packets and in its own record; others look for it there. */
#ifndef CLUSTER_ANNOUNCE_H
#define CLUSTER_ANNOUNCE_H

#include "sim/cluster/node.h"

/* The values of the directives; empty or "0": not set. */
typedef struct AnnounceWords {
    Slice ip, port, bus_port, tls_port;
    bool is_tls; /* tls-cluster */
} AnnounceWords;

/* Sets the host part of *addr to that of cluster-announce-ip; false if that is neither an address nor a name. A name is
 * cut to the field of a packet, as redis-server cuts it. */
bool announce_ip(Slice word, AddrState *addr);

/* What a server announces that listens at this address. */
AddrState announce_addr(AddrState listens, const AnnounceWords *words, const Rules *rules);

/* The directives have changed. `told`: the new address; `own`: what the node's own record says from
 * now on; knows_ip: whether that has an IP (clusterUpdateMyselfIp,
 * clusterUpdateMyselfAnnouncedPorts). */
void announce_change(Node *self, AddrId told, AddrId own, bool knows_ip, NodeEnv *env);

#endif
