/* layout.c -- which nodes are open, and the heights of the rows; see cluster.h.
 *
 * The layout tries a list of styles, from the most detailed one, and takes the first that fits. If
 * none does, it leaves out the fields of isolated writes, and then moves nodes into the stack. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"

#include <math.h>
#include <string.h>

#define CLIENT_ROW      112.0f
#define LOW_LANES       46.0f  /* more, for two lanes below the clients */
#define LOW_LANES_AREA  440.0f /* the least height that has room for them */
#define CAPTION_HEIGHT  42.0f
#define FUNNEL_MIN      24.0f
#define ROW_GAP_MIN     30.0f
#define ROW_GAP_MAX     88.0f
#define ZONE_PADDING    28.0f /* at least, between the nodes of two zones */
#define OVERVIEW_MARGIN 56.0f /* of a column: room for the arrows of the caller */

typedef enum Opening {
    OPEN_ALL,
    OPEN_PRIMARIES,
    OPEN_SHARDS,    /* from here on, nodes without keys stay closed */
    OPEN_CONCERNED, /* the shards that the sentence or the motion is about */
    OPEN_WITH_KEYS, /* primaries only */
    OPEN_TWO,
    OPEN_NONE
} Opening;

typedef struct Style {
    Opening opening;
    KeyForm first_form, last_form;
    float node_size;
    float margin; /* of a column: room for flags and notes */
} Style;

static const Style styles[] = {
    {OPEN_ALL, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0},
    {OPEN_SHARDS, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0},
    {OPEN_SHARDS, KEYS_SMALL, KEYS_TWO_LINES, 56, 0},
    {OPEN_CONCERNED, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_SMALL, KEYS_TWO_LINES, 56, 0},
    {OPEN_WITH_KEYS, KEYS_SMALL, KEYS_TWO_LINES, 56, 0},
    {OPEN_ALL, KEYS_NAMES, KEYS_NAMES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_NAMES, KEYS_NAMES, NODE_SIZE, 0},
    {OPEN_PRIMARIES, KEYS_NAMES, KEYS_CUT, 56, 0},
    {OPEN_TWO, KEYS_LARGE, KEYS_CUT, 56, 0},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 88, 150},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, NODE_SIZE, 8},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 56, 0},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, NODE_SIZE_LEAST, 0},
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

static bool is_concerned(const Cluster *self, const Column *column)
{
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        if (self->input->names_node && figure_in_focus(self->input, self->nodes[i].look.host))
            return true;
    }
    return cluster_has_key_in_play(self, column);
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
    bool opens_empty = self->node_count == 1 || (2 * with_keys > shards && opening < OPEN_SHARDS);
    bool opens_replicas =
        opening == OPEN_ALL || opening == OPEN_SHARDS || opening == OPEN_CONCERNED;
    if (opening == OPEN_CONCERNED && (self->row_count == 1 || !self->input->beats)) return false;
    for (uint32_t i = 0; i < self->node_count; i++) self->nodes[i].is_open = false;
    for (uint32_t turn = 0; turn < 2 && opening != OPEN_NONE; turn++) {
        for (uint32_t i = 0; i < self->node_count; i++) {
            NodeBox *node = &self->nodes[i];
            if (figure_in_focus(self->input, node->look.host) != (turn == 0)) continue;
            if (self->columns[node->column].keys == 0 && !opens_empty) continue;
            if ((!opens_replicas && node->row > 0) || (opening == OPEN_TWO && opened == 2))
                continue;
            if (opening == OPEN_CONCERNED && !is_concerned(self, &self->columns[node->column]))
                continue;
            node->is_open = true;
            opened++;
        }
    }
    return opened > 0;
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
    else if (self->side_count > 1) rect_take_bottom(&room, 12);
    rect_take_bottom(&room, cluster_ballots_height(self));
    float above = self->side_count > 1 && !self->has_client_row ? 18.0f : 0.0f;
    if (self->has_client_row) above = CLIENT_ROW + (self->has_low_lanes ? LOW_LANES : 0);
    float bar = self->has_bar ? RANGE_HEIGHT : 0, funnel = FUNNEL_MIN,
          notes = has_zones ? ZONE_PADDING / 2 : 0;
    float gap = has_zones ? ZONE_PADDING : ROW_GAP_MIN, gaps = (float)(self->row_count - 1);
    if (self->model->contest.total > 0 && self->key_count == 0 &&
        self->node_size > NODE_SIZE_LEAST && !self->is_overview && !has_zones)
        gap = FLAG_HEIGHT + NOTE_HEIGHT + 10; /* "two owners", and the epoch */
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
    bool fits = spare >= (self->node_size > NODE_SIZE ? 130.0f : 0.0f);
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

/* --- styles --- */

static bool try_form(Cluster *self, float margin)
{
    bool fits = cluster_place_sides(self, margin);
    self->key_rows = cluster_arrange_keys(self);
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
        float margin = self->is_overview && style->node_size > NODE_SIZE_LEAST ? OVERVIEW_MARGIN
                                                                               : style->margin;
        for (self->key_form = style->first_form; self->key_form <= style->last_form;
             self->key_form++) {
            if (try_form(self, margin)) return true;
        }
    }
    return false;
}

void cluster_lay_out(Cluster *self)
{
    static const uint32_t limits[] = {CLUSTER_NODES_MAX, CLUSTER_NODES_MAX, 8, 4};
    for (size_t i = 0; i < ARRAY_LENGTH(limits); i++) {
        self->has_fields = i == 0;
        cluster_find_members(self, limits[i]);
        if (self->side_count == 0) return;
        self->has_bar = false;
        for (uint32_t k = 0; k < self->node_count && !cluster_hides(self, "slots"); k++) {
            if (state_in_cluster(cluster_process(self, self->nodes[k].look.host)))
                self->has_bar = true;
        }
        if (try_styles(self)) break;
    }
    cluster_place_contents(self);
}
