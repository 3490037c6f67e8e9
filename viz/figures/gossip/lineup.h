/* lineup.h -- A Lineup places the nodes of a figure in one row, or in portrait in one column, with a brick wall where a
 * partition divides them. The forms in owners.h and reports.h share it.
 *
 * The order is by zone, then by island, so nodes keep their places when the link between two zones fails or heals. */
#ifndef GOSSIP_LINEUP_H
#define GOSSIP_LINEUP_H

#include "viz/figures/input/input.h"

#define LINEUP_MAX 12u

typedef struct Lineup {
    HostId hosts[LINEUP_MAX];
    uint32_t count;
    uint32_t omitted; /* nodes of the figure that do not fit */
    Rect row;
    bool is_column;
    float node_size;
} Lineup;

/* Places the figure's nodes in `row`. If not all fit, those that the lesson's sentence names are kept. */
Lineup lineup_of(const FigureInput *input, Rect row);
/* The part of the row that belongs to a node. */
Rect lineup_cell(const Lineup *lineup, uint32_t index);
/* Draws the row of nodes, with a brick wall wherever a partition divides them. */
void lineup_draw(Diagram *diagram, const FigureInput *input, const Lineup *lineup);
/* Draws the number of omitted nodes, if there are any, at the bottom right of the figure. */
void lineup_draw_omitted(Diagram *diagram, const FigureInput *input, const Lineup *lineup);

#endif
