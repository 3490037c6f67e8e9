/* layout.c -- sizes and places, and which nodes are open; see cluster.h.
 *
 * The layout tries a list of styles, from the most detailed one, and takes the first that fits. If
 * none does, it moves nodes into the stack. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"

#include <math.h>
#include <string.h>

#define CLIENT_ROW     112.0f
#define LOW_LANES      46.0f  /* more, for two lanes below the clients */
#define LOW_LANES_AREA 440.0f /* the least height that has room for them */
#define CAPTION_HEIGHT 42.0f
#define FUNNEL_MIN     24.0f
#define ROW_GAP_MIN    30.0f
#define ROW_GAP_MAX    88.0f
#define ZONE_PADDING   28.0f /* at least, between the nodes of two zones */
#define NODE_GAP       14.0f
#define CARD_WIDTH     320.0f
#define WRITES_WIDTH   280.0f
#define WRITES_GAP     44.0f /* for the arrow from their node */
#define NOTES_WIDTH    190.0f
#define STACK_WIDTH    176.0f

typedef enum Opening { OPEN_ALL, OPEN_PRIMARIES, OPEN_TWO, OPEN_NONE } Opening;

typedef struct Style {
    Opening opening;
    KeyForm first_form, last_form;
    float node_size;
    float margin; /* of a column: room for flags and notes */
} Style;

static const Style styles[] = {
    {OPEN_ALL, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_SMALL, KEYS_TWO_LINES, 56, 0},
    {OPEN_ALL, KEYS_NAMES, KEYS_NAMES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_NAMES, KEYS_NAMES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_NAMES, KEYS_CUT, 56, 0},
    {OPEN_TWO, KEYS_LARGE, KEYS_CUT, 56, 0},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 88, 150},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, NODE_SIZE, 8},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 56, 0},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 44, 0},
};

/* --- rows and open nodes --- */

/* Zones are rows if there are two to four, unless cards or several sides need the room. */
static void find_zones(Cluster *self)
{
    const char *zones[CLUSTER_NODES_MAX];
    uint32_t count = 0;
    self->zone_count = 0;
    if (self->is_overview || self->side_count > 1 || cluster_hides(self, "zones")) return;
    if (self->key_count > 0 && !figure_lists(self->input, "show", "zones")) return;
    for (uint32_t i = 0; i < self->node_count; i++) {
        const char *zone = cluster_process(self, self->nodes[i].look.host)->zone;
        uint32_t at = 0;
        while (at < count && strcmp(zones[at], zone) < 0) at++;
        if (at < count && strcmp(zones[at], zone) == 0) continue;
        for (uint32_t k = count++; k > at; k--) zones[k] = zones[k - 1];
        zones[at] = zone;
    }
    if (count < 2 || count > CLUSTER_ZONES_MAX) return;
    for (; self->zone_count < count; self->zone_count++) {
        self->zones[self->zone_count] = zones[self->zone_count];
        for (uint32_t i = 0; i < self->node_count; i++) {
            if (strcmp(cluster_process(self, self->nodes[i].look.host)->zone,
                       zones[self->zone_count]) == 0)
                self->nodes[i].row = self->zone_count;
        }
    }
}

/* Columns with keys are open, and all are if most have keys. Returns false if none is. */
static bool open_nodes(Cluster *self, Opening opening)
{
    uint32_t shards = 0, with_keys = 0, opened = 0;
    if (self->is_overview || self->zone_count > 0 || self->side_count > 2) opening = OPEN_NONE;
    for (uint32_t i = 0; i < self->column_count; i++) {
        shards += self->columns[i].kind == COLUMN_SHARD;
        with_keys += self->columns[i].keys != 0;
    }
    bool opens_empty = self->node_count == 1 || (2 * with_keys > shards && opening != OPEN_TWO);
    for (uint32_t i = 0; i < self->node_count; i++) self->nodes[i].is_open = false;
    for (uint32_t turn = 0; turn < 2 && opening != OPEN_NONE; turn++) {
        for (uint32_t i = 0; i < self->node_count; i++) {
            NodeBox *node = &self->nodes[i];
            if (figure_in_focus(self->input, node->look.host) != (turn == 0)) continue;
            if (self->columns[node->column].keys == 0 && !opens_empty) continue;
            if ((opening != OPEN_ALL && node->row > 0) || (opening == OPEN_TWO && opened == 2))
                continue;
            node->is_open = true;
            opened++;
        }
    }
    return opened > 0;
}

