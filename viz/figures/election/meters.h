/* meters.h -- the quorum meters of the election figure. */
#ifndef ELECTION_METERS_H
#define ELECTION_METERS_H

#include "viz/figures/election/failover.h"

void meters_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect rect);

#endif
