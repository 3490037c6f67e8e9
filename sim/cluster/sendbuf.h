/* sendbuf.h -- the send buffers of links, and cluster-link-sendbuf-limit (protocol.md §3.6 step 2, §3.10).
 *
 * The kernels of both machines take what a link carries until their own buffers are full. The rest waits in the
 * process of the sender: only that counts. */
#ifndef CLUSTER_SENDBUF_H
#define CLUSTER_SENDBUF_H

#include "sim/cluster/node.h"

typedef struct SendBuf {
    uint64_t used, allocated; /* bytes */
    bool is_waiting;          /* it holds data */
} SendBuf;

SendBuf sendbuf_of(LinkId link, const NodeEnv *env);

typedef struct LinkMemory {
    uint64_t fixed;  /* of the links themselves: receive buffers and empty queues */
    uint64_t queued; /* of messages that wait for a slow peer */
} LinkMemory;

/* mem_cluster_links of INFO is the sum of these, and of the messages that this turn has yet to write. */
LinkMemory sendbuf_memory(const Node *self, const NodeEnv *env);
uint64_t sendbuf_fresh_bytes(const NodeEnv *env);
/* Closes the links, in both directions, whose buffers take more memory than the limit allows. */
void sendbuf_close_full(Node *self, NodeEnv *env);

#endif
