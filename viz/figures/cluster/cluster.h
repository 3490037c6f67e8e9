/* cluster.h -- This internal header describes the detailed layout of the cluster figure, for up to twelve nodes. Its
 * files place and draw one part each, and share a Cluster.
 *
 * The figure has one *side* for each island (part of a partition) and cluster. A side has clients, a slot bar, and a
 * column for each shard, with its primary in the first row and its other nodes in the second. In a portrait area the
 * sides are *vertical*: they stand below each other. A request runs along a horizontal *lane* above the bar, and then
 * down its *descent* to a node; its text is in a *pill*.
 *
 * What does not fit this layout is drawn as bands (bands.h). Beside the terminal it is compact (compact.h). */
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
#define BAND_WIDTH          48.0f /* width of a funnel where it runs down through zones */

/* Acknowledged writes that have not reached a replica because of a cut. Their *field* is a box with a mark for each. */
typedef struct IsolatedWrites {
    uint64_t count;
    bool is_expected; /* some will exist by the end of the beat, so a field is reserved */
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
    uint32_t first, count; /* range in Cluster.nodes; for COLUMN_WRITES, `first` is the writer */
    uint64_t keys;         /* a bit for each key that has a cell in its cards */
    uint32_t keys_per_row;
    float x, width;
} Column;

/* The points of an arrow from a client to a node. */
typedef struct Route {
    Point points[10];
    uint32_t count;
} Route;

/* The place where the arrows to a node turn down from the horizontal lanes above the slot bar. */
typedef struct Descent {
    const NodeBox *node; /* NULL: the arrows end at the bar or, if blocked, at a partition */
    float x;
    bool is_at_slot;
    bool enters_sideways; /* else through the top edge of the node */
    bool is_blocked;      /* the network stops the requests */
    bool is_behind;       /* the arrows pass behind the bar, where another node's range is */
    bool is_bent;         /* below the bar, the arrows move sideways to x = `entry` */
    /* The arrows follow the margin to another vertical side, and there go to x = `entry`. */
    bool is_across;
    bool ends_at_bar; /* with is_across: the arrows end at the other side's bar */
    float entry;
} Descent;

typedef struct Request {
    Exchange exchange;
    Descent descent;
    uint32_t number; /* step number in the request's pill; 0: none */
    float x, width;  /* the room for its two pills */
    float text_size;
    bool is_aside; /* its pills stand beside the arrows */
} Request;

typedef struct Rows {
    float top, bottom; /* top of the clients; bottom of the room for nodes and notes */
    float y[CLUSTER_ZONES_MAX], height[CLUSTER_ZONES_MAX];
} Rows;

typedef struct Side {
    uint16_t island;
    uint32_t group;
    Rect rect, bar;
    Rows rows;
    bool has_caption;
    /* Rows for pills between the clients and the bar; 0 if the pills are on the lanes. */
    uint32_t pill_rows;
    Request requests[CLUSTER_SHOWN_MAX];
    uint32_t request_count;
} Side;

typedef struct ClientBox {
    ClientLook look;
    uint32_t side;
    /* Other clients are beside it, so its arrows leave from its base and pass below them. */
    bool has_neighbours;
    bool has_dots; /* even its single requests are drawn as dots, like a workload */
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
    bool is_compact; /* the area is short of width, but not of height */

    uint8_t group_of[HOSTS_MAX]; /* nodes of one group share a bar */
    Side sides[CLUSTER_SIDES_MAX];
    Column columns[CLUSTER_COLUMNS_MAX];
    NodeBox nodes[CLUSTER_NODES_MAX];
    ClientBox clients[CLUSTER_CLIENTS_MAX];
    TraceText keys[CLUSTER_KEYS_MAX];
    const char *zones[CLUSTER_ZONES_MAX]; /* the rows, if zone_count > 0 */
    uint32_t side_count, column_count, node_count, client_count, key_count, zone_count;
    /* A request passes a client of another side, so all clients get has_neighbours. */
    bool shares_lanes;
    bool omits_client; /* a client is left out for lack of room */
    bool has_fields;   /* false: isolated writes get only a note */
    bool has_bar, has_client_row, has_low_lanes;

    KeyForm key_form;
    uint32_t key_rows;
    float node_size, partition_width;
    uint32_t row_count;
    /* Pill rows that the requests need in the next layout. */
    uint32_t wanted_pill_rows[CLUSTER_SIDES_MAX];
} Cluster;

