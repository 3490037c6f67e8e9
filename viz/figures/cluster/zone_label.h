/* zone_label.h -- This function shortens the names of zones to fit beside their rows of nodes. The layouts for few and
 * for many nodes both use it. */
#ifndef CLUSTER_ZONE_LABEL_H
#define CLUSTER_ZONE_LABEL_H

#include "viz/figures/input/input.h"

/* Returns the label of zones[index], such as "zone a", "paris" or "no zone". If any name is wider than style.width, all
 * lose their common prefix. */
FigureText zone_label(const Diagram *diagram, TextStyle style, const char *const *zones,
                      uint32_t count, uint32_t index);

#endif
