/* figure.h -- the cluster figure (docs/internals/figures.md). */
#ifndef CLUSTER_FIGURE_H
#define CLUSTER_FIGURE_H

#include "viz/figures/input/input.h"

void cluster_figure_draw(Diagram *diagram, const FigureInput *input);
Cue cluster_figure_cue(const FigureInput *input, const TraceRecord *record);

/* For other figures: only the slot bar, closed nodes, their links and any partition. diagram_find
 * returns the place of a node, or NULL if it is in the stack. */
void cluster_overview_draw(Diagram *diagram, const FigureInput *input, Rect rect);

#endif
