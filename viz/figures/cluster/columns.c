/* columns.c -- sets the widths of partition sides and shard columns, and places their contents; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>

#define NODE_GAP        14.0f
#define CARD_WIDTH      320.0f
#define WRITES_WIDTH    280.0f
#define WRITES_GAP      44.0f /* for the arrow from a node to its unreplicated writes */
#define NOTES_WIDTH     190.0f
#define PORTRAIT_WRITES 190.0f /* width of the box of unreplicated writes, in portrait */
#define PORTRAIT_NOTES  130.0f
#define REQUEST_WIDTH   410.0f /* width of a client with a request beside it */

/* --- widths --- */

static float node_width(const Cluster *self, const NodeBox *node, float card)
{
    return node->is_open ? card : diagram_node_width(self->diagram, node->look, self->node_size);
}

/* Returns the width of a shard's nodes in one row, with their gaps. `card` is the width of a node that shows keys. */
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
    return !self->is_portrait && column->count == 1 &&
           self->nodes[column->first].writes.is_expected &&
           (next == self->columns + self->column_count || next->kind != COLUMN_WRITES);
}

static float least_width(const Cluster *self, const Column *column, float margin)
{
    if (column->kind == COLUMN_WRITES && self->is_portrait) return PORTRAIT_WRITES;
    if (column->kind == COLUMN_WRITES)
        return WRITES_WIDTH + (self->side_count == 1 ? WRITES_GAP + 16 : 0);
    float width = widest_row(self, column, cluster_card_width(self, column, 1)) + margin;
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        HostId host = self->nodes[i].look.host;
        const Contest *contest = &self->model->contest;
        bool is_contested = contest->total > 0 && (host == contest->a || host == contest->b);
        if (is_contested && self->node_size > NODE_SIZE_LEAST)
            width = fmaxf(width, self->is_portrait ? PORTRAIT_NOTES : NOTES_WIDTH);
    }
    return has_writes_below(self, column) ? fmaxf(width, WRITES_WIDTH) : width;
}

/* Returns a shard's width with room for longer values of its keys, so that nothing moves when a value changes. */
static float reserved_width(const Cluster *self, const Column *column, float margin)
{
    if (column->kind != COLUMN_SHARD || self->is_compact) return column->width;
    return fmaxf(column->width,
                 widest_row(self, column, cluster_card_reserve(self, column)) + margin);
}

/* The least width of a side that contains the row of its clients. */
static float clients_width(const Cluster *self, uint32_t side)
{
    float width = 0;
    for (uint32_t i = 0; i < self->client_count; i++) {
        if (self->clients[i].side == side)
            width += diagram_client_width(self->diagram, self->clients[i].look) + CLIENT_GAP_MIN;
    }
    return fmaxf(width - CLIENT_GAP_MIN, 0);
}

/* Widens the smallest widths until all add up to `total`. If they exceed it, scales them down and returns false. */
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

/* Places the only shard of a partition side below its slot range; without a partition, halfway from there to the
 * middle. The shard does not move when `writes`, the column for its unreplicated writes (or NULL), appears. */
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
    if (cluster_is_vertical(self) && self->has_bar) usual = fminf(usual, bar.w - PORTRAIT_WRITES);
    shard->width = fminf(fmaxf(shard->width, fmaxf(usual, writes ? 0 : around)), bar.w - beside);
    shard->x =
        fmaxf(fminf(middle - shard->width / 2, rect_right(bar) - beside - shard->width), bar.x);
    if (writes) writes->x = shard->x + shard->width;
}

