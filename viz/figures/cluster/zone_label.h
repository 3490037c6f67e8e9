/* zone_label.h -- the names of zones beside their rows. */
#ifndef CLUSTER_ZONE_LABEL_H
#define CLUSTER_ZONE_LABEL_H

#include "viz/figures/input/input.h"

/* "zone a", "paris", "no zone". If one of them is wider than style.width, all lose their common prefix. */
FigureText zone_label(const Diagram *diagram, TextStyle style, const char *const *zones,
                      uint32_t count, uint32_t index);

#endif
