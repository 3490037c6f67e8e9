/* nodeset.h -- These functions encode a set of nodes in few bytes, which keeps the records and keyframes of large
 * clusters small (docs/reference/trace.md §4). */
#ifndef TRACE_NODESET_H
#define TRACE_NODESET_H

#include "sim/base/bitset.h"
#include "sim/trace/trace.h"

/* A bit set indexed by NodeId. Only the first `word_count` words are defined; the last of them is not 0. */
typedef struct NodeSet {
    uint32_t word_count;
    uint64_t words[BITSET_WORDS(NODES_MAX)];
} NodeSet;

/* Appends a bit set of NodeIds as a bitmap or run-length encoded, whichever is shorter. An empty set has no bytes. */
void nodeset_encode(const uint64_t *words, uint32_t word_count, Text *out);
void nodeset_encode_one(NodeId node, Text *out);
/* Decodes a set of nodes. Returns false if the bytes are malformed, or name a node at or above `node_count`. */
bool nodeset_decode(TraceText bytes, uint32_t node_count, NodeSet *set);

void nodeset_of_one(NodeSet *set, NodeId node);
/* The first member at or after `from`, or NODE_NONE. */
NodeId nodeset_next(const NodeSet *set, uint32_t from);

static inline bool nodeset_has(const NodeSet *set, NodeId node)
{
    return node / 64u < set->word_count && bitset_has(set->words, node);
}

#endif
