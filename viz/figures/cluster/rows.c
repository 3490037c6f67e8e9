/* rows.c -- sets the heights of the clients, slot bars and rows of nodes; see cluster.h.
 *
 * Partition sides that stand next to each other share their rows. Those that stand below each other have their own.
 * Every length begins at its minimum, and the spare height goes to the most useful ones first. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>

#define CLIENT_ROW         112.0f
#define LOW_LANES          46.0f /* extra height for request and reply arrows below the clients */
#define CAPTION_HEIGHT     42.0f
#define FUNNEL_MIN         24.0f
#define ROW_GAP_MIN        30.0f
#define ROW_GAP_MAX        88.0f
#define ZONE_PADDING       28.0f /* least distance between the nodes of two zones */
#define FIELD_GAP          8.0f
#define VERTICAL_CLIENTS   100.0f
#define VERTICAL_CAPTION   30.0f
#define VERTICAL_PARTITION 20.0f
#define VERTICAL_GAP       (VERTICAL_PARTITION + 8)

/* The heights of the parts of a partition side, from top to bottom. Sides next to each other share one set. */
typedef struct Heights {
    float above, bar, funnel;
    Rows rows;
    float gap, gaps; /* height between two rows; the number of such gaps */
    float tallest;   /* height of the tallest node that spans several rows */
    bool has_card;
    float notes;
    float field, fields; /* height and number of the boxes of unreplicated writes below the nodes */
    float caption;
} Heights;

/* Grows *length towards `most` at the expense of *spare. The length occurs `times` times in the layout. */
static void grow(float *length, float most, float times, float *spare)
{
    float more = times > 0 ? floorf(fmaxf(fminf(most - *length, *spare / times), 0)) : 0;
    *length += more;
    *spare -= more * times;
}

static bool has_two_rows(const Cluster *self, const Column *column)
{
    for (uint32_t i = 1; i < column->count; i++) {
        if (self->nodes[column->first + i].row != self->nodes[column->first].row) return true;
    }
    return false;
}

bool cluster_spans_rows(const Cluster *self, const NodeBox *node)
{
    if (!self->is_compact || self->side_count == 1) return false;
    if (node->is_open) return !has_two_rows(self, &self->columns[node->column]);
    for (const Column *column = self->columns; column < self->columns + self->column_count;
         column++) {
        if (column->side == cluster_side_of(self, node) && has_two_rows(self, column)) return false;
    }
    return cluster_is_vertical(self);
}

bool cluster_rises(const Cluster *self, const NodeBox *node)
{
    return node->is_open && node->row > 0 && self->side_count > 1 &&
           !has_two_rows(self, &self->columns[node->column]);
}

/* Measures the rows of nodes of `count` partition sides. Where sides are stacked, empty rows get no height. */
static Heights measure(const Cluster *self, uint32_t first, uint32_t count)
{
    Heights heights = {.bar = self->has_bar ? RANGE_HEIGHT : 0, .field = FIELD_HEIGHT_MIN};
    Rows *rows = &heights.rows;
    for (uint32_t row = 0; row < self->row_count && !cluster_is_vertical(self); row++)
        rows->height[row] = self->node_size;
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++) {
        uint32_t side = cluster_side_of(self, node);
        if (side < first || side >= first + count) continue;
        float height = node->is_open ? cluster_card_height(self, self->key_rows) : self->node_size;
        bool is_tall = cluster_spans_rows(self, node) || cluster_rises(self, node);
        float *own = is_tall ? &heights.tallest : &rows->height[node->row];
        *own = fmaxf(*own, height);
        heights.has_card = heights.has_card || node->is_open;
        if (node->writes.is_detached) heights.fields++;
        else if (node->writes.is_expected && cluster_is_vertical(self))
            heights.tallest = fmaxf(heights.tallest, FIELD_HEIGHT_MIN);
    }
    if (rows->height[0] == 0 && rows->height[1] == 0) rows->height[0] = heights.tallest;

    for (uint32_t row = 1; row < self->row_count; row++) {
        if (rows->height[row - 1] > 0 && rows->height[row] > 0) heights.gaps++;
    }
    return heights;
}

