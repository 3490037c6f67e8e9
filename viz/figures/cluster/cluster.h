/* cluster.h -- what the files of the cluster figure share.
 *
 * The figure has one *side* for each island and cluster. A side has clients, a slot bar, and a
 * column for each shard, with its primary in the first row and its other nodes in the second. In a
 * portrait area the sides are *vertical*: they stand below each other. What does not fit
 * this layout is drawn as bands (bands.h). Beside the terminal it is compact (compact.h).
 *
 *   members.c   which nodes and clients are drawn, on which side and in which column
 *   writes.c    writes that exist on one side of a cut only
 *   history.c   those writes as the branches of a fork
 *   layout.c    which nodes are open, and how large they are
 *   rows.c      the heights of sides and rows
 *   columns.c   the widths of sides and columns, and the places of what is in them
 *   cards.c     the watched keys of open nodes
 *   runs.c      the owners of a side's slots, and which ranges have funnels
 *   bar.c       slot bars and funnels
 *   nodes.c     nodes and replication links; node_notes.h has their notes
 *   flags.c     PFAIL and FAIL flags
 *   ballots.c   the voters, and whether they are a quorum
 *   network.c   islands, zones and cut links
 *   zone_label.c the names of zones
 *   operator.c  which commands of the operator are drawn
 *   routes.c    the path from a client to a node
 *   requests.c  single requests and their replies, and the places of the clients
 *   pill_rows.c the places of their pills where the lanes are too short
 *   crossings.c requests that cross into another side
 *   arrows.c    their arrows and pills
 *   traffic.c   bulk traffic
 *   vantage.c   what clients get, in percent of the slots
 *   disk.c      a node's files beside its memory, instead of this layout
 *   figure.c    the order of all this, and the cues */
#ifndef CLUSTER_CLUSTER_H
#define CLUSTER_CLUSTER_H

#include "viz/figures/input/input.h"
#include "viz/scene/exchanges.h"
#include "viz/ui/rect.h"

#define CLUSTER_NODES_MAX   12u
#define CLUSTER_GROUPS_MAX  5U
#define CLUSTER_SIDES_MAX   12u
#define CLUSTER_COLUMNS_MAX (2 * CLUSTER_NODES_MAX)
#define CLUSTER_CLIENTS_MAX 6u
#define CLUSTER_ZONES_MAX   4u
#define CLUSTER_KEYS_MAX    64u
#define CLUSTER_SHOWN_MAX   3u /* requests of a client that are drawn together */
#define NODE_SIZE_LEAST     44.0f
#define SCREEN_HEIGHT       54.0f
#define CLIENT_GAP_MIN      26.0f
#define NOTE_HEIGHT         28.0f
#define FIELD_HEIGHT_MIN    52.0f
#define BAND_WIDTH          48.0f /* of a funnel that runs down through zones */

/* Acknowledged writes that a cut keeps from a replica. */
typedef struct IsolatedWrites {
    uint64_t count;
    bool is_expected; /* there are some by the end of the beat, and they get a field */
    bool is_lost, is_at_risk;
    bool is_detached; /* the field stands below all nodes of the side */
    Rect rect;
} IsolatedWrites;

typedef struct NodeBox {
    NodeLook look;
    uint32_t column, row;
    bool is_open;
    Rect rect;
    IsolatedWrites writes;
} NodeBox;

typedef enum ColumnKind { COLUMN_SHARD, COLUMN_WRITES } ColumnKind;

typedef struct Column {
    ColumnKind kind;
    uint32_t side;
    uint32_t first, count; /* its nodes; of COLUMN_WRITES, `first` is the node with the writes */
    uint64_t keys;         /* a bit for each key that has a cell in its cards */
    uint32_t keys_per_row;
    float x, width;
} Column;

/* The points of an arrow from a client to a node. */
typedef struct Route {
    Point points[10];
    uint32_t count;
} Route;

