/* compact_layout.c -- the places of sides, columns and nodes; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/runs.h"
#include "viz/figures/input/areas.h"
#include "viz/figures/input/outcomes.h"

#include <math.h>
#include <string.h>

#define SIDES_MAX    3U
#define CELL_LEAST   56.0F
#define CELL_EASY    72.0F /* with less, single nodes share columns */
#define NODE_GAP     18.0F
#define PORT_ROOM    88.0F /* in a cell, for a port beside the node and for arrows */
#define PORT_SHIFT   14.0F
#define PORT_DIGITS  4U
#define CAPTION      22.0F
#define ARROW_MARGIN 20.0F /* from the middle of two arrows */

typedef struct Heights {
    float command, bar, funnel, node;
    float link;     /* with the note or key of the primary */
    float outcomes; /* 0: they are left out */
} Heights;

static const Heights heights[] = {{COMMAND_HIGH, 32, 28, 56, 60, OUTCOMES_HEIGHT},
                                  {COMMAND_HIGH, 32, 22, 50, 50, OUTCOMES_HEIGHT},
                                  {COMMAND_LOW, 32, 24, 54, 50, OUTCOMES_HEIGHT},
                                  {COMMAND_LOW, 30, 18, 44, 44, 30},
                                  {COMMAND_LOW, 28, 16, 36, 40, 30},
                                  {COMMAND_LOW, 28, 16, 36, 40, 0},
                                  {COMMAND_PILLS, 28, 14, 40, 44, 30},
                                  {COMMAND_PILLS, 28, 8, 32, 38, 0}};

/* --- columns --- */

static uint32_t count_in_row(const Cluster *cluster, const Column *column, uint32_t row)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < column->count; i++)
        count += cluster->nodes[column->first + i].row == row;
    return count;
}

/* Replicas side by side need less room each than a primary with its labels. */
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

/* A low area has room for arrows or for replicas. A command with a key keeps its arrows if no replica matters. */
static bool omits_replicas(const Cluster *cluster)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    const TerminalHops *command = &terminal->command;
    if (cluster->area.h >= FIGURE_TERMINAL_PHONE.h || command->count == 0 || terminal->revealed)
        return false;
    for (const NodeBox *node = cluster->nodes; node < cluster->nodes + cluster->node_count;
         node++) {
        if (node->look.is_down ||
            node->look.role != (node->row > 0 ? NODE_REPLICATES : NODE_OWNS_SLOTS))
            return false;
        if (node->row > 0 && node->look.host == terminal->pointed) return false;
    }
    for (const TerminalHop *hop = command->hops; hop < command->hops + command->count; hop++) {
        if (hop->slot == SLOT_COUNT || !figure_is_voter(cluster->model, hop->host)) return false;
    }
    return cluster->model->state.rules.count == 0 && cluster->side_count == 1;
}