/* --- widths --- */

static float node_width(const Cluster *self, const NodeBox *node, float card)
{
    return node->is_open ? card : diagram_node_width(self->diagram, node->look, self->node_size);
}

/* Of the nodes of a column in one row, with their gaps. */
static float row_width(const Cluster *self, const Column *column, uint32_t row, float card)
{
    float width = 0;
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        if (self->nodes[i].row == row) width += node_width(self, &self->nodes[i], card) + NODE_GAP;
    }
    return width;
}

static float widest_row(const Cluster *self, const Column *column, float card)
{
    float width = 0;
    for (uint32_t row = 0; row < self->row_count; row++)
        width = fmaxf(width, row_width(self, column, row, card));
    return width;
}

static bool has_writes_below(const Cluster *self, const Column *column)
{
    const Column *next = column + 1;
    return column->count == 1 && self->nodes[column->first].writes.is_expected &&
           (next == self->columns + self->column_count || next->kind != COLUMN_WRITES);
}

static float least_width(const Cluster *self, const Column *column, float margin)
{
    if (column->kind == COLUMN_STACK) return STACK_WIDTH;
    if (column->kind == COLUMN_WRITES)
        return WRITES_WIDTH + (self->side_count == 1 ? WRITES_GAP + 16 : 0);
    float width = widest_row(self, column, cluster_card_width(self, column, 1)) + margin;
    return has_writes_below(self, column) ? fmaxf(width, WRITES_WIDTH) : width;
}

/* Widens the narrowest until the widths add up to `total`. Returns false if they exceed it; they
 * are then reduced in proportion. */
static bool share(float *widths, uint32_t count, float total)
{
    float sum = 0, low = 0, high = total;
    for (uint32_t i = 0; i < count; i++) sum += widths[i];
    bool fits = sum <= total;
    for (int step = 0; fits && step < 20; step++) {
        float level = (low + high) / 2, filled = 0;
        for (uint32_t i = 0; i < count; i++) filled += fmaxf(widths[i], level);
        if (filled > total) high = level;
        else low = level;
    }
    for (uint32_t i = 0; i < count; i++)
        widths[i] = fits ? fmaxf(widths[i], low) : widths[i] * total / sum;
    return fits;
}

/* A single shard stands below its slots, or on the only side halfway to the middle. It stays there
 * when its writes appear. */
static void place_single_shard(Cluster *self, Column *shard, Column *writes)
{
    Rect bar = self->sides[shard->side].bar;
    float middle = rect_center(bar).x, range = middle;
    for (uint32_t i = 0; i < shard->count; i++)
        cluster_range_middle(self, &self->nodes[shard->first + i], &range);
    middle = self->side_count == 1 ? (middle + range) / 2 : range;
    float usual = fmaxf(widest_row(self, shard, CARD_WIDTH), NOTES_WIDTH);
    float around = 2 * fminf(middle - bar.x, rect_right(bar) - middle);
    float beside = writes ? writes->width : 0;
    shard->width = fminf(fmaxf(shard->width, fmaxf(usual, writes ? 0 : around)), bar.w - beside);
    shard->x =
        fmaxf(fminf(middle - shard->width / 2, rect_right(bar) - beside - shard->width), bar.x);
    if (writes) writes->x = shard->x + shard->width;
}