/* Where the arrows to a node leave the lanes above the bar. */
typedef struct Descent {
    const NodeBox *node; /* NULL: they end at the bar or, if blocked, at a partition */
    float x;
    bool is_at_slot;
    bool enters_sideways; /* else through the top edge of the node */
    bool is_blocked;      /* the network stops them */
    bool is_behind;       /* they pass behind the bar, since the range there is another node's */
    bool is_bent;         /* below the bar, they cross over to `entry` */
    bool is_across;   /* they run along the margin to another vertical side, and there to `entry` */
    bool ends_at_bar; /* of that side */
    float entry;
} Descent;

typedef struct Request {
    Exchange exchange;
    Descent descent;
    uint32_t number; /* of its pill; 0: none */
    float x, width;  /* the room for its two pills */
    float text_size;
    bool is_aside; /* its pills stand beside the arrows */
} Request;

typedef struct Rows {
    float top, bottom; /* of the clients; of the room for nodes and notes */
    float y[CLUSTER_ZONES_MAX], height[CLUSTER_ZONES_MAX];
} Rows;

typedef struct Side {
    uint16_t island;
    uint32_t group;
    Rect rect, bar;
    Rows rows;
    bool has_caption;
    uint32_t pill_rows; /* between its clients and its bar; 0: pills stand on the lanes */
    Request requests[CLUSTER_SHOWN_MAX];
    uint32_t request_count;
} Side;

typedef struct ClientBox {
    ClientLook look;
    uint32_t side;
    bool has_neighbours; /* its arrows leave from its base, and pass below the others */
    bool has_dots;       /* its single requests are drawn as bulk traffic */
    Rect screen;
} ClientBox;

typedef enum KeyForm {
    KEYS_LARGE,
    KEYS_SMALL,
    KEYS_TWO_LINES,
    KEYS_TIGHT,
    KEYS_NAMES,
    KEYS_CUT
} KeyForm;

typedef struct Cluster {
    Diagram *diagram;
    const FigureInput *input;
    const Model *model;
    Rect area;
    bool is_overview, is_portrait;
    bool is_compact; /* it is short of width, but not of height */

    uint8_t group_of[HOSTS_MAX]; /* nodes of one group share a bar */
    Side sides[CLUSTER_SIDES_MAX];
    Column columns[CLUSTER_COLUMNS_MAX];
    NodeBox nodes[CLUSTER_NODES_MAX];
    ClientBox clients[CLUSTER_CLIENTS_MAX];
    TraceText keys[CLUSTER_KEYS_MAX];
    const char *zones[CLUSTER_ZONES_MAX]; /* the rows, if zone_count > 0 */
    uint32_t side_count, column_count, node_count, client_count, key_count, zone_count;
    bool shares_lanes; /* a request passes a client of another side, so all are neighbours */
    bool omits_client; /* there is no room for it */
    bool has_fields;   /* else isolated writes are only a note */
    bool has_bar, has_client_row, has_low_lanes;

    KeyForm key_form;
    uint32_t key_rows;
    float node_size, partition_width;
    uint32_t row_count;
    uint32_t wanted_pill_rows[CLUSTER_SIDES_MAX]; /* by the requests, for the next layout */
} Cluster;

static inline bool cluster_hides(const Cluster *self, const char *part)
{
    return figure_lists(self->input, "hide", part);
}

static inline const HostModel *cluster_facts(const Cluster *self, HostId host)
{
    return &self->model->hosts.items[host];
}

static inline const HostState *cluster_process(const Cluster *self, HostId host)
{
    return &self->model->state.hosts.items[host];
}

static inline uint32_t cluster_side_of(const Cluster *self, const NodeBox *node)
{
    return self->columns[node->column].side;
}

static inline const Side *cluster_side(const Cluster *self, const NodeBox *node)
{
    return &self->sides[cluster_side_of(self, node)];
}

static inline bool cluster_is_vertical(const Cluster *self)
{
    return self->is_portrait && !self->is_overview && self->side_count > 1;
}

/* --- members.c --- */

/* Numbers the groups of hosts that share a bar, and returns their count. All clusters beyond CLUSTER_GROUPS_MAX form
 * one more group, and those without an actor get UINT8_MAX. */