/* Nodes that belong to no shard come last on their side, in pairs if there is a second row or too little room. */
static void regroup(Compact *self)
{
    Cluster *cluster = self->cluster;
    const Cluster old = *cluster;
    bool is_loose[CLUSTER_NODES_MAX] = {0},
         has_pairs = (float)old.column_count * CELL_EASY > old.area.w;
    bool has_one_row = omits_replicas(cluster);
    self->is_unformed = true;
    for (uint32_t i = 0; i < old.node_count; i++) {
        const NodeBox *node = &old.nodes[i];
        bool is_outside = compact_is_outside(&old, node->look.host);
        is_loose[i] = is_outside || (node->look.role == NODE_WITHOUT_SLOTS &&
                                     old.columns[node->column].count == 1);
        self->is_unformed = self->is_unformed && is_outside;
        has_pairs = has_pairs || node->row > 0;
    }
    cluster->node_count = cluster->column_count = 0;
    for (uint32_t side = 0; side < old.side_count; side++) {
        for (uint32_t i = 0, column = UINT32_MAX; i < old.node_count; i++) {
            if (is_loose[i] || cluster_side_of(&old, &old.nodes[i]) != side) continue;
            if (has_one_row && old.nodes[i].row > 0) continue;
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

/* Returns the width of the narrowest cell. */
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

static bool has_room_for_side_ports(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        NodeLook look = cluster->nodes[i].look;
        FigureText address = figure_address(cluster->diagram, cluster->model, look.host,
                                            (TextStyle){.width = INFINITY});
        float width = diagram_node_width(cluster->diagram, look, cluster->node_size);
        if (strlen(address.chars) > PORT_DIGITS ||
            (cluster->nodes[i].row == 0 && width + PORT_ROOM > self->cells[i].w))
            return false;
    }
    return true;
}

static float footer_height(const Compact *self, const Heights *style)
{
    const FigureInput *input = self->cluster->input;
    if (input->terminal->revealed) return style->outcomes > 0 ? CAPTION : 0;
    if (self->is_unformed) return CAPTION;
    return outcomes_exist(input) ? style->outcomes : 0;
}

static bool place_rows(Compact *self, const Heights *style)
{
    Cluster *cluster = self->cluster;
    Rect room = cluster->area;
    float size = cluster->node_size;
    self->has_side_ports = has_room_for_side_ports(self);
    self->footer = rect_take_bottom(&room, footer_height(self, style));
    if (self->footer.h >= OUTCOMES_HEIGHT) rect_take_bottom(&room, 10);
    self->command = rect_take_top(&room, style->command);
    Rect bar = rect_take_top(&room, cluster->has_bar ? style->bar : 0);
    float pitch = size + (self->has_side_ports ? 0 : COMPACT_LINE) + style->link;
    float spare =
        room.h - style->funnel - size - 2 * COMPACT_LINE - 2 - (cluster->row_count > 1 ? pitch : 0);
    if (spare < 0) return false;
    float top = room.y + style->funnel + floorf(fminf(spare / 4, 24));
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
    return true;
}

static bool place_nodes(Compact *self)
{
    Cluster *cluster = self->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        NodeBox *node = &cluster->nodes[i];
        float width = diagram_node_width(cluster->diagram, node->look, cluster->node_size);
        float x = rect_center(self->cells[i]).x - (self->has_side_ports ? PORT_SHIFT : 0);
        if (width + 4 > self->cells[i].w) return false;
        node->rect = (Rect){roundf(x - width / 2), cluster->sides[0].rows.y[node->row], width,
                            cluster->node_size};
    }
    return true;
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
    for (size_t i = 0; i < ARRAY_LENGTH(heights) && cell >= CELL_LEAST; i++) {
        cluster->node_size = fminf(heights[i].node, floorf(cell) - NODE_GAP);
        if (place_rows(self, &heights[i]) && place_nodes(self)) return true;
    }
    return false;
}

/* Arrows end at a range that has a funnel to the node. Otherwise they pass behind the bar, and between the cells to
 * the second row. */
Landing compact_landing(const Compact *self, const NodeBox *node)
{
    const Cluster *cluster = self->cluster;
    const Side *side = cluster_side(cluster, node);
    const Column *column = &cluster->columns[node->column];
    Rect cell = self->cells[node - cluster->nodes];
    float x = rect_center(node->rect).x;
    if (node->row > 0 && count_in_row(cluster, column, 0) > 0) {
        bool is_right = rect_center(cell).x > column->x + column->width / 2 + 1;
        return (Landing){is_right ? rect_right(cell) - 2 : cell.x + 2, node->rect, 0};
    }
    Bar bar;
    cluster_find_runs(cluster, side, &bar);
    for (uint32_t i = 0; !bar.is_texture && i < bar.count; i++) {
        const SlotRun *run = &bar.runs[i];
        Rect range = range_rect(side->bar, run->first, run->last);
        if (run->owner == node->look.host && run->mouth.w > 0 && range.w >= 2 * ARROW_MARGIN)
            return (Landing){rect_center(range).x, range, range.w / 2 - ARROW_MARGIN};
    }
    return (Landing){x, node->rect, 0};
}
