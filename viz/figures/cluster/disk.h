/* disk.h -- This form of the cluster figure shows a node's files beside its memory and its replica, to explain what
 * survives a restart. The option `disk` selects it. */
#ifndef CLUSTER_DISK_H
#define CLUSTER_DISK_H

#include "viz/figures/input/input.h"

/* Draws a node's disk beside its memory. Returns false and draws nothing without the figure option `disk`. */
bool disk_figure_draw(Diagram *diagram, const FigureInput *input, Rect area);

#endif
