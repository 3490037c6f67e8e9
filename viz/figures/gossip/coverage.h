/* coverage.h -- This module draws which slots have an owner according to one node's table. It is an optional footer of
 * the lists in lists.h. */
#ifndef GOSSIP_COVERAGE_H
#define GOSSIP_COVERAGE_H

#include "viz/figures/input/input.h"

float coverage_height(const FigureInput *input);
/* Draws a slot bar and, below it, the number of slots without an owner. In portrait it draws only that number. */
void coverage_draw(Diagram *diagram, const FigureInput *input, HostId host, Rect rect);

#endif
