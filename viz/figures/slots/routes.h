/* routes.h -- three reads of a key by a client that knows only the wrong node: forwarded, and
 * redirected. Redis never forwards, so this is a schematic; only its hosts come from the run. */
#ifndef SLOTS_ROUTES_H
#define SLOTS_ROUTES_H

#include "viz/figures/input/input.h"

/* Draws nothing unless the actors are a client, the node that it asks, and the owner. */
void slots_draw_routes(Diagram *diagram, const FigureInput *input, Rect area);

#endif
