/* outage.h -- the time axis of the election figure: the outage bar, and one client's requests. */
#ifndef ELECTION_OUTAGE_H
#define ELECTION_OUTAGE_H

#include "viz/figures/election/failover.h"

/* Draws at the bottom of *rect, which keeps the rest. */
void outage_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect *rect);

#endif
