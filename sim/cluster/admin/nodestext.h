/* nodestext.h -- These functions format what a node believes as Redis does: CLUSTER NODES, CLUSTER INFO and nodes.conf
 * (protocol.md §11, §2.5).
 *
 * A line of CLUSTER NODES is built from plain values (NodesLine), so that the simulator, which reads the node, and the
 * view, which reads the trace, print the same text with the same code. */
#ifndef CLUSTER_NODESTEXT_H
#define CLUSTER_NODESTEXT_H

#include "sim/cluster/node.h"

/* The values of one line of CLUSTER NODES (§11.4), except for open slots. The caller fills them in from any kind of
 * record: a Peer, a Belief of the trace, or a DiskPeer. */
typedef struct NodesLine {
    const char *id;           /* NODE_ID_SIZE digits */
    AddrState addr;           /* ip 0: unknown, printed as nothing */
    const char *host_name;    /* NULL: none */
    const char *shard_id;     /* only for nodes.conf of versions with shard IDs; otherwise NULL */
    const LabelTable *labels; /* the labels of `node`, used only with a shard ID; may be NULL */
    NodeId node;
    bool is_tls;               /* addr.port is the TLS port; used only with a shard ID */
    uint16_t flags;            /* FLAG_* */
    const char *primary_id;    /* NULL: "-" */
    uint64_t ping_ms, pong_ms; /* Unix time; 0 never */
    uint64_t epoch;            /* the config epoch; for a replica, that of its primary */
    bool connected;
    const uint64_t *slots;
} NodesLine;

void nodestext_line(const NodesLine *line, Text *out);
/* Appends the flags as text, such as "myself,master", or "noflags" if there are none. */
void nodestext_flags(uint16_t flags, Text *out);
IpText nodestext_ip(const AddrState *addr); /* empty if it is unknown */
/* Appends the line of one record, without a line end. The line of `myself` includes the open slots. */
void nodestext_peer(Node *self, PeerRef ref, const NodeEnv *env, const AddrState *addrs,
                    uint64_t unix_base_ms, Text *out);
/* Converts a time of the node clock to Unix time; 0 stays 0. */
uint64_t nodestext_unix_ms(NodeMs ms, uint64_t unix_base_ms);

/* Appends the reply to CLUSTER NODES, with the records in the order of their creation. `addrs` is indexed by AddrId. */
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
