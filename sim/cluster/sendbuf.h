/* sendbuf.h -- This module computes the memory of the send buffers of links, which INFO and CLUSTER LINKS report, and
 * enforces cluster-link-sendbuf-limit (protocol.md §3.6 step 2, §3.10).
 *
 * The kernels of both machines buffer a link's data until they are full. Only the rest, which waits in the sender's
 * process, counts as its send buffer. */
#ifndef CLUSTER_SENDBUF_H
#define CLUSTER_SENDBUF_H

#include "sim/cluster/node.h"

typedef struct SendBuf {
    uint64_t used, allocated; /* the bytes in the link's send buffer, and the buffer's capacity */
    bool is_waiting;          /* the send buffer holds data that is not written yet */
} SendBuf;

SendBuf sendbuf_of(LinkId link, const NodeEnv *env);

typedef struct LinkMemory {
    uint64_t fixed;  /* bytes that links always take: receive buffers and empty queues */
    uint64_t queued; /* bytes taken by messages that wait for a slow peer */
} LinkMemory;

/* Returns the memory of the node's links. INFO's mem_cluster_links is the sum of both fields of the result and of
 * sendbuf_fresh_bytes, the size of the messages that this turn has yet to write. */
LinkMemory sendbuf_memory(const Node *self, const NodeEnv *env);
uint64_t sendbuf_fresh_bytes(const NodeEnv *env);
/* Closes the inbound and outbound links whose send buffers exceed cluster-link-sendbuf-limit. */
void sendbuf_close_full(Node *self, NodeEnv *env);

#endif
