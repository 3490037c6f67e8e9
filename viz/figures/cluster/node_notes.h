/* node_notes.h -- the lines below a node of the cluster figure. */
#ifndef FIGURES_CLUSTER_NODE_NOTES_H
#define FIGURES_CLUSTER_NODE_NOTES_H

#include "viz/figures/cluster/cluster.h"

float node_notes_height(const Cluster *self, const NodeBox *node);
FigureText node_notes_epoch(const Cluster *self, const NodeBox *node); /* empty if none is shown */
void node_notes_draw(const Cluster *self, const NodeBox *node);
void node_notes_draw_refusal(const Cluster *self); /* the note that the nodes have in common */

/* nodes.c: whether another node claims the same slots. */
bool node_has_rival(const Cluster *self, const NodeBox *node);

#endif
