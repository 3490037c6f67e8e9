/* figure.h -- This module draws the path of one request over the figure of a cluster. */
#ifndef REQUEST_FIGURE_H
#define REQUEST_FIGURE_H

#include "viz/figures/input/input.h"

/* Dims the finished figure apart from the nodes on the path of input->request, and adds the client with its slot map
 * and the numbered messages. The description becomes that of the request. */
void request_figure_draw(Diagram *diagram, const FigureInput *input);

#endif