static void place_columns(Cluster *self, uint32_t side)
{
    float widths[CLUSTER_COLUMNS_MAX];
    uint32_t first = 0, count = 0;
    while (first < self->column_count && self->columns[first].side != side) first++;
    for (; first + count < self->column_count && self->columns[first + count].side == side; count++)
        widths[count] = self->columns[first + count].width;
    Rect bar = self->sides[side].bar;
    Column *shard = &self->columns[first];
    bool has_writes = count == 2 && shard[1].kind == COLUMN_WRITES;
    if ((count == 1 && shard->kind == COLUMN_SHARD) ||
        (has_writes && widths[0] + widths[1] <= bar.w)) {
        place_single_shard(self, shard, has_writes ? shard + 1 : NULL);
        return;
    }
    share(widths, count, bar.w);
    for (uint32_t i = 0; i < count; i++) {
        self->columns[first + i].x = bar.x;
        self->columns[first + i].width = widths[i];
        bar.x += widths[i];
    }
}

static bool place_sides(Cluster *self, float margin)
{
    uint32_t count = self->side_count;
    float widths[CLUSTER_SIDES_MAX] = {0}, clients[CLUSTER_SIDES_MAX] = {0};
    float padding = count == 1 ? FIGURE_BLEED : count <= 3 ? 20.0f : 6.0f;
    self->partition_width = count <= 3 ? PARTITION_WIDTH : count <= 6 ? 28.0f : 14.0f;
    float gap = self->partition_width + (count <= 3 ? 16.0f : 4.0f);
    float labels = self->zone_count > 0 ? ZONE_LABEL_WIDTH : 0;
    for (uint32_t i = 0; i < self->column_count; i++) {
        Column *column = &self->columns[i];
        column->width = least_width(self, column, margin);
        widths[column->side] += column->width;
    }
    for (uint32_t i = 0; i < self->client_count; i++)
        clients[self->clients[i].side] +=
            diagram_client_width(self->diagram, self->clients[i].look) + 30;
    for (uint32_t i = 0; i < count; i++)
        widths[i] =
            fmaxf(widths[i], fminf(clients[i], self->area.w / (float)count)) + 2 * padding + labels;
    bool fits = share(widths, count, self->area.w + 2 * FIGURE_BLEED - gap * (float)(count - 1));
    float x = self->area.x - FIGURE_BLEED;
    for (uint32_t i = 0; i < count; i++) {
        Side *side = &self->sides[i];
        side->rect = (Rect){roundf(x), self->area.y, roundf(widths[i]), self->area.h};
        side->bar = (Rect){side->rect.x + padding + labels, 0, side->rect.w - 2 * padding - labels,
                           RANGE_HEIGHT};
        place_columns(self, i);
        x += widths[i] + gap;
    }
    return fits;
}

/* Puts as many keys side by side as fit, in rows of equal length. Returns the most rows. */
static uint32_t arrange_keys(Cluster *self)
{
    uint32_t most = 0;
    for (uint32_t i = 0; i < self->column_count; i++) {
        Column *column = &self->columns[i];
        uint32_t count = bitset_count(&column->keys, 1),
                 per_row = count > 3 ? (count + 1) / 2 : count;
        bool is_open = false;
        for (uint32_t k = 0; k < column->count; k++)
            is_open = is_open || self->nodes[column->first + k].is_open;
        column->keys_per_row = 1;
        if (count == 0 || !is_open) continue;
        while (per_row > 1 &&
               widest_row(self, column, cluster_card_width(self, column, per_row)) > column->width)
            per_row--;
        uint32_t rows = (count + per_row - 1) / per_row;
        column->keys_per_row = (count + rows - 1) / rows;
        if (rows > most) most = rows;
    }
    return most > 0 ? most : 1;
}

/* --- heights --- */

/* Moves up to `most` px from the spare height into *length, which occurs `times` times. */
static void grow(float *length, float most, float times, float *spare)
{
    float more = times > 0 ? floorf(fmaxf(fminf(most - *length, *spare / times), 0)) : 0;
    *length += more;
    *spare -= more * times;
}

