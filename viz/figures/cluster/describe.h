/* describe.h -- These functions add the sentences that several layouts of the cluster figure share to its description
 * (description.h). Each is called where its subject is drawn. */
#ifndef CLUSTER_DESCRIBE_H
#define CLUSTER_DESCRIBE_H

#include "viz/figures/input/describe.h"

#define DESCRIBED_NODES 12U /* more nodes than these are counted, and not named */

/* Returns the names of a bit set of hosts, as "shop, n1 and n4", or else a count such as "57 nodes". */
FigureText cluster_names(const Model *model, const uint64_t *hosts);

/* States the nodes that have been drawn: with their roles if they are few, and otherwise by their numbers. */
void cluster_describe_nodes(Diagram *diagram, const FigureInput *input);
/* States a note beside a node, such as "refuses writes" or "epoch 7". It omits what cluster_describe_nodes states. */
void cluster_describe_note(Diagram *diagram, const char *subject, const char *note);
void cluster_describe_slot(Diagram *diagram, TraceText key, int slot);

/* States the hosts of one side of a partition, or of one of several clusters. `index` counts from 0. */
void cluster_describe_side(Diagram *diagram, const Model *model, const uint64_t *hosts,
                           uint32_t index, bool is_cluster);
/* States how many primaries the side of `host` reaches. With HOST_NONE, there is no partition. */
void cluster_describe_quorum(Diagram *diagram, const Model *model, HostId host, uint32_t reached,
                             uint32_t all);
/* States a faulty link between two hosts or lists of hosts. `fault` is its label, or NULL for a cut. */
void cluster_describe_link(Diagram *diagram, const char *from, const char *to, bool is_one_way,
                           const char *fault);
/* States a full synchronization. `message` is the id of its arrow, or 0. */
void cluster_describe_copy(Diagram *diagram, const char *primary, const char *replica,
                           uint64_t message);

#endif
