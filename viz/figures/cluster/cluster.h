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
#define CLUSTER_SHOWN_MAX   3u /* most requests of a client that are drawn together */
#define NODE_SIZE_LEAST     44.0f
#define SCREEN_HEIGHT       54.0f
#define CLIENT_GAP_MIN      26.0f
#define NOTE_HEIGHT         28.0f
#define FIELD_HEIGHT_MIN    52.0f
#define BAND_WIDTH          48.0f /* width of a slot range's link to its owner through zones */

/* Acknowledged writes that have not reached a replica because of a cut. They are drawn as a box with a symbol each. */
typedef struct IsolatedWrites {
    uint64_t count;
    bool is_expected; /* some writes will be isolated by the end of the beat: reserve room */
    bool is_lost, is_at_risk;
    bool is_detached; /* the box that shows the writes stands below all nodes of the side */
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
    uint32_t first, count; /* its nodes in Cluster.nodes, or the node whose writes it shows */
    uint64_t keys;         /* a bit for each of Cluster.keys that this column's nodes show */
    uint32_t keys_per_row;
    float x, width;
} Column;

/* The points of an arrow from a client to a node. */
typedef struct Route {
    Point points[10];
    uint32_t count;
} Route;

/* Where the arrows from a client, which run horizontally above the slot bar, turn down towards a node. */
typedef struct Descent {
    const NodeBox *node; /* the target; NULL if the arrows end at the slot bar or a partition */
    float x;
    bool is_at_slot;
    bool enters_sideways; /* the arrows enter the node from the side, and not from above */
    bool is_blocked;      /* the network stops the requests */
    bool is_behind;       /* the arrows pass behind another node's range of the slot bar */
    bool is_bent;         /* below the slot bar, the arrows shift sideways to x = `entry` */
    /* In portrait, the arrows run along the figure's margin to another partition side, and there go to x = `entry`. */
    bool is_across;
    bool ends_at_bar; /* arrows into another partition side end at that side's slot bar */
    float entry;
} Descent;

typedef struct Request {
    Exchange exchange;
    Descent descent;
    uint32_t number; /* step number shown in the request's label; 0: none */
    float x, width;  /* the room for the labels of the request and its reply */
    float text_size;
    bool is_aside; /* the labels stand beside the arrows, and not on them */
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
    bool is_fragmented; /* the bar has too many ranges to link them to their owners */
    /* The number of rows for message labels between the clients and the slot bar; 0 if the labels are on the arrows. */
    uint32_t pill_rows;
    Request requests[CLUSTER_SHOWN_MAX];
    uint32_t request_count;
} Side;

