/* sendbuf.h -- This module computes the memory of the send buffers of links, which INFO and CLUSTER LINKS report, and
 * enforces cluster-link-sendbuf-limit (protocol.md §3.6 step 2, §3.10).
 *
 * The kernels of both machines buffer a link's data until they are full. Only the rest, which waits in the sender's
 * process, counts as its send buffer. */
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

/* mem_cluster_links of INFO is the sum of both parts of sendbuf_memory and of sendbuf_fresh_bytes, the size of the
 * messages that this turn has yet to write. */
LinkMemory sendbuf_memory(const Node *self, const NodeEnv *env);
uint64_t sendbuf_fresh_bytes(const NodeEnv *env);
/* Closes the links, in both directions, whose buffers take more memory than the limit allows. */
void sendbuf_close_full(Node *self, NodeEnv *env);

#endif