static void place_columns(Cluster *self, uint32_t side)
{
    float widths[CLUSTER_COLUMNS_MAX] = {0};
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

static bool place_vertical_sides(Cluster *self, float margin)
{
    float widths[CLUSTER_SIDES_MAX] = {0};
    bool fits = true;
    for (Column *column = self->columns; column < self->columns + self->column_count; column++) {
        column->width = least_width(self, column, margin);
        widths[column->side] += column->width;
    }
    for (uint32_t i = 0; i < self->side_count; i++) {
        self->sides[i].rect = rect_inset(self->area, -FIGURE_BLEED, 0);
        self->sides[i].bar = (Rect){self->area.x, 0, self->area.w, RANGE_HEIGHT};
        place_columns(self, i);
        fits = fits && widths[i] <= self->area.w;
    }
    return fits;
}

bool cluster_place_sides(Cluster *self, float margin)
{
    if (cluster_is_vertical(self)) return place_vertical_sides(self, margin);
    uint32_t count = self->side_count;
    float widths[CLUSTER_SIDES_MAX] = {0}, clients[CLUSTER_SIDES_MAX] = {0};
    bool is_roomy = count <= 3 && !self->is_compact;
    float padding = count == 1 ? FIGURE_BLEED : is_roomy ? 20.0f : count <= 3 ? 12.0f : 6.0f;
    self->partition_width = is_roomy ? PARTITION_WIDTH : count <= 6 ? 28.0f : 14.0f;
    float gap = self->partition_width + (is_roomy ? 16.0f : 4.0f);
    float labels = cluster_zone_label_width(self);
    float margins = 2 * padding + labels + cluster_ballots_width(self);
    for (uint32_t i = 0; i < self->column_count; i++) {
        Column *column = &self->columns[i];
        column->width = least_width(self, column, margin);
        widths[column->side] += count > 1 ? reserved_width(self, column, margin) : column->width;
    }
    for (uint32_t i = 0; i < self->client_count; i++)
        clients[self->clients[i].side] +=
            diagram_client_width(self->diagram, self->clients[i].look) + 30;
    for (uint32_t i = 0; i < count; i++) {
        if (clients[i] > 0 && count == 2 && self->key_count > 0)
            clients[i] = fmaxf(clients[i], self->is_compact ? WRITES_WIDTH : REQUEST_WIDTH);
        widths[i] = fmaxf(widths[i], fminf(clients[i], self->area.w / (float)count)) + margins;
        widths[i] = fmaxf(widths[i], clients_width(self, i) + margins - 2 * padding);
    }
    float room = self->area.w + 2 * FIGURE_BLEED - gap * (float)(count - 1), needed = 0;
    for (uint32_t i = 0; i < count; i++) needed += widths[i];
    /* If this figure is embedded in another one, spread the nodes out to leave room for that figure's arrows. */
    for (uint32_t i = 0; self->is_overview && needed < room && i < count; i++)
        widths[i] = floorf(widths[i] * room / needed);
    bool fits = share(widths, count, room);
    float x = self->area.x - FIGURE_BLEED;
    for (uint32_t i = 0; i < count; i++) {
        Side *side = &self->sides[i];
        side->rect = (Rect){roundf(x), self->area.y, roundf(widths[i]), self->area.h};
        side->bar =
            (Rect){side->rect.x + padding + labels, 0, side->rect.w - margins, RANGE_HEIGHT};
        place_columns(self, i);
        x += widths[i] + gap;
    }
    return fits;
}

uint32_t cluster_arrange_keys(Cluster *self)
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

/* --- nodes --- */

/* Returns how far to shift a node sideways, so that it does not cover the link from the slot bar to a node below it. */
static float shift_from_funnel(const Cluster *self, const Column *column, uint32_t row, float width)
{
    float shift = (BAND_WIDTH + width) / 2 + 2;
    if (self->zone_count == 0 || !self->has_bar || shift + width / 2 > column->width / 2) return 0;
    bool is_above_owner = false;
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        if (self->nodes[i].look.role != NODE_OWNS_SLOTS) continue;
        if (self->nodes[i].row == row) return 0;
        is_above_owner = is_above_owner || self->nodes[i].row > row;
    }
    return is_above_owner ? shift : 0;
}