static inline bool cluster_hides(const Cluster *self, const char *part)
{
    return figure_lists(self->input, "hide", part);
}

static inline const HostModel *cluster_host_model(const Cluster *self, HostId host)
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

/* Assigns each host the number of its group, whose hosts share a slot bar, and returns the number of groups. All
 * clusters beyond CLUSTER_GROUPS_MAX form one more group; clusters without an actor get UINT8_MAX. */
uint32_t cluster_find_groups(const FigureInput *input, uint8_t group_of[HOSTS_MAX]);
/* Fills in sides, columns, nodes and clients; false if there are too many. */
bool cluster_find_members(Cluster *self, uint32_t most_sides);
const NodeBox *cluster_node(const Cluster *self, HostId host); /* NULL: not drawn */
HostId cluster_primary_of(const Cluster *self, HostId host);   /* HOST_NONE if not a replica */

/* --- operator.c --- */

/* Whether record `seq` is a command of a redis-cli operation, or its reply, other than those that changes_cluster in
 * operator.c lists. Such commands are not drawn. `command` is the command that the record sends or answers. */
bool cluster_is_bookkeeping(const FigureInput *input, uint64_t seq, TraceText command);
/* Like cluster_is_bookkeeping, for a CALL_SENT or CALL_REPLIED record. */
bool cluster_call_is_bookkeeping(const FigureInput *input, const TraceRecord *record);
/* The node of the operator's last command that is drawn; NULL if there is none. */
const NodeBox *cluster_operator_target(const Cluster *self);

/* --- writes.c --- */

IsolatedWrites cluster_isolated_writes(const Cluster *self, HostId host);
void cluster_draw_writes(const Cluster *self);
/* Counts a host's writes in records (after, until]: to the figure's keys if it has any, else those of workloads. */
uint64_t cluster_count_writes(const Cluster *self, HostId host, uint64_t after, uint64_t until);
void cluster_draw_write_marks(Diagram *diagram, IsolatedWrites writes, Rect room, Color color);

/* --- history.c --- */

/* Draws the diverging writes of two nodes. Returns false unless the option `show` lists "history" and one of the nodes
 * was promoted after a cut. */
bool cluster_draw_history(const Cluster *cluster);

/* --- layout.c --- */

bool cluster_lay_out(Cluster *self); /* false: even the smallest style does not fit */

/* --- rows.c --- */

bool cluster_place_rows(Cluster *self); /* false if the rows do not fit */
/* Whether a node takes the height of all rows. On small sides, a card with no node above or below it does, and so do
 * all nodes of a vertical side that needs only one row. */
bool cluster_spans_rows(const Cluster *self, const NodeBox *node);

/* --- columns.c --- */

/* Sets the widths of sides and columns. Returns false if the columns do not fit with `margin` px each. */
bool cluster_place_sides(Cluster *self, float margin);
/* Puts as many keys side by side in each card as fit, in rows of equal length. Returns the largest number of rows. */
uint32_t cluster_arrange_keys(Cluster *self);
void cluster_place_contents(Cluster *self); /* call after cluster_place_rows */

/* --- cards.c --- */

uint64_t cluster_column_keys(const Cluster *self, const Column *column);
/* Whether the sentence names one of the column's keys, or the beat changes one. */
bool cluster_has_key_in_play(const Cluster *self, const Column *column);
/* The least width of a card with the column's keys in `per_row` cells side by side. */
float cluster_card_width(const Cluster *self, const Column *column, uint32_t per_row);
/* Like cluster_card_width with one cell in a row, but with room for a value of about ten characters. */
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
/* Sets *x to the middle of the node's largest range. Returns false if it has none, or is drawn below another
 * claimant. */
bool cluster_range_middle(const Cluster *self, const NodeBox *node, float *x);

/* --- nodes.c --- */

/* Like figure_in_focus, but two nodes that claim the same slots share the focus. */
bool cluster_in_focus(const Cluster *self, HostId host);
/* Sets the ends of a replica's replication link. Returns false if no link is drawn. */
bool cluster_link_ends(const Cluster *self, const NodeBox *replica, Point *from, Point *to);
bool cluster_link_is_up(const Cluster *self, HostId replica);
/* Whether the network lets replication through. A replica connects to the client port of its primary. */
bool cluster_stream_passes(const Model *model, HostId primary, HostId replica);
void cluster_draw_nodes(const Cluster *self);

