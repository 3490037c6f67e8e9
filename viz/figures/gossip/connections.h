/* connections.h -- This form of the gossip figure shows two nodes with their ports, and the bus connection that each
 * opens to the other. The option show = "connections" selects it. */
#ifndef GOSSIP_CONNECTIONS_H
#define GOSSIP_CONNECTIONS_H

#include "viz/figures/input/input.h"

void connections_draw(Diagram *diagram, const FigureInput *input);
Cue connections_cue(const FigureInput *input, const TraceRecord *record);

#endif