static bool place_rows(Cluster *self)
{
    Rect room = self->area;
    bool has_zones = self->zone_count > 0, has_card = false;
    if ((self->side_count > 1 && !self->is_overview) ||
        self->omitted_nodes + self->omitted_clients > 0)
        rect_take_bottom(&room, CAPTION_HEIGHT);
    float above = self->side_count > 1 && !self->has_client_row ? 18.0f : 0.0f;
    if (self->has_client_row) above = CLIENT_ROW + (self->has_low_lanes ? LOW_LANES : 0);
    float bar = self->has_bar ? RANGE_HEIGHT : 0, funnel = FUNNEL_MIN,
          notes = has_zones ? ZONE_PADDING / 2 : 0;
    float gap = has_zones ? ZONE_PADDING : ROW_GAP_MIN, gaps = (float)(self->row_count - 1);
    float spare = room.h - above - bar - funnel - gap * gaps - notes;
    for (uint32_t row = 0; row < self->row_count; row++) {
        self->row_height[row] = self->node_size;
        for (uint32_t i = 0; i < self->node_count; i++) {
            if (self->nodes[i].row != row || !self->nodes[i].is_open) continue;
            self->row_height[row] = cluster_card_height(self, self->key_rows);
            has_card = true;
        }
        spare -= self->row_height[row];
    }
    bool fits = spare >= (self->node_size > NODE_SIZE ? 130 : 0);
    if (has_zones) {
        grow(&gap, 58, gaps + 1, &spare);
        funnel += (gap - ZONE_PADDING) / 2;
        notes = gap / 2;
    } else {
        grow(&gap, 2 * NOTE_HEIGHT + 10, gaps, &spare);
        grow(&funnel, has_card ? 30 : 40, 1, &spare);
        grow(&notes, self->is_overview ? 0 : NOTE_HEIGHT + 6, 1, &spare);
        grow(&gap, ROW_GAP_MAX, gaps, &spare);
        grow(&funnel, 64, 1, &spare);
    }
    self->top = room.y + (self->is_overview ? 0 : floorf(fmaxf(spare, 0) / 2));
    self->bar_y = self->top + above;
    self->bottom = rect_bottom(room);
    float y = self->bar_y + bar + funnel;
    for (uint32_t row = 0; row < self->row_count; row++) {
        self->row_y[row] = y;
        y += self->row_height[row] + gap;
    }
    return fits;
}

/* --- nodes --- */

static void place_nodes(Cluster *self, const Column *column)
{
    float least = cluster_card_width(self, column, column->keys_per_row);
    float card = fmaxf(CARD_WIDTH, least + (column->keys_per_row > 2 ? 60.0f : 0.0f));
    while (card > least && widest_row(self, column, card) > column->width)
        card = fmaxf(card - 4, least);
    for (uint32_t row = 0; row < self->row_count; row++) {
        float x = column->x + (column->width - row_width(self, column, row, card) + NODE_GAP) / 2;
        for (uint32_t i = column->first; i < column->first + column->count; i++) {
            NodeBox *node = &self->nodes[i];
            if (node->row != row) continue;
            float height = node->is_open ? self->row_height[row] : self->node_size;
            float y = self->row_y[row] + (row == 0 ? 0 : (self->row_height[row] - height) / 2);
            node->rect = (Rect){roundf(x), y, node_width(self, node, card), height};
            x += node->rect.w + NODE_GAP;
        }
    }
    if (!has_writes_below(self, column)) return;
    NodeBox *node = &self->nodes[column->first];
    float y = rect_bottom(node->rect) + NOTE_HEIGHT + 14,
          width = fminf(column->width, fmaxf(card, WRITES_WIDTH));
    node->writes.rect = (Rect){column->x + (column->width - width) / 2, y, width,
                               fminf(self->bottom - y - 2, node->writes.count == 1 ? 52 : 140)};
}

