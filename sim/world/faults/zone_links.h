/* zone_links.h -- This module decides when a change of the link between two zones is a fault, and records it.
 *
 * The quality that a link has at time 0, or before both zones have hosts, is its normal one. A later change is a fault
 * while the link is worse than that. Any other change sets a new normal quality. */
#ifndef WORLD_ZONE_LINKS_H
#define WORLD_ZONE_LINKS_H

#include "sim/world/sim.h"

/* Returns whether this CMD_ZONE_PROFILE would start a fault. */
bool zone_links_degrades(const Sim *sim, const Command *command);
/* Records the start or the end of a fault, if there is one. Call it before the CMD_ZONE_PROFILE takes effect. */
void zone_links_record(Sim *sim, const Command *command);

#endif