uint32_t cluster_find_groups(const FigureInput *input, uint8_t group_of[HOSTS_MAX]);
/* Fills in sides, columns, nodes and clients; false if there are too many. */
bool cluster_find_members(Cluster *self, uint32_t most_sides);
const NodeBox *cluster_node(const Cluster *self, HostId host); /* NULL: not drawn */
HostId cluster_primary_of(const Cluster *self, HostId host);   /* HOST_NONE: it is no replica */

/* --- operator.c --- */

/* Whether record `seq` belongs to an operation of redis-cli, and is not a command that changes
 * something. `command` is the one that it sends or answers. */
bool cluster_is_bookkeeping(const FigureInput *input, uint64_t seq, TraceText command);
/* The same for a CALL_SENT or CALL_REPLIED record. */
bool cluster_call_is_bookkeeping(const FigureInput *input, const TraceRecord *record);
/* The node of the operator's last command that is drawn; NULL if there is none. */
const NodeBox *cluster_operator_target(const Cluster *self);

/* --- writes.c --- */

IsolatedWrites cluster_isolated_writes(const Cluster *self, HostId host);
void cluster_draw_writes(const Cluster *self);
/* Those that a host has acknowledged between two records. */
uint64_t cluster_count_writes(const Cluster *self, HostId host, uint64_t after, uint64_t until);
void cluster_draw_write_marks(Diagram *diagram, IsolatedWrites writes, Rect room, Color color);

/* --- history.c --- */

/* False unless the figure shows "history", and one of its two nodes was promoted after a cut. */
bool cluster_draw_history(const Cluster *cluster);

/* --- layout.c --- */

bool cluster_lay_out(Cluster *self); /* false: even the smallest style does not fit */

/* --- rows.c --- */

bool cluster_place_rows(Cluster *self); /* false: they do not fit */
/* Where sides are small, a card with no node above or below it stands beside all rows. So do
 * all nodes of a vertical side that needs only one row. */
bool cluster_spans_rows(const Cluster *self, const NodeBox *node);

/* --- columns.c --- */

/* Returns false if the columns do not fit with this margin each. */
bool cluster_place_sides(Cluster *self, float margin);
/* Puts as many keys side by side as fit, in rows of equal length. Returns the most rows. */
uint32_t cluster_arrange_keys(Cluster *self);
void cluster_place_contents(Cluster *self); /* once the rows have their heights */

/* --- cards.c --- */

uint64_t cluster_column_keys(const Cluster *self, const Column *column);
/* Whether the sentence names one of the column's keys, or the beat changes one. */
bool cluster_has_key_in_play(const Cluster *self, const Column *column);
/* The least width of a card with the column's keys in `per_row` cells side by side. */
float cluster_card_width(const Cluster *self, const Column *column, uint32_t per_row);
/* The same with one cell in a row, whatever the values are. */
float cluster_card_reserve(const Cluster *self, const Column *column);
float cluster_card_height(const Cluster *self, uint32_t rows);
void cluster_draw_keys(const Cluster *self, const NodeBox *node);
/* Whether a replica has returned a value that its primary had already replaced. */
bool cluster_reply_is_stale(const Cluster *self, const Exchange *read);

/* --- bar.c --- */

void cluster_draw_bar(const Cluster *self, const Side *side);

/* --- runs.c, and runs.h --- */

/* The range of a host that contains `slot` (which may be -1), or else its largest one, on the bar
 * of a side. Its width is 0 if the host has no slots. */
Rect cluster_range_of(const Cluster *self, const Side *side, HostId host, int slot);
/* The middle of the node's largest range; false if it has none, or stands below a rival. */
bool cluster_range_middle(const Cluster *self, const NodeBox *node, float *x);

/* --- nodes.c --- */