static float rows_height(const Heights *heights)
{
    float height = heights->gap * heights->gaps;
    for (uint32_t row = 0; row < CLUSTER_ZONES_MAX; row++) height += heights->rows.height[row];
    return height;
}

static float total_height(const Heights *heights)
{
    return heights->above + heights->bar + heights->funnel +
           fmaxf(rows_height(heights), heights->tallest) + heights->notes +
           heights->fields * (heights->field + FIELD_GAP) + heights->caption;
}

/* Sets the y of a partition side's slot bar, rows of nodes and boxes of unreplicated writes, from `top` to `bottom`. */
static void place_side(Cluster *self, uint32_t index, const Heights *heights, float top,
                       float bottom)
{
    Side *side = &self->sides[index];
    side->rows = heights->rows;
    side->rows.top = top;
    side->rows.bottom = bottom;
    side->bar.y = top + heights->above;
    float y = side->bar.y + heights->bar + heights->funnel;
    for (uint32_t row = 0; row < self->row_count; row++) {
        side->rows.y[row] = y;
        if (side->rows.height[row] > 0) y += side->rows.height[row] + heights->gap;
    }
    y = top + total_height(heights) - heights->caption;
    for (NodeBox *node = self->nodes + self->node_count; node-- > self->nodes;) {
        if (!node->writes.is_detached || cluster_side_of(self, node) != index) continue;
        y -= heights->field + FIELD_GAP;
        node->writes.rect = (Rect){.y = y + FIELD_GAP, .h = heights->field};
        side->rows.bottom = y + FIELD_GAP / 2;
    }
}

/* --- side by side --- */

static float height_above_bars(const Cluster *self)
{
    float height = self->side_count > 1 ? 18.0f : 0.0f;
    if (self->has_client_row) height = CLIENT_ROW + (self->has_low_lanes ? LOW_LANES : 0);
    for (uint32_t i = 0; i < self->side_count; i++)
        height = fmaxf(height, cluster_pill_rows_height(self, i));
    return height;
}

static void share_spare_height(const Cluster *self, Heights *heights, float *spare)
{
    bool is_tall = self->is_portrait && !self->is_overview;
    grow(&heights->field, 96, heights->fields, spare);
    if (self->zone_count > 0) {
        grow(&heights->gap, is_tall ? 84 : 58, heights->gaps + 1, spare);
        heights->funnel += (heights->gap - ZONE_PADDING) / 2;
        heights->notes = heights->gap / 2;
        return;
    }
    if (self->is_portrait && self->is_overview)
        grow(&heights->gap, ROW_GAP_MAX, heights->gaps, spare);
    grow(&heights->gap, 2 * NOTE_HEIGHT + 10, heights->gaps, spare);
    grow(&heights->funnel, heights->has_card ? 30 : 40, 1, spare);
    grow(&heights->notes, self->is_overview ? 0 : NOTE_HEIGHT + 6, 1, spare);
    grow(&heights->gap, ROW_GAP_MAX, heights->gaps, spare);
    grow(&heights->funnel, 64, 1, spare);
    if (!is_tall) return;
    grow(&heights->gap, 130, heights->gaps, spare);
    grow(&heights->funnel, self->has_bar ? 96 : 0, 1, spare);
}

static bool place_side_by_side(Cluster *self)
{
    Rect room = self->area;
    bool has_zones = self->zone_count > 0;
    if (self->side_count > 1 && !self->is_overview) rect_take_bottom(&room, CAPTION_HEIGHT);
    else if (self->side_count > 1) rect_take_bottom(&room, 12);
    rect_take_bottom(&room, cluster_ballots_height(self));
    Heights heights = measure(self, 0, self->side_count);
    heights.above = height_above_bars(self);
    heights.funnel = FUNNEL_MIN;
    heights.notes = has_zones ? ZONE_PADDING / 2 : 0;
    heights.gap = has_zones ? ZONE_PADDING : ROW_GAP_MIN;
    if (self->model->contest.total > 0 && self->key_count == 0 &&
        self->node_size > NODE_SIZE_LEAST && !self->is_overview && !has_zones)
        heights.gap = FLAG_HEIGHT + NOTE_HEIGHT + 10; /* room for "two owners" and "epoch N" */
    float spare = room.h - total_height(&heights);
    bool fits = spare >= (self->node_size > NODE_SIZE ? 130.0f : 0.0f);
    share_spare_height(self, &heights, &spare);
    float top = room.y + (self->is_overview ? 0 : floorf(fmaxf(spare, 0) / 2));
    if (self->is_portrait && cluster_ballots_height(self) > 0) /* keep votes near the nodes */
        rect_take_bottom(&room, fmaxf(spare / 2 - 12, 0));
    for (uint32_t i = 0; i < self->side_count; i++)
        place_side(self, i, &heights, top, rect_bottom(room));
    return fits;
}