typedef struct ClientBox {
    ClientLook look;
    uint32_t side;
    /* Other clients stand beside this one, so its arrows leave from its base and pass below them. */
    bool has_neighbours;
    bool has_dots; /* even this client's single requests are drawn as dots, like a workload */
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

    uint8_t group_of[HOSTS_MAX]; /* by host; hosts with the same number share a slot bar */
    Side sides[CLUSTER_SIDES_MAX];
    Column columns[CLUSTER_COLUMNS_MAX];
    NodeBox nodes[CLUSTER_NODES_MAX];
    ClientBox clients[CLUSTER_CLIENTS_MAX];
    TraceText keys[CLUSTER_KEYS_MAX];
    const char *zones[CLUSTER_ZONES_MAX]; /* names of the rows of nodes, if zone_count > 0 */
    uint32_t side_count, column_count, node_count, client_count, key_count, zone_count;
    /* A request passes a client on another partition side, so all arrows run below the clients. */
    bool shares_lanes;
    bool omits_client; /* a client is left out for lack of room */
    bool has_fields;   /* unreplicated writes are drawn as symbols in a box, not as a text */
    bool has_bar, has_client_row, has_low_lanes;

    KeyForm key_form;
    uint32_t key_rows;
    float node_size, partition_width;
    uint32_t row_count;
    /* By partition side: how many rows of message labels the next layout pass must provide. */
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

/* Groups the hosts by the slot bar that they share, and returns the number of groups. All clusters beyond
 * CLUSTER_GROUPS_MAX form one more group; hosts of clusters that the figure does not show get UINT8_MAX. */
uint32_t cluster_find_groups(const FigureInput *input, uint8_t group_of[HOSTS_MAX]);
/* Finds the partition sides, shard columns, nodes and clients to draw. Returns false if there are too many. */
bool cluster_find_members(Cluster *self, uint32_t most_sides);
const NodeBox *cluster_node(const Cluster *self, HostId host); /* NULL if the host is not drawn */
HostId cluster_primary_of(const Cluster *self, HostId host);   /* HOST_NONE if not a replica */

/* --- operator.c --- */

/* Whether record `seq` is a command of a redis-cli operation that does not change the cluster, or the reply to one.
 * These are not drawn. `command` is the command that the record sends or answers. */
bool cluster_is_bookkeeping(const FigureInput *input, uint64_t seq, TraceText command);
/* Whether a CALL_SENT or CALL_REPLIED record is routine traffic of a redis-cli operation, which is not drawn. */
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

/* Draws the writes of two nodes as a line that forks where the network cut them apart. Returns false unless the
 * figure's option `show` lists "history" and one of the nodes was promoted after the cut. */
bool cluster_draw_history(const Cluster *cluster);

/* --- layout.c --- */

bool cluster_lay_out(Cluster *self); /* false if the nodes do not fit even at their smallest */

/* --- rows.c --- */

bool cluster_place_rows(Cluster *self); /* false if the rows do not fit */
/* Whether a node takes the height of all rows of nodes. That happens only in a narrow figure of a partition: to a node
 * that shows keys and has no node above or below it, and in portrait also to nodes of a side with one row. */
bool cluster_spans_rows(const Cluster *self, const NodeBox *node);
/* Whether the card of a replica may reach into the row above, because its primary is on another side. */
bool cluster_rises(const Cluster *self, const NodeBox *node);

/* --- columns.c --- */

/* Sets the widths of partition sides and shard columns. Returns false unless the columns fit with `margin` px each. */
bool cluster_place_sides(Cluster *self, float margin);
/* Puts as many keys side by side in each node as fit, in rows of equal length. Returns the largest number of rows. */
uint32_t cluster_arrange_keys(Cluster *self);
void cluster_place_contents(Cluster *self); /* call after cluster_place_rows */

/* --- cards.c --- */

uint64_t cluster_column_keys(const Cluster *self, const Column *column);
/* Whether the current beat names one of the keys of this column's shard in its sentence, or changes one. */
bool cluster_has_key_in_play(const Cluster *self, const Column *column);
/* Returns the least width of a node of this column that shows its keys, `per_row` of them side by side. */
float cluster_card_width(const Cluster *self, const Column *column, uint32_t per_row);
/* Returns the width of a node of this column that shows one key in each row, with values of about ten characters. */
float cluster_card_reserve(const Cluster *self, const Column *column);
float cluster_card_height(const Cluster *self, uint32_t rows);
void cluster_draw_keys(const Cluster *self, const NodeBox *node);
/* Whether a replica has returned a value that its primary had already replaced. */
bool cluster_reply_is_stale(const Cluster *self, const Exchange *read);

/* --- bar.c --- */

void cluster_draw_bar(const Cluster *self, Side *side); /* sets side->is_fragmented */

/* --- runs.c, and runs.h --- */

/* Returns the place, on a side's slot bar, of the host's range that contains `slot` (which may be -1), or else of its
 * largest range. The width is 0 if the host has no slots. */
Rect cluster_range_of(const Cluster *self, const Side *side, HostId host, int slot);
/* Sets *x to the middle of the node's largest slot range. Returns false if it has none, or is drawn below another node
 * that claims the same slots. */
bool cluster_range_middle(const Cluster *self, const NodeBox *node, float *x);

/* --- nodes.c --- */

/* Whether the host is drawn in focus, and not dimmed. Two nodes that claim the same slots share the focus. */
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

/* Whether the arrows of some request run through a client on another side of a partition. */
bool cluster_request_passes_client(const Cluster *self);
/* Where the horizontal arrows of requests from two partition sides would overlap, removes the earlier requests. */
void cluster_resolve_crossings(Cluster *self);

/* --- ballots.c --- */

/* These two return the room for the boxes that show who can vote, below the nodes and beside the zones; 0 if none. */
float cluster_ballots_height(const Cluster *self);
float cluster_ballots_width(const Cluster *self);
/* Draws a box with the number of voters for each zone, and the count of voters for the whole cluster. */
void cluster_draw_ballots(const Cluster *self);

/* Whether a box below this node says if it can vote. Each primary has one, unless the rows are zones. */
bool cluster_has_ballot(const Cluster *self, const NodeBox *node);
void cluster_draw_ballot(const Cluster *self, const NodeBox *node, Rect room);

/* --- network.c --- */

float cluster_zone_label_width(const Cluster *self); /* 0 unless each zone is drawn as a row */
bool cluster_client_crosses(const Cluster *self); /* some client reaches a node on another side */
void cluster_draw_backgrounds(const Cluster *self);
void cluster_describe_sides(const Cluster *self);
void cluster_draw_cuts(const Cluster *self);
/* Draws the slow and lossy links. Call it last, because their lines and words avoid what is drawn. */
void cluster_draw_degraded_links(const Cluster *self);

/* --- routes.c --- */

#define LANE_DISTANCE 30.0f /* distance between the vertical arrows of request and reply */

/* The least length of an arrow's horizontal part. If it would be shorter, the arrow starts at the client's base. */
#define SHORTEST_LANE 60.0f

typedef enum LaneKind { LANE_REQUEST, LANE_REPLY, LANE_TRAFFIC } LaneKind;

float cluster_lane_y(const Cluster *self, const ClientBox *client, LaneKind lane);
/* Chooses where the arrows of a request for `slot` (-1: none) run down to a node, clear of the requests in `taken`. */
Descent cluster_descent(const Cluster *self, const NodeBox *node, int slot, const Request *taken,
                        uint32_t count);
/* Moves the vertical arrows into an enlarged node as far left as possible, to leave room for their labels. */
Descent cluster_leftmost_descent(const Cluster *self, Descent descent, int slot);
/* Shortens the downward path of a request that the network blocks, so that it ends before the node. */
Descent cluster_blocked_descent(const Cluster *self, const ClientBox *client, Descent descent);
/* In portrait, extends the downward path of an unblocked request if its node is on another side of a partition. */
Descent cluster_open_descent(const Cluster *self, const ClientBox *client, const NodeBox *node,
                             Descent descent);
Route cluster_route(const Cluster *self, const ClientBox *client, Descent descent, LaneKind lane);

/* --- requests.c --- */

/* Places the clients and their requests on each partition side. Returns false if the message labels need more rows than
 * the layout has, so that it should be repeated. */
bool cluster_plan_requests(Cluster *self);
PillLook cluster_pill_look(const Request *request, LaneKind lane);

/* --- pill_rows.c --- */

#define PILL_MARGIN 6.0f /* between a message label and the edge of its partition side */

/* Returns the height from the top of the clients to the slot bar, or 0 if the side has no rows of message labels. */
float cluster_pill_rows_height(const Cluster *self, uint32_t side);
/* Returns the centre of a message's label in its row. `request` must point into `requests` of the client's side. */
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
