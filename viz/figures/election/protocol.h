/* protocol.h -- failure detection and voting, drawn onto the nodes that a diagram already has:
 * timers, flags and the messages of the present stage. */
#ifndef ELECTION_PROTOCOL_H
#define ELECTION_PROTOCOL_H

#include "viz/figures/election/failover.h"

void protocol_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect room);

#endif
