/* compact_layout.c -- places the partition sides, shard columns and nodes beside the terminal; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/runs.h"
#include "viz/figures/input/outcomes.h"

#include <math.h>
#include <string.h>

#define SIDES_MAX     3U
#define CELL_LEAST    56.0F
#define CELL_EASY     72.0F /* with narrower columns, two shardless nodes share one */
#define FLAT_ROOM     46.0F /* least width of the labels beside a node */
#define NODE_GAP      18.0F
#define PORT_ROOM     88.0F /* width beside a node that its port number and arrows need */
#define PORT_SHIFT    22.0F
#define PORT_DIGITS   4U
#define BAR_TITLE     48.0F
#define CAPTION       22.0F
#define ARROW_MARGIN  20.0F /* clearance from the middle of a pair of arrows */
#define LABELS_BESIDE true  /* the values of CompactStyle.is_flat */
#define LABELS_BELOW  false

/* The sizes of the figure's parts (CompactStyle), in order of preference; the first row that fits is used. */
/* clang-format off */
static const CompactStyle styles[] = {
  /* command        pins       bar funnel node link footer           notes cards   tallies  labels */
    /* With a footer. */
    {COMMAND_HIGH,  PINS_HIGH, 32, 28,    50,  36,  OUTCOMES_HEIGHT, 3,    {4, 4}, true,    LABELS_BELOW},
    {COMMAND_LOW,   PINS_HIGH, 32, 28,    46,  28,  OUTCOMES_HEIGHT, 3,    {4, 4}, true,    LABELS_BELOW},
    {COMMAND_LOW,   PINS_LOW,  30, 24,    42,  24,  30,              3,    {4, 2}, true,    LABELS_BELOW},
    {COMMAND_TIGHT, PINS_LOW,  28, 22,    38,  22,  30,              3,    {4, 1}, true,    LABELS_BELOW},
    /* Without a footer, and mostly with the labels beside the nodes. */
    {COMMAND_TIGHT, PINS_HIGH, 26, 20,    32,  20,  0,               3,    {4, 2}, true,    LABELS_BESIDE},
    {COMMAND_TIGHT, PINS_HIGH, 26, 18,    32,  20,  0,               3,    {4, 1}, true,    LABELS_BESIDE},
    {COMMAND_LANES, PINS_HIGH, 26, 18,    32,  20,  0,               3,    {4, 1}, true,    LABELS_BESIDE},
    {COMMAND_TIGHT, PINS_LOW,  26, 18,    32,  20,  0,               3,    {4, 2}, true,    LABELS_BESIDE},
    {COMMAND_LANES, PINS_LOW,  26, 18,    34,  20,  0,               3,    {4, 1}, true,    LABELS_BELOW},
    {COMMAND_LANES, PINS_LOW,  26, 18,    32,  20,  0,               3,    {4, 1}, true,    LABELS_BESIDE},
    /* Without slot markers, to keep the arrows of the command. */
    {COMMAND_LANES, 0,         26, 18,    32,  20,  0,               2,    {4, 1}, true,    LABELS_BESIDE},
    {COMMAND_TIGHT, 0,         26, 17,    32,  20,  0,               2,    {1, 1}, true,    LABELS_BESIDE},
    /* The command as one row of labels, without arrows. */
    {COMMAND_PILLS, PINS_HIGH, 28, 18,    36,  30,  0,               3,    {4, 1}, true,    LABELS_BESIDE},
    {COMMAND_PILLS, PINS_LOW,  26, 10,    32,  20,  0,               2,    {4, 1}, true,    LABELS_BESIDE},
    {COMMAND_PILLS, 0,         26, 8,     32,  18,  0,               2,    {2, 1}, true,    LABELS_BELOW},
    {COMMAND_PILLS, 0,         26, 10,    32,  20,  0,               1,    {2, 1}, true,    LABELS_BESIDE},
    /* Without the slot bar, only to make room for tallies. */
    {COMMAND_PILLS, 0,         0,  6,     32,  20,  0,               1,    {1, 1}, true,    LABELS_BESIDE},
    {COMMAND_PILLS, 0,         0,  0,     32,  16,  0,               1,    {1, 1}, true,    LABELS_BELOW},
    /* Without tallies, and at last without keys. */
    {COMMAND_PILLS, 0,         26, 10,    32,  20,  0,               1,    {1, 1}, false,   LABELS_BESIDE},
    {COMMAND_PILLS, 0,         26, 8,     32,  16,  0,               1,    {1, 0}, false,   LABELS_BELOW},
    {COMMAND_PILLS, 0,         26, 8,     32,  16,  0,               1,    {0, 0}, false,   LABELS_BELOW},
};
/* clang-format on */

/* --- columns --- */

