/* compact.h -- the layout of the cluster figure beside the terminal (docs/internals/figures.md).
 *
 * It has the members, columns and slot bars of cluster.h, with addresses and the last typed command.
 *
 *   compact.c        the choice of a form, and those for little room and for large clusters
 *   compact_layout.c the places of sides, columns and nodes
 *   compact_notes.c  the states of nodes, in words
 *   compact_keys.c   the keys of each node, and the pins at their slots
 *   compact_paths.c  the way from a key to its slot, owner and copy, in one line
 *   compact_plan.c   what --cluster create and reshard propose
 *   compact_mesh.c   the links of the cluster bus
 *   compact_tallies.c who has voted for a node, and who lists it; compact_tally_rows.c draws that
 *   compact_nodes.c  nodes with their labels and links
 *   compact_hops.c   redis-cli, and the messages of its command
 *   compact_fans.c   a client with arrows to many nodes */
#ifndef CLUSTER_COMPACT_H
#define CLUSTER_COMPACT_H

#include "viz/figures/cluster/cluster.h"
#include "viz/figures/input/terminal.h"

#define COMPACT_LINE     19.0F /* of an address or a note */
#define COMPACT_CARD     24.0F
#define COMPACT_TALLY    33.0F
#define COMPACT_HIGH     400.0F /* of the whole area */
#define COMPACT_SIDE_GAP 28.0F

/* Heights for the command. */
#define COMMAND_HIGH  136.0F /* large pills */
#define COMMAND_LOW   104.0F /* a row of pills below redis-cli */
#define COMMAND_TIGHT 92.0F
#define COMMAND_LANES 62.0F /* one hop */
#define COMMAND_PILLS 32.0F /* one row, without redis-cli */

#define PINS_HIGH 46.0F /* with the names of the keys */
#define PINS_LOW  27.0F

#define COMPACT_HOPS 2U /* of a longer command, the last ones are drawn */

typedef enum Tone { TONE_PLAIN, TONE_HARM, TONE_NOTICE, TONE_FAIL } Tone;

typedef struct Note {
    Tone tone;
    FigureText forms[3]; /* the first one that fits is drawn */
} Note;

typedef struct KeyCard {
    const SubjectKey *key;
    FigureText value; /* empty: not shown */
    KeyStyle style;
    HostId source; /* from which it has just arrived; HOST_NONE */
    bool is_hidden;
} KeyCard;

typedef struct NodeLabels {
    Note notes[3]; /* the most important one is first */
    KeyCard cards[SUBJECT_KEYS_MAX];
    uint32_t note_count, card_count;
} NodeLabels;

/* A line below the cluster: a node, a text, the nodes that count, and another text. */
typedef struct NodeTally {
    HostId subject; /* or HOST_NONE */
    FigureText before, after;
    HostId hosts[CLUSTER_NODES_MAX];
    uint32_t count, needed;
    float elapsed;                     /* the filled part of a meter, instead of nodes; 0: none */
    const struct NodeFailure *failure; /* its timeline, instead of nodes; NULL */
} NodeTally;

typedef struct CompactStyle {
    float command, pins, bar, funnel, node, link, footer; /* heights; 0: that part is left out */
    uint32_t notes, cards[2]; /* of a node, at most; the cards by its row */
    bool has_tallies;
    bool is_flat; /* labels stand beside their nodes, and not below them */
} CompactStyle;

typedef struct Compact {
    Cluster *cluster;
    CompactStyle style;
    Rect command, tally_room, footer;
    Rect bar_title;                /* empty unless the bar stands below the nodes */
    Rect cells[CLUSTER_NODES_MAX]; /* of each node with its labels */
    NodeLabels labels[CLUSTER_NODES_MAX];
    NodeTally tallies[SUBJECT_NODES_MAX];
    uint32_t tally_count;
    bool has_side_ports[2]; /* by row: they stand beside the nodes */
    bool is_unformed;       /* there are only empty nodes that are alone */
    bool shows_workload;    /* in a lab it has the place of the command, which is then the footer */
} Compact;

/* Where the arrows of a hop end. */
typedef struct Landing {
    float x;     /* they descend at both sides of this */
    Rect target; /* they enter from above if it lies below `x`, and otherwise from the side */
} Landing;

static inline const RevealedNode *compact_revealed(const Cluster *cluster, HostId host)
{
    const Revealed *revealed = cluster->input->terminal->revealed;
    return revealed ? &revealed->nodes[host] : NULL;
}

/* A failover in a low area, as on a phone, needs the room of redis-cli. */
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
/* Adds the other members that list it, also by the ID that it had before a reset. */
void compact_find_listers(const Cluster *cluster, HostId host,
                          uint64_t listers[BITSET_WORDS_HOSTS]);
/* Whether no output has shown its role, or a replica of it. It then belongs to neither row. */
bool compact_hides_role(const Cluster *cluster, const NodeBox *node);
void compact_find_notes(Compact *self, uint32_t index); /* after its keys */
void compact_add_note(NodeLabels *labels, Note note);

/* --- compact_keys.c --- */

bool compact_is_stale(const Cluster *cluster, const SubjectKey *key, HostId host);
void compact_find_keys(const Cluster *cluster, NodeLook look, NodeLabels *labels);
uint32_t compact_card_rows(const Compact *self, uint32_t index, float width);
float compact_draw_keys(const Compact *self, uint32_t index, Rect room); /* returns their bottom */
bool compact_has_pin(const Cluster *cluster, float left, float right);
void compact_draw_pins(const Compact *self); /* after the arrows, which they avoid */

/* --- compact_paths.c --- */

void compact_draw_only_path(const Cluster *cluster, Rect row); /* if exactly one key has a pin */
bool compact_draw_paths(const Cluster *cluster); /* with the command; false if that has no keys */

/* --- compact_plan.c --- */

/* In place of the empty nodes, while the tool waits for "yes"; false at other times. */
bool compact_draw_plan(const Compact *self);
void compact_note_reshard(Compact *self); /* who would give and get how many slots */

/* --- compact_mesh.c --- */

/* In place of the command, once a goal about all members is met; false at other times. */
bool compact_draw_mesh(const Compact *self);

/* --- compact_tallies.c, compact_tally_rows.c --- */

void compact_find_tallies(Compact *self); /* also adds notes */
void compact_draw_tallies(const Compact *self);

/* --- compact_nodes.c --- */

float compact_label_x(const Compact *self, HostId host, Rect room, float width); /* its left edge */
float compact_node_height(const Compact *self, uint32_t index); /* with its labels */
DiagramObject *compact_draw_node(const Cluster *cluster, HostId host, Point center, float size);
void compact_draw_nodes(const Compact *self);

/* --- compact_hops.c --- */

/* The nodes of the hops that are drawn; returns their number. */
uint32_t compact_hop_hosts(const Cluster *cluster, HostId hosts[COMPACT_HOPS]);
/* There is a landing for each of these nodes. */
void compact_draw_hops(const Cluster *cluster, Rect room, const Landing *landings);
/* The same in one row: each node stands between its request and its reply. */
void compact_draw_hop_pills(const Cluster *cluster, Rect row);
void compact_land(Route *route, Landing landing,
                  float x); /* completes a route that descends at `x` */
Rect compact_segment(const Point ends[2]);

/* --- compact_fans.c --- */

/* Adds the nodes to which the last --cluster has sent commands, and returns their number. */
uint32_t compact_tool_hosts(const FigureInput *input, uint64_t hosts[BITSET_WORDS_HOSTS]);
void compact_draw_tool(const Compact *self);
void compact_draw_workload(const Compact *self);

#endif
