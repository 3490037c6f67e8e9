/* nodestext.h -- These functions format what a node believes as Redis does: CLUSTER NODES, CLUSTER INFO and nodes.conf
 * (protocol.md §11, §2.5).
 *
 * A line of CLUSTER NODES is built from plain values (NodesLine), so that the simulator, which reads the node, and the
 * view, which reads the trace, print the same text with the same code. */
#ifndef CLUSTER_NODESTEXT_H
#define CLUSTER_NODESTEXT_H

#include "sim/cluster/node.h"

/* The values of one line of CLUSTER NODES (§11.4), except for migrating and importing slots. The caller takes them
 * from a node's table (Peer), from the trace (Belief), or from nodes.conf (DiskPeer). */
typedef struct NodesLine {
    const char *id;           /* the node ID: NODE_ID_SIZE hex digits */
    AddrState addr;           /* an IP of 0 is unknown, and is left out of the line */
    const char *host_name;    /* the announced host name, or NULL */
    const char *shard_id;     /* only for nodes.conf of versions with shard IDs; otherwise NULL */
    const LabelTable *labels; /* announced zone etc., for nodes.conf with shard IDs; or NULL */
    NodeId node;
    bool is_tls;               /* the client port is a TLS port; only for files with shard IDs */
    uint16_t flags;            /* FLAG_* bits, such as myself, master and fail */
    const char *primary_id;    /* the ID of a replica's primary; NULL is printed as "-" */
    uint64_t ping_ms, pong_ms; /* last ping sent and pong received, in Unix time; 0 for none */
    uint64_t epoch;            /* the config epoch; for a replica, that of its primary */
    bool connected;
    const uint64_t *slots;
} NodesLine;

void nodestext_line(const NodesLine *line, Text *out);
/* Appends the flags as text, such as "myself,master", or "noflags" if there are none. */
void nodestext_flags(uint16_t flags, Text *out);
IpText nodestext_ip(const AddrState *addr); /* the IP as text; empty if it is unknown */
/* Appends a peer's line of CLUSTER NODES, without a line end. Only `myself` lists migrating and importing slots. */
void nodestext_peer(Node *self, PeerRef ref, const NodeEnv *env, const AddrState *addrs,
                    uint64_t unix_base_ms, Text *out);
/* Converts a time of the node clock to Unix time; 0 stays 0. */
uint64_t nodestext_unix_ms(NodeMs ms, uint64_t unix_base_ms);

/* Appends the reply to CLUSTER NODES, with the peers in the order in which they were added. `addrs` is by AddrId. */
void nodestext_nodes(Node *self, const NodeEnv *env, const AddrState *addrs, uint64_t unix_base_ms,
                     Text *out);
/* Appends the reply to CLUSTER INFO (§11.3). Its lines end in CRLF. */
void nodestext_info(Node *self, const NodeEnv *env, Text *out);
/* nodestext_save appends nodes.conf as a save would write it now, including the ping and pong times. nodestext_conf
 * appends the file as the disk holds it. */
void nodestext_save(Node *self, const NodeEnv *env, const AddrState *addrs, uint64_t unix_base_ms,
                    Text *out);
void nodestext_conf(const NodeDisk *disk, const Directory *directory, const AddrState *addrs,
                    const BitPool *slots, Text *out);

#endif