static uint32_t count_in_row(const Cluster *cluster, const Column *column, uint32_t row)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < column->count; i++)
        count += cluster->nodes[column->first + i].row == row;
    return count;
}

/* Returns a column's share of the width. Replicas side by side each need less than a primary with its labels. */
static float weight_of(const Cluster *cluster, const Column *column)
{
    return fmaxf(1, 0.75F * (float)count_in_row(cluster, column, 1));
}

static void append_node(Cluster *cluster, NodeBox node, uint32_t side, bool starts_column)
{
    if (starts_column)
        cluster->columns[cluster->column_count++] =
            (Column){COLUMN_SHARD, side, .first = cluster->node_count};
    node.column = cluster->column_count - 1;
    cluster->columns[node.column].count++;
    cluster->nodes[cluster->node_count++] = node;
}

/* Moves nodes without a shard to the right end, two to a column if there is a second row or too little width. */
static void regroup(Compact *self)
{
    Cluster *cluster = self->cluster;
    const Cluster old = *cluster;
    bool is_loose[CLUSTER_NODES_MAX] = {0},
         has_pairs = (float)old.column_count * CELL_EASY > old.area.w;
    self->is_unformed = true;
    for (uint32_t i = 0; i < old.node_count; i++) {
        const NodeBox *node = &old.nodes[i];
        bool is_outside = compact_is_outside(&old, node->look.host);
        is_loose[i] = is_outside || (node->look.role == NODE_WITHOUT_SLOTS &&
                                     old.columns[node->column].count == 1);
        self->is_unformed = self->is_unformed && is_outside;
        has_pairs = has_pairs || (node->row > 0 && !old.input->terminal->revealed);
    }
    cluster->node_count = cluster->column_count = 0;
    for (uint32_t side = 0; side < old.side_count; side++) {
        for (uint32_t i = 0, column = UINT32_MAX; i < old.node_count; i++) {
            if (is_loose[i] || cluster_side_of(&old, &old.nodes[i]) != side) continue;
            append_node(cluster, old.nodes[i], side, old.nodes[i].column != column);
            column = old.nodes[i].column;
        }
        for (uint32_t i = 0, count = 0; i < old.node_count; i++) {
            NodeBox node = old.nodes[i];
            if (!is_loose[i] || cluster_side_of(&old, &node) != side) continue;
            node.row = has_pairs ? count++ % 2 : 0;
            append_node(cluster, node, side, node.row == 0);
        }
    }
}

/* Divides the width among partition sides, shard columns and nodes. Returns the least width that a node gets. */
static float place_columns(Compact *self)
{
    Cluster *cluster = self->cluster;
    Rect room = cluster->area;
    float total = 0, least = room.w,
          width = room.w - COMPACT_SIDE_GAP * (float)(cluster->side_count - 1);
    for (uint32_t i = 0; i < cluster->column_count; i++)
        total += weight_of(cluster, &cluster->columns[i]);
    for (Column *column = cluster->columns; column < cluster->columns + cluster->column_count;
         column++) {
        Side *side = &cluster->sides[column->side];
        if (side->rect.w <= 0 && column->side > 0) rect_take_left(&room, COMPACT_SIDE_GAP);
        if (side->rect.w <= 0) side->rect.x = room.x;
        Rect rect = rect_take_left(&room, width * weight_of(cluster, column) / total);
        column->x = rect.x;
        column->width = rect.w;
        side->rect.w += rect.w;
        uint32_t placed[2] = {0};
        for (uint32_t i = column->first; i < column->first + column->count; i++) {
            uint32_t row = cluster->nodes[i].row;
            self->cells[i] =
                rect_column(rect, placed[row]++, count_in_row(cluster, column, row), 0);
            least = fminf(least, self->cells[i].w);
            if (row >= cluster->row_count) cluster->row_count = row + 1;
        }
    }
    return least;
}

/* --- rows --- */

/* Whether all addresses are just ports, and each node of the row has `room` px beside it. */
static bool has_room_beside(const Compact *self, uint32_t row, float room)
{
    const Cluster *cluster = self->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        NodeLook look = cluster->nodes[i].look;
        FigureText address = figure_address(cluster->diagram, cluster->model, look.host,
                                            (TextStyle){.width = INFINITY});
        float width = diagram_node_width(cluster->diagram, look, cluster->node_size);
        if (strlen(address.chars) > PORT_DIGITS ||
            (cluster->nodes[i].row == row && width + room > self->cells[i].w))
            return false;
    }
    return true;
}

static float footer_height(const Compact *self)
{
    const FigureInput *input = self->cluster->input;
    if (input->terminal->revealed) return self->style.footer > 0 ? CAPTION : 0;
    if (self->shows_workload) return self->style.command >= COMMAND_LANES ? COMMAND_PILLS - 4 : 0;
    if (self->is_unformed) return CAPTION;
    return outcomes_exist(input) ? self->style.footer : 0;
}

