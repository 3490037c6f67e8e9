/* probes.h -- This form of the cluster figure shows a controlling client that examines and restarts the two nodes of
 * one shard, and queries two voters. The option show = "probes" selects it. */
#ifndef CLUSTER_PROBES_H
#define CLUSTER_PROBES_H

#include "viz/figures/input/input.h"

/* Returns false and draws nothing unless `show` lists "probes" and the figure has a client, four nodes and a key. */
bool probes_figure_draw(Diagram *diagram, const FigureInput *input, Rect area);

#endif
