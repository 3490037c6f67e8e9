/* compact.h -- This layout fits the cluster figure into the small area beside the terminal.
 * It reuses the members, columns and slot bars of cluster.h, and adds addresses and the last typed command.
 *
 * A *hop* is one request of that command with its reply, and a *pin* marks the slot of a key on the bar. */
#ifndef CLUSTER_COMPACT_H
#define CLUSTER_COMPACT_H

#include "viz/figures/cluster/cluster.h"
#include "viz/figures/cluster/remarks.h"
#include "viz/figures/input/terminal.h"

#define COMPACT_LINE     19.0F /* height of a line of text beside a node */
#define COMPACT_CARD     24.0F
#define COMPACT_TALLY    33.0F
#define COMPACT_HIGH     400.0F /* in a lower area, as on a phone, the figure saves room */
#define COMPACT_SIDE_GAP 28.0F

/* The possible heights of the part that shows the typed command. */
#define COMMAND_HIGH  136.0F /* with large message labels */
#define COMMAND_LOW   104.0F /* with a row of message labels below redis-cli */
#define COMMAND_TIGHT 92.0F
#define COMMAND_LANES 62.0F /* with the arrows of one request and its reply */
#define COMMAND_PILLS 32.0F /* one row of message labels, without redis-cli */

#define PINS_HIGH 46.0F /* height of a slot marker that also names its key */
#define PINS_LOW  27.0F

#define COMPACT_HOPS 2U /* most requests shown of one command; the last ones are kept */

typedef struct KeyCard {
    const SubjectKey *key;
    FigureText value; /* the key's value; empty if it is not shown */
    KeyStyle style;
    HostId source; /* the node from which the key has just arrived, or HOST_NONE */
    bool is_hidden;
} KeyCard;

typedef struct NodeLabels {
    Remarks notes;
    KeyCard cards[SUBJECT_KEYS_MAX];
    uint32_t card_count;
} NodeLabels;

/* A line of text and nodes below the cluster that counts nodes, such as "Can vote: n1 n2, 2 of 3 primaries". */
typedef struct NodeTally {
    HostId subject; /* the node that the line is about, or HOST_NONE */
    FigureText before, after;
    HostId hosts[CLUSTER_NODES_MAX];
    uint32_t count, needed;
    float elapsed; /* if not 0, the line shows a progress bar at this fraction, not nodes */
    const struct NodeFailure *failure; /* if set, the line shows this failover's timeline */
} NodeTally;

typedef struct CompactStyle {
    float command, pins, bar, funnel, node, link, footer; /* heights; 0: that part is left out */
    uint32_t notes, cards[2]; /* most texts per node; most keys per node, in each of the two rows */
    bool has_tallies;
    bool is_flat; /* labels stand beside their nodes, and not below them */
} CompactStyle;

typedef struct Compact {
    Cluster *cluster;
    CompactStyle style;
    Rect command, tally_room, footer;
    Rect bar_title; /* room for the slot bar's title; empty if the bar is above the nodes */
    Rect cells[CLUSTER_NODES_MAX]; /* the room of each node with its labels */
    NodeLabels labels[CLUSTER_NODES_MAX];
    NodeTally tallies[SUBJECT_NODES_MAX];
    uint32_t tally_count;
    bool has_side_ports[2]; /* by row: the port numbers are beside the nodes */
    bool is_unformed;       /* no cluster exists yet: all nodes are empty and alone */
    /* In a lab, the workload's client is drawn in place of redis-cli, and the typed command moves to the footer. */
    bool shows_workload;
} Compact;

/* Where the arrows of a request and its reply meet their node. */
typedef struct Landing {
    float x;     /* the two arrows descend left and right of this x */
    Rect target; /* the node; arrows enter from above if it lies under `x`, else from the side */
} Landing;

static inline const RevealedNode *compact_revealed(const Cluster *cluster, HostId host)
{
    const Revealed *revealed = cluster->input->terminal->revealed;
    return revealed ? &revealed->nodes[host] : NULL;
}

/* Whether the figure has little height and the lab's goal is about votes. Vote counts then replace redis-cli in it. */
static inline bool compact_is_crowded(const Cluster *cluster)
{
    return cluster->area.h < COMPACT_HIGH && cluster->input->terminal->subject.shows_votes;
}