/* Returns the height of a row of nodes. A tall figure reserves a line, so that the first note or key moves nothing. */
static float row_height(const Compact *self, uint32_t row)
{
    const Cluster *cluster = self->cluster;
    float height = self->style.command >= COMMAND_LOW ? cluster->node_size + COMPACT_CARD + 4 : 0;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        if (cluster->nodes[i].row == row) height = fmaxf(height, compact_node_height(self, i));
    }
    return height;
}

static bool place_rows(Compact *self)
{
    Cluster *cluster = self->cluster;
    const CompactStyle *style = &self->style;
    Rect room = cluster->area;
    float size = cluster->node_size, upper = row_height(self, 0);
    self->footer = rect_take_bottom(&room, footer_height(self));
    if (self->footer.h > 0) rect_take_bottom(&room, 6);
    self->tally_room =
        rect_take_bottom(&room, style->has_tallies ? COMPACT_TALLY * (float)self->tally_count : 0);
    if (self->tally_room.h > 0) rect_take_bottom(&room, 4);
    self->command = rect_take_top(&room, style->command);
    rect_take_top(&room, style->pins);
    Rect bar = rect_take_top(&room, cluster->has_bar ? style->bar : 0);
    float pitch = style->is_flat ? fmaxf(upper + 6, size + style->link) : upper + style->link;
    float spare =
        room.h - style->funnel - (cluster->row_count > 1 ? pitch + row_height(self, 1) : upper);
    if (spare < 0) return false;
    float top = room.y + style->funnel + floorf(fminf(spare / 4, 12));
    Rows rows = {
        bar.y, rect_bottom(room), {top, top + pitch + floorf(fminf(spare / 2, 32))}, {size, size}};
    if (self->is_unformed)
        self->footer.y =
            fminf(self->footer.y, rows.y[cluster->row_count - 1] + size + 3 * COMPACT_LINE);
    for (Side *side = cluster->sides; side < cluster->sides + cluster->side_count; side++) {
        side->bar = (Rect){side->rect.x, bar.y, side->rect.w, bar.h};
        side->rect = (Rect){side->rect.x, bar.y, side->rect.w, rows.bottom - bar.y};
        side->rows = rows;
    }
    for (NodeBox *node = cluster->nodes; node < cluster->nodes + cluster->node_count; node++) {
        bool is_between = cluster->row_count > 1 && compact_hides_role(cluster, node);
        node->rect.y = is_between ? floorf((rows.y[0] + rows.y[1]) / 2) : rows.y[node->row];
    }
    return true;
}

static bool place_across(Compact *self)
{
    Cluster *cluster = self->cluster;
    bool is_flat = self->style.is_flat;
    self->has_side_ports[0] = !is_flat && has_room_beside(self, 0, PORT_ROOM);
    self->has_side_ports[1] = self->has_side_ports[0] && has_room_beside(self, 1, PORT_ROOM);
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        NodeBox *node = &cluster->nodes[i];
        float width = diagram_node_width(cluster->diagram, node->look, cluster->node_size);
        float x = rect_center(self->cells[i]).x - (self->has_side_ports[0] ? PORT_SHIFT : 0);
        if (width + 4 > self->cells[i].w) return false;
        if (is_flat && count_in_row(cluster, &cluster->columns[node->column], 1) > 1) return false;
        node->rect = (Rect){roundf(is_flat ? self->cells[i].x : x - width / 2), 0, width,
                            cluster->node_size};
    }
    return !is_flat || (has_room_beside(self, 0, FLAT_ROOM) && has_room_beside(self, 1, FLAT_ROOM));
}

/* Whether the typed command reaches a node in the replicas' row of this column, or of any column for UINT32_MAX. */
static bool addresses_replica(const Cluster *cluster, uint32_t column)
{
    HostId hosts[COMPACT_HOPS] = {0};
    if (cluster->input->terminal->command.count == 0) return false;
    for (uint32_t i = compact_hop_hosts(cluster, hosts); i-- > 0;) {
        const NodeBox *node = cluster_node(cluster, hosts[i]);
        if (node && node->row > 0 && (column == UINT32_MAX || node->column == column)) return true;
    }
    return false;
}

/* Whether the chosen layout leaves room for the arrows of the typed command, which labels beside nodes can block. */
static bool suits_command(const Compact *self)
{
    uint32_t hops = self->cluster->input->terminal->command.count;
    if (self->style.command < COMMAND_LANES || self->shows_workload) return true;
    if (compact_is_crowded(self->cluster) && self->tally_count > 0) return false;
    if (hops == 0) return true;
    if (self->style.is_flat && hops > 1 && self->tally_count > 0) return false;
    if (self->style.is_flat && addresses_replica(self->cluster, UINT32_MAX)) return false;
    return hops == 1 || self->style.command > COMMAND_LANES;
}

