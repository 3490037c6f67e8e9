/* names.h -- These functions format sets of hosts and nodes for users, so that all sentences and labels abbreviate long
 * lists in the same way. */
#ifndef TRACE_NAMES_H
#define TRACE_NAMES_H

#include "sim/trace/state/state.h"

typedef enum NameStyle {
    NAMES_SENTENCE, /* "n2, n3 and n5", "n2-n6", "the 20 nodes of rome", "57 nodes (n1, n3, n7, ...)" */
    NAMES_LABEL     /* "n2 n3 n5", "n2-n6", "zone c", "rome + oslo", "57 nodes"; at most 31 bytes */
} NameStyle;

/* Appends the names of a bit set of hosts. Clients are listed after the servers, and not counted as nodes. */
void names_of_hosts(const TraceState *state, const uint64_t *hosts, NameStyle style, Text *out);
/* Appends the names of a bit set of nodes, in the style for sentences: "n2, n3 and n5". */
void names_of_nodes(const TraceState *state, const uint64_t *nodes, Text *out);
/* Appends the name of the node's host, or "the former n1" if the host has since become another node. */
void name_of_node(const TraceState *state, NodeId node, Text *out);

#endif
