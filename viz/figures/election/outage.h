/* outage.h -- This module draws the time axis of the election figure: a bar with the phases of the outage, and one
 * client's requests, which show what the outage costs. */
#ifndef ELECTION_OUTAGE_H
#define ELECTION_OUTAGE_H

#include "viz/figures/election/failover.h"

/* Draws at the bottom of *rect, and reduces *rect to the room that remains. */
void outage_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect *rect);

#endif