bool cluster_in_focus(const Cluster *self, HostId host); /* two claimants share the focus */
/* The ends of a replica's link; false if none is drawn. */
bool cluster_link_ends(const Cluster *self, const NodeBox *replica, Point *from, Point *to);
bool cluster_link_is_up(const Cluster *self, HostId replica);
/* Replication uses the client port of the primary. */
bool cluster_stream_passes(const Model *model, HostId primary, HostId replica);
void cluster_draw_nodes(const Cluster *self);

/* --- flags.c --- */

uint16_t cluster_flag_of(const Cluster *self, HostId host); /* FLAG_FAIL, FLAG_PFAIL or 0 */

/* Whether the flag or the badge of some node lies on a rect. */
bool cluster_mark_covers(const Cluster *self, Rect rect);
void cluster_draw_flags(const Cluster *self);

/* --- crossings.c --- */

bool cluster_request_passes_client(const Cluster *self); /* one of another side */
/* Where the requests of two sides need the same stretch of the lanes, keeps the later ones. */
void cluster_resolve_crossings(Cluster *self);

/* --- ballots.c --- */

/* The room that they need below `bottom`, and beside the zones; 0 if they are not shown. */
float cluster_ballots_height(const Cluster *self);
float cluster_ballots_width(const Cluster *self);
void cluster_draw_ballots(const Cluster *self); /* those of the zones, and the tally */

/* Unless zones are rows, a primary has its own ballot. */
bool cluster_has_ballot(const Cluster *self, const NodeBox *node);
void cluster_draw_ballot(const Cluster *self, const NodeBox *node, Rect room);

/* --- network.c --- */

float cluster_zone_label_width(const Cluster *self); /* 0 unless zones are rows */
bool cluster_client_crosses(const Cluster *self); /* some client reaches a node on another side */
void cluster_draw_backgrounds(const Cluster *self);
void cluster_draw_cuts(const Cluster *self);

/* --- routes.c --- */

#define LANE_DISTANCE 30.0f /* between a request and its reply, where they are vertical */

#define SHORTEST_LANE 60.0f /* for a nearer descent, the arrows leave from the base of the client */

typedef enum LaneKind { LANE_REQUEST, LANE_REPLY, LANE_TRAFFIC } LaneKind;

float cluster_lane_y(const Cluster *self, const ClientBox *client, LaneKind lane);
/* `slot` may be -1. The descent keeps away from the `count` that are taken. */
Descent cluster_descent(const Cluster *self, const NodeBox *node, int slot, const Request *taken,
                        uint32_t count);
/* Moves a descent into a card as far left as it can go, which leaves room for pills beside it. */
Descent cluster_leftmost_descent(const Cluster *self, Descent descent, int slot);
/* Shortens a descent to what a request reaches when the network blocks it. */
Descent cluster_blocked_descent(const Cluster *self, const ClientBox *client, Descent descent);
/* Leads the descent of a request that is not blocked to its node, if that is on another vertical
 * side. */
Descent cluster_open_descent(const Cluster *self, const ClientBox *client, const NodeBox *node,
                             Descent descent);
Route cluster_route(const Cluster *self, const ClientBox *client, Descent descent, LaneKind lane);

/* --- requests.c --- */

/* Places the clients, and fills in the requests of each side. Returns false if it has raised
 * `wanted_pill_rows`. */
bool cluster_plan_requests(Cluster *self);
PillLook cluster_pill_look(const Request *request, LaneKind lane);

/* --- pill_rows.c --- */

#define PILL_MARGIN 6.0f /* between a pill and the edge of its side */

/* From the top of the clients to the bar; 0 if the side has no such rows. */
float cluster_pill_rows_height(const Cluster *self, uint32_t side);
/* The centre of a pill. `request` is one of those of the client's side. */
Point cluster_pill_in_row(const Cluster *self, const ClientBox *client, const Request *request,
                          LaneKind lane);

/* --- arrows.c --- */

void cluster_draw_arrows_behind(const Cluster *self, const Side *side); /* before the bar */
void cluster_draw_requests(const Cluster *self, const Side *side);
const ClientBox *cluster_sender(const Cluster *self, const Request *request);

/* --- traffic.c --- */

void cluster_draw_traffic(const Cluster *self);

#endif
