/* compact.h -- the layout of the cluster figure beside the terminal (docs/internals/figures.md).
 *
 * It has the members, columns and slot bars of cluster.h, with addresses and the last typed command.
 *
 *   compact.c        the choice of a form, and those for little room and for large clusters
 *   compact_layout.c the places of sides, columns and nodes
 *   compact_nodes.c  nodes with their addresses, notes and keys
 *   compact_hops.c   redis-cli, and the messages of its command */
#ifndef CLUSTER_COMPACT_H
#define CLUSTER_COMPACT_H

#include "viz/figures/cluster/cluster.h"
#include "viz/figures/input/terminal.h"

#define COMPACT_LINE     19.0F /* of an address or a note */
#define COMPACT_SIDE_GAP 28.0F

/* Heights for the command: two rows of pills below redis-cli, one such row, or only pills. */
#define COMMAND_HIGH  150.0F
#define COMMAND_LOW   104.0F
#define COMMAND_PILLS 32.0F

#define COMPACT_HOPS 2U /* of a longer command, the last ones are drawn */

typedef struct Compact {
    Cluster *cluster;
    Rect command, footer;
    Rect cells[CLUSTER_NODES_MAX]; /* of each node with its labels */
    bool has_side_ports;           /* in the first row, they stand beside the nodes */
    bool is_unformed;              /* there are only empty nodes that are alone */
} Compact;

/* Where the arrows of a hop end. */
typedef struct Landing {
    float x;     /* they descend at both sides of this */
    Rect target; /* they enter from above if it lies below `x`, and otherwise from the side */
    float slack; /* `x` may move so far to either side */
} Landing;

/* --- compact.c --- */

void compact_draw(Cluster *cluster);

/* --- compact_layout.c --- */

bool compact_lay_out(Compact *self); /* false: the nodes do not fit */
Landing compact_landing(const Compact *self, const NodeBox *node);

/* --- compact_nodes.c --- */

/* Whether a node has no slots, knows no other node and is known to none. */
bool compact_is_outside(const Cluster *cluster, HostId host);
DiagramObject *compact_draw_node(const Cluster *cluster, HostId host, Point center, float size);
void compact_draw_nodes(const Compact *self);

/* --- compact_hops.c --- */

/* The nodes of the hops that are drawn; returns their number. */
uint32_t compact_hop_hosts(const Cluster *cluster, HostId hosts[COMPACT_HOPS]);
/* There is a landing for each of these nodes. */
void compact_draw_hops(const Cluster *cluster, Rect room, const Landing *landings);
/* The same without arrows: each node stands between its request and its reply. */
void compact_draw_hop_pills(const Cluster *cluster, Rect row);

#endif
