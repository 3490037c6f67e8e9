/* probes.h -- a client that examines and restarts the nodes of one shard, and asks their voters. */
#ifndef CLUSTER_PROBES_H
#define CLUSTER_PROBES_H

#include "viz/figures/input/input.h"

/* Returns false, and draws nothing, unless the figure shows "probes" of a client, four nodes and a key. */
bool probes_figure_draw(Diagram *diagram, const FigureInput *input, Rect area);

#endif
