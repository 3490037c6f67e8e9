/* labels.h -- Labels are the values that a node announces in the extensions of its heartbeats: host name, node name,
 * address for clients, availability zone and replica priority (protocol.md §3.4 and §13).
 *
 * A node learns the labels of another node from its PINGs and PONGs, and forgets a label that they no longer carry. Few
 * clusters use labels, so a node that has learned none keeps no table. */
#ifndef CLUSTER_LABELS_H
#define CLUSTER_LABELS_H

#include "sim/base/text/text.h"
#include "sim/cluster/node.h"

typedef enum Label {
    LABEL_HOSTNAME,
    LABEL_NODENAME,
    LABEL_CLIENT_IPV4,
    LABEL_CLIENT_IPV6,
    LABEL_CLIENT_PORT,
    LABEL_CLIENT_TLS_PORT,
    LABEL_ZONE,
    LABEL_PRIORITY,
    LABEL_COUNT
} Label;

/* What a node announces, such as its host name and zone. Immutable and kept until the run ends, as peers share it. */
struct Labels {
    const char *values[LABEL_COUNT]; /* by Label; NULL if the node does not announce that value */
};

const char *label_directive(Label label);
/* Returns the field name in nodes.conf of an announced value such as the zone; NULL for the (unnamed) host name. */
const char *label_field(Label label);
/* Returns a node's announced values (host name, zone, ...) as Labels: NULL if all are empty, `old` if unchanged. */
const Labels *labels_make(const Slice *values, const Labels *old, Mem *mem);

/* Returns a value that a peer has announced, such as its zone; NULL if it has not, or this version ignores it. */
const char *labels_get(const LabelTable *table, PeerRef ref, Label label);
/* Returns the cluster-replica-priority that a peer has announced; 0 by default. */
int64_t labels_priority(const LabelTable *table, PeerRef ref);
/* Stores a node's announced host name, zone etc. as read from nodes.conf. `values` has one element for each Label. */
void labels_put(LabelTable *table, NodeId node, const Slice *values, const Rules *rules, Mem *mem);
void labels_forget(LabelTable *table, NodeId node);
void labels_copy(LabelTable *to, const LabelTable *from, Mem *mem);
void labels_deinit(LabelTable *table, Mem *mem);

/* Updates the host name, zone etc. that `sender` announces, when its PING, PONG or MEET arrives (Redis:
 * clusterProcessPingExtensions). Also called when this node's own values change. */
void labels_hear(Node *self, NodeId sender, NodeEnv *env);
/* Returns how many bytes the extensions with this node's host name, zone etc. add to each of its heartbeats. */
uint32_t labels_bytes(const Node *self);
/* Appends the fields of a node's line in nodes.conf between the host name and the shard ID, each after a comma. */
void labels_append_fields(const LabelTable *table, NodeId node, uint16_t tls_port, Text *out);

/* Returns the address at which a client is to reach a node: `addr` with the plain or TLS port, whichever the client
 * uses. An IP or port that the node announces for clients (cluster-announce-client-*) takes precedence. */
AddrState labels_client_addr(const Node *self, PeerRef ref, const AddrState *addr,
                             ClientSide client);
/* Returns the endpoint that clients are given for a node, by cluster-preferred-endpoint-type (§9.3): its IP, its host
 * name ("?" if it has none), or "", which means the host that the client is already connected to. */
const char *labels_endpoint(const Node *self, NodeId node, const char *ip);

#endif
