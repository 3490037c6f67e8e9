/* mesh_facts.h -- what the mesh shows: its nodes, their links, and whom they suspect. */
#ifndef GOSSIP_MESH_FACTS_H
#define GOSSIP_MESH_FACTS_H

#include "viz/figures/input/input.h"

#define MESH_PLACES_MAX 12u

typedef struct Mesh {
    Diagram *diagram;
    const FigureInput *input;
    const Model *model;
    Rect rect;
    float size;                    /* of a node */
    HostId hosts[MESH_PLACES_MAX]; /* the rest is by place */
    Rect bodies[MESH_PLACES_MAX];
    uint32_t count, total; /* nodes with a place; all */
    bool is_new[MESH_PLACES_MAX][MESH_PLACES_MAX], suspects[MESH_PLACES_MAX][MESH_PLACES_MAX];
    bool meets[MESH_PLACES_MAX]
              [MESH_PLACES_MAX]; /* the operator has told the first to meet the second */
} Mesh;

const HostState *mesh_process_of(const Mesh *self, HostId host);
bool mesh_is_node(const Mesh *self, uint32_t host);
bool mesh_is_cut(const Mesh *self, HostId a, HostId b);
/* Each node of a pair opens one. A cut link has none, even before its nodes notice. */
uint32_t mesh_connections(const Mesh *self, HostId a, HostId b);
bool mesh_has_opened(const Mesh *self, HostId from, HostId to);
void mesh_find_new_pairs(Mesh *self);
void mesh_find_meetings(Mesh *self);
void mesh_find_suspicions(Mesh *self);
uint32_t mesh_suspected_by(const Mesh *self, uint32_t place);
uint32_t mesh_most_suspected(const Mesh *self);
/* With more nodes than places, those that the sentence names come first. */
void mesh_choose_nodes(Mesh *self);

#endif
