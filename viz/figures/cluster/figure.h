/* figure.h -- The cluster figure shows clients, slots, primaries and replicas, with partitions and zones.
 * This is its interface for other folders; it chooses a layout that fits. */
#ifndef CLUSTER_FIGURE_H
#define CLUSTER_FIGURE_H

#include "viz/figures/input/input.h"

void cluster_figure_draw(Diagram *diagram, const FigureInput *input);
Cue cluster_figure_cue(const FigureInput *input, const TraceRecord *record);

/* Draws an overview for use in other figures: only the slot bar, nodes without keys, their links and any partition.
 * Afterwards diagram_find returns the place of a node, or NULL if the node is only part of a count. */
void cluster_overview_draw(Diagram *diagram, const FigureInput *input, Rect rect);

/* Returns the arrow between two nodes if keys are moving along it, and otherwise NULL. */
const DiagramObject *cluster_key_arrow(const Diagram *still, HostId from, HostId to);

#define CLUSTER_ZONE "zone" /* DiagramObject.name of a zone's label, whose `value` is the zone */

/* These two set *zoom to the value of the option `zoom` that enlarges the shard at a point of the drawn figure, or the
 * first affected shard. They return false if there is nothing to enlarge. */
bool cluster_zoom_at(const Diagram *still, Point at, uint32_t *zoom);
bool cluster_zoom_default(const Diagram *still, uint32_t *zoom);
/* Returns a title such as "Shards 31-42 of 100", or NULL if the drawn figure is not zoomed. */
const char *cluster_zoom_title(const Diagram *still);

#endif
