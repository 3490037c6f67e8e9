/* figure.h -- the cluster figure (docs/internals/figures.md). */
#ifndef CLUSTER_FIGURE_H
#define CLUSTER_FIGURE_H

#include "viz/figures/input/input.h"

void cluster_figure_draw(Diagram *diagram, const FigureInput *input);
Cue cluster_figure_cue(const FigureInput *input, const TraceRecord *record);

/* For other figures: only the slot bar, closed nodes, their links and any partition. diagram_find
 * returns the place of a node, or NULL if it is only counted. */
void cluster_overview_draw(Diagram *diagram, const FigureInput *input, Rect rect);

#define CLUSTER_RESTARTED "restarted" /* the name of the tick on a node */

/* Values for the option `zoom`: for a point of a still, and for its worst shard. False: there is nothing to enlarge. */
bool cluster_zoom_at(const Diagram *still, Point at, uint32_t *zoom);
bool cluster_zoom_default(const Diagram *still, uint32_t *zoom);
/* "Shards 31-42 of 100"; NULL without a zoom. */
const char *cluster_zoom_title(const Diagram *still);

#endif