/* --- flags.c --- */

uint16_t cluster_flag_of(const Cluster *self, HostId host); /* FLAG_FAIL, FLAG_PFAIL or 0 */

/* Whether the PFAIL or FAIL flag or the badge of some node overlaps `rect`. */
bool cluster_mark_covers(const Cluster *self, Rect rect);
void cluster_draw_flags(const Cluster *self);

/* --- crossings.c --- */

/* Whether the arrows of some request run through a client of another side. */
bool cluster_request_passes_client(const Cluster *self);
/* Where the requests of two sides need the same stretch of the lanes, removes those that were sent earlier. */
void cluster_resolve_crossings(Cluster *self);

/* --- ballots.c --- */

/* These two return the room for the ballots below Rows.bottom and beside the zones, or 0 if no ballots are shown. */
float cluster_ballots_height(const Cluster *self);
float cluster_ballots_width(const Cluster *self);
/* Draws the ballots of the zones, and the tally of the whole cluster. */
void cluster_draw_ballots(const Cluster *self);

/* Whether a ballot is drawn below this node. Each primary has one, unless the zones are rows. */
bool cluster_has_ballot(const Cluster *self, const NodeBox *node);
void cluster_draw_ballot(const Cluster *self, const NodeBox *node, Rect room);

/* --- network.c --- */

float cluster_zone_label_width(const Cluster *self); /* 0 unless zones are rows */
bool cluster_client_crosses(const Cluster *self); /* some client reaches a node on another side */
void cluster_draw_backgrounds(const Cluster *self);
void cluster_draw_cuts(const Cluster *self);

/* --- routes.c --- */

#define LANE_DISTANCE 30.0f /* between the vertical parts of a request and its reply */

/* If the descent is nearer than this, the arrows leave from the base of the client. */
#define SHORTEST_LANE 60.0f

typedef enum LaneKind { LANE_REQUEST, LANE_REPLY, LANE_TRAFFIC } LaneKind;

float cluster_lane_y(const Cluster *self, const ClientBox *client, LaneKind lane);
/* Chooses the descent to a node, away from those of the `count` requests in `taken`. `slot` is -1 if there is none. */
Descent cluster_descent(const Cluster *self, const NodeBox *node, int slot, const Request *taken,
                        uint32_t count);
/* Moves a descent into a card as far left as it can go, which leaves room for pills beside it. */
Descent cluster_leftmost_descent(const Cluster *self, Descent descent, int slot);
/* Shortens a descent to what a request reaches when the network blocks it. */
Descent cluster_blocked_descent(const Cluster *self, const ClientBox *client, Descent descent);
/* If the node is on another vertical side, extends the descent of an unblocked request to reach it. */
Descent cluster_open_descent(const Cluster *self, const ClientBox *client, const NodeBox *node,
                             Descent descent);
Route cluster_route(const Cluster *self, const ClientBox *client, Descent descent, LaneKind lane);

/* --- requests.c --- */

/* Places the clients, and fills in the requests of each side. Returns false if it has increased `wanted_pill_rows`, so
 * that the layout should be repeated. */
bool cluster_plan_requests(Cluster *self);
PillLook cluster_pill_look(const Request *request, LaneKind lane);

/* --- pill_rows.c --- */

#define PILL_MARGIN 6.0f /* between a pill and the edge of its side */

/* Returns the height from the top of the clients to the bar, or 0 if the side has no rows of pills. */
float cluster_pill_rows_height(const Cluster *self, uint32_t side);
/* Returns the centre of a pill. `request` must point into the `requests` of the client's side. */
Point cluster_pill_in_row(const Cluster *self, const ClientBox *client, const Request *request,
                          LaneKind lane);

/* --- arrows.c --- */

/* Draws the arrows that pass behind the bar; call it before cluster_draw_bar. */
void cluster_draw_arrows_behind(const Cluster *self, const Side *side);
void cluster_draw_requests(const Cluster *self, const Side *side);
const ClientBox *cluster_sender(const Cluster *self, const Request *request);

/* --- traffic.c --- */

void cluster_draw_traffic(const Cluster *self);

#endif