static void place_contents(Cluster *self)
{
    for (uint32_t i = 0; i < self->side_count; i++) self->sides[i].bar.y = self->bar_y;
    for (uint32_t i = 0; i < self->column_count; i++) {
        const Column *column = &self->columns[i];
        float middle = column->x + column->width / 2;
        if (column->kind == COLUMN_SHARD) {
            place_nodes(self, column);
        } else if (column->kind == COLUMN_STACK) {
            self->sides[column->side].stack = (Rect){middle - self->node_size / 2, self->row_y[0],
                                                     self->node_size, self->node_size};
        } else {
            NodeBox *node = &self->nodes[column->first];
            float height =
                      node->writes.count == 1 ? 52 : fmaxf(node->rect.h, node->row > 0 ? 120 : 76),
                  width = fminf(column->width - 16, 280);
            float y = fminf(rect_center(node->rect).y - height / 2, self->bottom - height);
            float x = fminf(column->x + fminf(column->width - width - 8, WRITES_GAP),
                            rect_right(node->rect) + 80);
            node->writes.rect = (Rect){x, y, width, height};
        }
    }
}

static bool try_form(Cluster *self, float margin)
{
    bool fits = place_sides(self, margin);
    self->key_rows = arrange_keys(self);
    while (!place_rows(self)) {
        if (self->key_form != KEYS_CUT || self->key_rows == 1) return false;
        self->key_rows--;
    }
    return fits;
}

/* Clients side by side need them for single requests, but not for workloads. A heal rearranges
 * the figure anyway, so earlier requests do not count. */
static bool needs_low_lanes(const Cluster *self)
{
    const FigureInput *input = self->input;
    uint64_t after = input->beats ? input->scene.seq : 0;
    Records heals = figure_records(input, TRACE_NET_RULE_REMOVED, after);
    if (heals.count > 0) after = heals.seqs[heals.count - 1];
    bool has_neighbours = false;
    bool has_requests =
        records_between(&input->index->records, TRACE_REQUEST_SENT, after, input->end.seq).count >
        0;
    for (uint32_t i = 0; i < self->client_count; i++) {
        has_neighbours = has_neighbours || self->clients[i].has_neighbours;
        has_requests = has_requests || self->clients[i].look.host == HOST_NONE;
    }
    return has_neighbours && has_requests && self->area.h >= LOW_LANES_AREA;
}

static bool try_styles(Cluster *self)
{
    find_zones(self);
    self->row_count = self->zone_count > 0 ? self->zone_count : 1;
    for (uint32_t i = 0; i < self->node_count; i++) {
        if (self->nodes[i].row >= self->row_count) self->row_count = self->nodes[i].row + 1;
    }
    self->has_low_lanes = needs_low_lanes(self);
    for (size_t i = 0; i < ARRAY_LENGTH(styles); i++) {
        const Style *style = &styles[i];
        if (!open_nodes(self, style->opening) && style->opening != OPEN_NONE) continue;
        if (self->is_overview && style->node_size > NODE_SIZE) continue;
        self->node_size = style->node_size;
        for (self->key_form = style->first_form; self->key_form <= style->last_form;
             self->key_form++) {
            if (try_form(self, style->margin)) return true;
        }
    }
    return false;
}

void cluster_lay_out(Cluster *self)
{
    static const uint32_t limits[] = {CLUSTER_NODES_MAX, 8, 4};
    for (size_t i = 0; i < ARRAY_LENGTH(limits); i++) {
        cluster_find_members(self, limits[i]);
        if (self->side_count == 0) return;
        self->has_bar = false;
        for (uint32_t k = 0; k < self->node_count && !cluster_hides(self, "slots"); k++) {
            if (state_in_cluster(cluster_process(self, self->nodes[k].look.host)))
                self->has_bar = true;
        }
        if (try_styles(self)) break;
    }
    place_contents(self);
}
