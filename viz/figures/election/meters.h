/* meters.h -- This module draws the quorum meters of the election figure: rows of boxes that show how many voters
 * suspect a node, or have voted. voters.h computes their contents. */
#ifndef ELECTION_METERS_H
#define ELECTION_METERS_H

#include "viz/figures/election/voters.h"

#define METERS_PITCH 112.0f /* in portrait, the height of each row of voters with its texts */

/* Draws a box for each voter, and a line after the number of boxes that makes a quorum. */
void meters_draw_boxes(Diagram *diagram, const Model *model, const Voters *meter, Rect row);
/* Adds to the figure's description who is counted, and whether that is a quorum. */
void meters_describe(Diagram *diagram, const FigureInput *input, const Voters *meter);
void meters_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect rect);

#endif