/* --- below each other --- */

static Heights measure_vertical(const Cluster *self, uint32_t side)
{
    Heights heights = measure(self, side, 1);
    bool is_small = self->node_size <= NODE_SIZE_LEAST;
    /* A client that reaches another side needs extra room for its arrows. */
    heights.above = cluster_client_crosses(self) ? 32 : 14;
    for (uint32_t i = 0; i < self->client_count; i++) {
        if (self->clients[i].side == side)
            heights.above = fmaxf(VERTICAL_CLIENTS, cluster_pill_rows_height(self, side));
    }
    heights.funnel = self->side_count > 3 ? 12 : FUNNEL_MIN;
    heights.gap = is_small ? 20 : NOTE_HEIGHT + 24;
    heights.notes = is_small || heights.has_card ? 4 : NOTE_HEIGHT + 4;
    heights.caption = VERTICAL_CAPTION + (heights.fields > 0 ? 6.0f : 0.0f);
    return heights;
}

/* Distributes the spare height among stacked partition sides. The texts below nodes come first: they say which nodes
 * refuse requests, and which of two owners will win. */
static void share_vertical(Heights *sides, uint32_t count, float *spare)
{
    Heights *end = sides + count;
    for (int lines = 1; lines <= 2; lines++) {
        float notes = (float)lines * (NOTE_HEIGHT + 6);
        for (Heights *side = sides; side < end; side++)
            grow(&side->notes, notes, side->gaps == 0 ? 1 : 0, spare);
        for (Heights *side = sides; side < end; side++) {
            /* Charge *spare only for the growth of the side's total height: beside a tall node, gaps grow for free. */
            float before = total_height(side), room = *spare;
            grow(&side->gap, notes + 20, side->gaps, &room);
            grow(&side->field, 96, side->fields, &room);
            *spare -= total_height(side) - before;
        }
    }
    for (Heights *side = sides; side < end; side++) {
        grow(&side->notes, NOTE_HEIGHT + 4, 1, spare);
        grow(&side->funnel, 40, 1, spare);
    }
}

static bool place_vertical(Cluster *self)
{
    Heights sides[CLUSTER_SIDES_MAX];
    uint32_t count = self->side_count;
    bool is_crowded = count > 2 || self->key_form >= KEYS_TWO_LINES;
    float spare = self->area.h - VERTICAL_GAP * (float)(count - 1);
    for (uint32_t i = 0; i < count; i++) {
        sides[i] = measure_vertical(self, i);
        spare -= total_height(&sides[i]);
        is_crowded = is_crowded || self->sides[i].pill_rows > 0;
    }
    /* If height is short, drop the captions of partition sides rather than sides, key values or message labels. */
    if (spare < 0 && is_crowded && self->node_size <= NODE_SIZE_LEAST) {
        for (uint32_t i = 0; i < count; i++) {
            spare += sides[i].caption;
            sides[i].caption = 0;
        }
    }
    bool fits = spare >= 0;
    share_vertical(sides, count, &spare);
    float y = self->area.y, padding = floorf(fmaxf(spare, 0) / (float)count);
    self->partition_width = VERTICAL_PARTITION;
    for (uint32_t i = 0; i < count; i++) {
        Side *side = &self->sides[i];
        side->rect.y = y;
        side->rect.h = total_height(&sides[i]) + padding;
        side->has_caption = sides[i].caption > 0;
        place_side(self, i, &sides[i], y + floorf(padding / 2),
                   rect_bottom(side->rect) - sides[i].caption);
        y += side->rect.h + VERTICAL_GAP;
    }
    return fits;
}

bool cluster_place_rows(Cluster *self)
{
    return cluster_is_vertical(self) ? place_vertical(self) : place_side_by_side(self);
}
