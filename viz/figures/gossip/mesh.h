/* mesh.h -- This form of the gossip figure shows the nodes on a ring, with a line for each pair that the cluster bus
 * connects. The option show = "mesh" selects it. */
#ifndef GOSSIP_MESH_H
#define GOSSIP_MESH_H

#include "viz/figures/input/input.h"

/* The state of the bus connections between two nodes. It is also stored in their OBJECT_ARROW, named like "n1 n2". */
typedef enum PairState {
    PAIR_NONE,
    PAIR_CONNECTED,
    PAIR_NEW,
    PAIR_CUT,
    PAIR_MET,
    PAIR_SINGLE
} PairState;

void mesh_draw(Diagram *diagram, const FigureInput *input);

#endif
