/* reshard.h -- This module shows a migration of many slots in the cluster figure: as a layout of its own, or, when that
 * cannot be used, as a line of text. */
#ifndef CLUSTER_RESHARD_H
#define CLUSTER_RESHARD_H

#include "viz/figures/cluster/remarks.h"

/* DiagramObject.name of everything that stands for migrating slots. An arrow's `value` holds its counts, as "12/40". */
#define RESHARD_MOVING "moving slots"

/* Draws the migration that the option `migration` names, together with concurrent and later ones. Returns false and
 * draws nothing without that option, during a fault, or if the area is too low. */
bool reshard_draw(Diagram *diagram, const FigureInput *input);
/* Returns the slot of the migrating range or the arrow at a point of a picture from reshard_draw, or -1. */
int reshard_slot_at(const Diagram *still, Point at);
/* Returns the arrow between two nodes if slots are moving along it, and otherwise NULL. */
const DiagramObject *reshard_active_arrow(const Diagram *still, HostId from, HostId to);

/* Returns a text such as "12 of 40 slots moved"; it is empty if no migration is running or interrupted. */
Remark reshard_summary(const FigureInput *input);

#endif
