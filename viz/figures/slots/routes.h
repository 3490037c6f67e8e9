/* routes.h -- This schematic compares forwarding with redirection, for three reads by a client that knows only the
 * wrong node. Redis never forwards, so only the hosts come from the run. */
#ifndef SLOTS_ROUTES_H
#define SLOTS_ROUTES_H

#include "viz/figures/input/input.h"

/* Draws nothing unless the actors are a client, the node that it asks, and the owner. */
void slots_draw_routes(Diagram *diagram, const FigureInput *input, Rect area);

#endif
