/* node_notes.h -- These functions measure and draw the notes below a node of the cluster figure, such as its epoch or
 * "two owners". Replication links and other labels need their height to avoid them. */
#ifndef FIGURES_CLUSTER_NODE_NOTES_H
#define FIGURES_CLUSTER_NODE_NOTES_H

#include "viz/figures/cluster/cluster.h"

float node_notes_height(const Cluster *self, const NodeBox *node);
/* Returns a slot owner's epoch if it decides between two claims, or the script asks for it; else "". */
FigureText node_notes_epoch(const Cluster *self, const NodeBox *node);
void node_notes_draw(const Cluster *self, const NodeBox *node);
/* Draws "Every node refuses requests" once, instead of a note at each node. */
void node_notes_draw_refusal(const Cluster *self);

/* Whether another node claims the same slots as this one. Defined in nodes.c. */
bool node_has_rival(const Cluster *self, const NodeBox *node);

#endif