static void place_nodes(Cluster *self, const Column *column)
{
    const Rows *rows = &self->sides[column->side].rows;
    float least = cluster_card_width(self, column, column->keys_per_row);
    float card = fmaxf(CARD_WIDTH, least + (column->keys_per_row > 2 ? 60.0f : 0.0f));
    if (self->key_form == KEYS_TIGHT) card = fmaxf(least, NARROW_CARD);
    while (card > least && widest_row(self, column, card) > column->width)
        card = fmaxf(card - 4, least);
    for (uint32_t row = 0; row < self->row_count; row++) {
        float used = row_width(self, column, row, card);
        float x = column->x + (column->width - used + NODE_GAP) / 2 +
                  shift_from_funnel(self, column, row, used);
        for (uint32_t i = column->first; i < column->first + column->count; i++) {
            NodeBox *node = &self->nodes[i];
            if (node->row != row) continue;
            float height =
                node->is_open ? cluster_card_height(self, self->key_rows) : self->node_size;
            float spare = rows->height[row] - height;
            float y = row == 0 || cluster_spans_rows(self, node)
                          ? rows->y[0]
                          : rows->y[row] + (cluster_rises(self, node) ? spare : spare / 2);
            node->rect = (Rect){roundf(x), y, node_width(self, node, card), height};
            x += node->rect.w + NODE_GAP;
        }
    }
    if (!has_writes_below(self, column)) return;
    NodeBox *node = &self->nodes[column->first];
    float y = rect_bottom(node->rect) + NOTE_HEIGHT + 14;
    if (!node->is_open && rows->bottom - y > 96) y += FLAG_HEIGHT;
    float width = fminf(column->width, fmaxf(card, WRITES_WIDTH));
    node->writes.rect =
        (Rect){column->x + (column->width - width) / 2, y, width,
               fminf(rows->bottom - y - 2, node->writes.count == 1 ? FIELD_HEIGHT_MIN : 140)};
}

/* Centres each box of unreplicated writes below its node, as far as the area allows. Its y is already set. */
static void place_detached_fields(Cluster *self, const Column *column)
{
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        IsolatedWrites *writes = &self->nodes[i].writes;
        if (!writes->is_detached) continue;
        float x = rect_center(self->nodes[i].rect).x - CARD_WIDTH / 2;
        writes->rect.x = fmaxf(fminf(x, rect_right(self->area) - CARD_WIDTH), self->area.x);
        writes->rect.w = CARD_WIDTH;
        if (writes->count == 1) writes->rect.h = FIELD_HEIGHT_MIN;
    }
}

void cluster_place_contents(Cluster *self)
{
    for (uint32_t i = 0; i < self->column_count; i++) {
        const Column *column = &self->columns[i];
        const Rows *rows = &self->sides[column->side].rows;
        if (column->kind == COLUMN_SHARD) {
            place_nodes(self, column);
            place_detached_fields(self, column);
        } else {
            NodeBox *node = &self->nodes[column->first];
            float right = 0;
            for (uint32_t k = 0; k < self->node_count; k++) {
                if (self->nodes[k].column == node->column)
                    right = fmaxf(right, rect_right(self->nodes[k].rect));
            }
            float height = node->writes.count == 1 ? FIELD_HEIGHT_MIN
                                                   : fmaxf(node->rect.h, node->row > 0 ? 120 : 76),
                  width = fminf(column->width - 16, 280);
            float y = fminf(rect_center(node->rect).y - height / 2, rows->bottom - height);
            if (self->is_portrait) { /* the box of unreplicated writes must not rise above the nodes */
                y = fmaxf(y, rows->y[0]);
                height = fminf(height, rows->bottom - y);
            }
            float x = fminf(column->x + fminf(column->width - width - 8, WRITES_GAP), right + 80);
            node->writes.rect = (Rect){x, y, width, height};
        }
    }
}