static inline bool compact_is_down(const Cluster *cluster, HostId host)
{
    return cluster_process(cluster, host)->status == PROCESS_DEAD;
}

/* --- compact.c --- */

void compact_draw(Cluster *cluster);

/* --- compact_layout.c --- */

bool compact_lay_out(Compact *self); /* false: the nodes do not fit */
Landing compact_landing(const Compact *self, const NodeBox *node);

/* --- compact_notes.c --- */

/* Whether a node has no slots, and is alone or has been forgotten by all members. */
bool compact_is_outside(const Cluster *cluster, HostId host);
/* Adds to `listers` each other cluster member whose node table has `host`, even under an ID from before a reset. */
void compact_find_listers(const Cluster *cluster, HostId host,
                          uint64_t listers[BITSET_WORDS_HOSTS]);
/* Whether the learner has yet to discover the node's role or a replica of it. It is then drawn between the two rows. */
bool compact_hides_role(const Cluster *cluster, const NodeBox *node);
void compact_find_notes(Compact *self, uint32_t index); /* call after compact_find_keys */

/* --- compact_keys.c --- */

bool compact_is_stale(const Cluster *cluster, const SubjectKey *key, HostId host);
void compact_find_keys(const Cluster *cluster, NodeLook look, NodeLabels *labels);
uint32_t compact_card_rows(const Compact *self, uint32_t index, float width);
/* Draws the key cards of a node, and returns the y of their bottom. */
float compact_draw_keys(const Compact *self, uint32_t index, Rect room);
bool compact_has_pin(const Cluster *cluster, float left, float right);
/* Marks the slots of the shown keys on the slot bar. Call it after drawing the arrows, which the markers avoid. */
void compact_draw_pins(const Compact *self);

/* --- compact_paths.c --- */

/* Draws the chain key -> slot -> owner -> replicas, if exactly one key has a marker on the slot bar. */
void compact_draw_only_path(const Cluster *cluster, Rect row);
/* Draws the last command, and the chain key -> slot -> owner for each marked key. Returns false if it drew nothing. */
bool compact_draw_paths(const Cluster *cluster);

/* --- compact_plan.c --- */

/* While --cluster create waits for "yes", draws its plan instead of the empty nodes. Returns false at other times. */
bool compact_draw_plan(const Compact *self);
/* Notes beside each node how many slots it would give or get in the reshard that redis-cli proposes. */
void compact_note_reshard(Compact *self);

/* --- compact_mesh.c --- */

/* Draws all links of the cluster bus once a lab's goal about membership is met. Returns whether it drew them. */
bool compact_draw_mesh(const Compact *self);

/* --- compact_tallies.c, compact_tally_rows.c --- */

/* Finds the lines below the cluster that count votes or members, and adds related notes to the nodes. */
void compact_find_tallies(Compact *self);
void compact_draw_tallies(const Compact *self);

/* --- compact_nodes.c --- */

/* Returns the left edge of a label of this width. */
float compact_label_x(const Compact *self, HostId host, Rect room, float width);
float compact_node_height(const Compact *self, uint32_t index); /* with its labels */
DiagramObject *compact_draw_node(const Cluster *cluster, HostId host, Point center, float size);
void compact_draw_nodes(const Compact *self);

/* --- compact_hops.c --- */

/* Writes the target node of each drawn request of the typed command to `hosts`, and returns their number. */
uint32_t compact_hop_hosts(const Cluster *cluster, HostId hosts[COMPACT_HOPS]);
/* Draws redis-cli with its requests and replies. `landings` says where the arrows of each drawn request end. */
void compact_draw_hops(const Cluster *cluster, Rect room, const Landing *landings);
/* Draws the typed command in one row without arrows: each node stands between its request and its reply. */
void compact_draw_hop_pills(const Cluster *cluster, Rect row);
void compact_land(Route *route, Landing landing, float x); /* extends an arrow down to its node */

/* --- compact_fans.c --- */

/* Adds the nodes to which the last redis-cli --cluster has sent commands, and returns their number. */
uint32_t compact_tool_hosts(const FigureInput *input, uint64_t hosts[BITSET_WORDS_HOSTS]);
void compact_draw_tool(const Compact *self);
void compact_draw_workload(const Compact *self);

#endif
