/* nodesfile.h -- This module parses the text of nodes.conf as redis-server does (protocol.md §2.5, §2.7,
 * clusterLoadConfig), so that a node can start from a file that a user has written. nodestext_conf writes the text.
 *
 * It rejects every file that redis-server rejects, and names the line and the error. It accepts what redis-server
 * accepts: blank lines, a missing bus port, a host name after the address, unknown variables, and a slot that is
 * claimed twice (the first claim counts). Simplified: nodes in handshake, which a save omits, are dropped. */
#ifndef CLUSTER_NODESFILE_H
#define CLUSTER_NODESFILE_H

#include "sim/base/slice.h"
#include "sim/cluster/node.h"

/* Callbacks that map the IDs and addresses in the file to those of the run. They are called only after the syntax of
 * the whole file has been checked. */
typedef struct NodesNames {
    void *state;
    /* Returns the node with this ID, or NODE_NONE and sets *err. `is_self` is true for the line of `myself`. */
    NodeId (*node)(void *state, const char *id, bool is_self, Error *err);
    /* Maps the address `given` in the file to *addr. Returns false and sets *err if `node` is at another address in the
     * run. `node` is never NODE_NONE. */
    bool (*addr)(void *state, NodeId node, AddrState given, AddrId *addr, Error *err);
    /* Returns the shard with this ID; SHARD_ID_NONE if no node of the run has generated that ID. */
    ShardId (*shard)(void *state, const char *id);
    /* Stores a node's host name and other labels (labels.h) in disk->labels. If NULL, the labels are ignored. */
    void (*labels)(void *state, NodeDisk *disk, NodeId node, const Slice *values);
    bool is_tls; /* the server that reads the file has tls-cluster yes */
} NodesNames;

typedef struct NodesProblem {
    uint32_t line;   /* 0 if the problem concerns the file as a whole */
    const char *log; /* the message that redis-server logs before it exits */
    Error reason;    /* the simulator's own explanation, which names the line */
} NodesProblem;

/* Fills *disk, which must be empty. If the file is rejected, returns false, sets *problem and leaves *disk empty. An
 * empty text is accepted: disk->self stays NODE_NONE, so the node starts with a new identity. */
bool nodesfile_read(Slice text, const NodesNames *names, BitPool *slots, NodeDisk *disk, Mem *mem,
                    NodesProblem *problem);

#endif