static bool are_owners_below_their_slots(const Cluster *cluster)
{
    const Side *side = &cluster->sides[0];
    Bar bar;
    cluster_find_runs(cluster, side, &bar);
    for (uint32_t i = 0; !bar.is_texture && i < bar.count; i++) {
        const SlotRun *run = &bar.runs[i];
        if (run->mouth.w <= 0) continue;
        Rect range = cluster_range_of(cluster, side, run->owner, -1);
        if (fabsf(rect_center(run->mouth).x - rect_center(range).x) > range.w / 2) return false;
    }
    return bar.has_funnels && !bar.is_texture;
}

static bool has_cut(const Cluster *cluster)
{
    for (uint32_t i = 0; cluster->model->state.rules.count > 0 && i < cluster->node_count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (!model_reachable(cluster->model, cluster->nodes[k].look.host,
                                 cluster->nodes[i].look.host))
                return true;
        }
    }
    return false;
}

/* Moves the slot bar below the nodes if an owner is not below its own range, where arrows would suggest a wrong owner.
 * With a workload the bar is always below, so that it does not jump. */
static void choose_bar_place(Compact *self)
{
    Cluster *cluster = self->cluster;
    Side *side = &cluster->sides[0];
    if (side->bar.h <= 0 || cluster->side_count > 1 || has_cut(cluster) ||
        cluster->input->terminal->revealed ||
        (!self->shows_workload && are_owners_below_their_slots(cluster)))
        return;
    float rise = side->bar.h + self->style.pins + floorf(self->style.funnel / 2);
    for (uint32_t i = 0; i < cluster->node_count; i++) cluster->nodes[i].rect.y -= rise;
    for (uint32_t row = 0; row < cluster->row_count; row++) side->rows.y[row] -= rise;
    side->bar.y = side->rows.bottom - side->bar.h - 2;
    side->rect = side->bar;
    self->bar_title = rect_take_left(&side->bar, BAR_TITLE);
}

bool compact_lay_out(Compact *self)
{
    Cluster *cluster = self->cluster;
    if (!cluster_find_members(cluster, SIDES_MAX) || cluster->node_count == 0) return false;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        if (state_in_cluster(cluster_process(cluster, cluster->nodes[i].look.host)))
            cluster->has_bar = true;
    }
    regroup(self);
    float cell = place_columns(self);
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        compact_find_keys(cluster, cluster->nodes[i].look, &self->labels[i]);
        compact_find_notes(self, i);
    }
    compact_note_reshard(self);
    compact_find_tallies(self);
    self->shows_workload = cluster->input->terminal->subject.begun > 0 &&
                           !cluster->input->terminal->revealed && outcomes_exist(cluster->input);
    for (size_t i = 0; i < ARRAY_LENGTH(styles) && cell >= CELL_LEAST; i++) {
        self->style = styles[i];
        if (self->style.bar <= 0 && self->tally_count == 0) continue;
        if (!compact_has_pin(cluster, -INFINITY, INFINITY)) self->style.pins = 0;
        /* On a phone, key names on the slot markers matter more than large nodes. */
        if (self->style.pins == PINS_LOW && self->style.footer > 0 &&
            cluster->area.h < COMPACT_HIGH)
            continue;
        cluster->node_size = fminf(styles[i].node, floorf(cell) - NODE_GAP);
        if (!suits_command(self) || !place_across(self) || !place_rows(self)) continue;
        choose_bar_place(self);
        return true;
    }
    return false;
}

/* Returns where the arrows from redis-cli meet a node. They run down between two nodes to reach a replica, to avoid a
 * slot marker, or to leave a redirect more room for its labels. */
Landing compact_landing(const Compact *self, const NodeBox *node)
{
    const Cluster *cluster = self->cluster;
    const Column *column = &cluster->columns[node->column];
    Rect cell = self->cells[node - cluster->nodes];
    float x = rect_center(node->rect).x;
    if (node->row > 0 && count_in_row(cluster, column, 0) > 0) {
        bool is_right = rect_center(cell).x > column->x + column->width / 2 + 1;
        return (Landing){self->style.is_flat ? cell.x - 8
                         : is_right          ? rect_right(cell) - 6
                                             : cell.x,
                         node->rect};
    }
    bool needs_lanes = node->column == 0 && cluster->input->terminal->command.count > 1;
    if (needs_lanes && addresses_replica(cluster, 0)) x = rect_right(node->rect) + ARROW_MARGIN;
    bool is_sideways = self->has_side_ports[0] && !addresses_replica(cluster, node->column) &&
                       (needs_lanes || compact_has_pin(cluster, cell.x, x + ARROW_MARGIN));
    return (Landing){is_sideways ? cell.x : x, node->rect};
}
