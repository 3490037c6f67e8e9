/* mesh_read.h -- These functions read from the trace what mesh.c draws: its nodes, their bus connections, and which
 * nodes each of them suspects. */
#ifndef GOSSIP_MESH_READ_H
#define GOSSIP_MESH_READ_H

#include "viz/figures/input/input.h"

#define MESH_PLACES_MAX 12u

typedef struct Mesh {
    Diagram *diagram;
    const FigureInput *input;
    const Model *model;
    Rect rect;
    float size;                    /* size of a node */
    HostId hosts[MESH_PLACES_MAX]; /* the drawn nodes; the arrays below have the same indices */
    Rect bodies[MESH_PLACES_MAX];
    uint32_t count, total; /* nodes on the ring; all nodes of the figure */
    bool is_new[MESH_PLACES_MAX][MESH_PLACES_MAX], suspects[MESH_PLACES_MAX][MESH_PLACES_MAX];
    /* meets[a][b]: the operator has sent node a a CLUSTER MEET for node b. */
    bool meets[MESH_PLACES_MAX][MESH_PLACES_MAX];
} Mesh;

const HostState *mesh_process_of(const Mesh *self, HostId host);
bool mesh_is_cut(const Mesh *self, HostId a, HostId b);
/* Counts the bus connections between two nodes, 0 to 2: each opens one. A cut link has none, even before its nodes
 * notice. */
uint32_t mesh_connections(const Mesh *self, HostId a, HostId b);
bool mesh_has_opened(const Mesh *self, HostId from, HostId to);
void mesh_find_new_pairs(Mesh *self);
void mesh_find_meetings(Mesh *self);
void mesh_find_suspicions(Mesh *self);
uint32_t mesh_suspected_by(const Mesh *self, uint32_t place);
uint32_t mesh_most_suspected(const Mesh *self);
/* Chooses the nodes to draw on the ring. If not all fit, those that the lesson's sentence names are preferred. */
void mesh_choose_nodes(Mesh *self);

#endif
