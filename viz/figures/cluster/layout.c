/* layout.c -- decides how large nodes are, and which are *open*: enlarged to cards with their keys; see cluster.h.
 *
 * The layout tries a list of styles, from the most detailed one, and takes the first that fits. If none does, it leaves
 * out the boxes that show unreplicated writes. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"

#include <string.h>

#define TIGHT_SIDES_MAX 4U     /* most partition sides in a narrow area */
#define LOW_LANES_AREA  440.0f /* least height at which arrows can run below the clients */
#define OVERVIEW_MARGIN 56.0f  /* room between shards for an enclosing figure's arrows */

typedef enum Opening {
    OPEN_ALL,
    OPEN_PRIMARIES,
    OPEN_SHARDS,    /* enlarge the shards that have keys, never those without */
    OPEN_CONCERNED, /* enlarge only the shards that the beat is about */
    OPEN_ONE_SHARD, /* enlarge only the shard that is most relevant to the beat */
    OPEN_WITH_KEYS, /* enlarge only primaries that have keys */
    OPEN_ONE_PRIMARY,
    OPEN_TWO,
    OPEN_NONE
} Opening;

typedef enum AreaKind { AREA_ANY, AREA_LANDSCAPE, AREA_COMPACT, AREA_PORTRAIT } AreaKind;

typedef struct Style {
    Opening opening;
    KeyForm first_form, last_form;
    float node_size;
    float margin;  /* extra width of a column, for the labels around its nodes */
    AreaKind area; /* the kind of area in which this style is tried */
} Style;

static const Style styles[] = {
    {OPEN_ALL, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0, AREA_LANDSCAPE},
    {OPEN_ALL, KEYS_LARGE, KEYS_TIGHT, 56, 0, AREA_PORTRAIT},
    {OPEN_SHARDS, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0, AREA_LANDSCAPE},
    {OPEN_SHARDS, KEYS_SMALL, KEYS_TWO_LINES, 56, 0, AREA_ANY},
    {OPEN_SHARDS, KEYS_SMALL, KEYS_TIGHT, NODE_SIZE_LEAST, 0, AREA_COMPACT},
    {OPEN_CONCERNED, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0, AREA_ANY},
    {OPEN_CONCERNED, KEYS_SMALL, KEYS_TIGHT, 56, 0, AREA_COMPACT},
    {OPEN_CONCERNED, KEYS_SMALL, KEYS_TIGHT, NODE_SIZE_LEAST, 0, AREA_COMPACT},
    {OPEN_PRIMARIES, KEYS_LARGE, KEYS_TWO_LINES, NODE_SIZE, 0, AREA_ANY},
    {OPEN_PRIMARIES, KEYS_SMALL, KEYS_TWO_LINES, 56, 0, AREA_ANY},
    {OPEN_WITH_KEYS, KEYS_SMALL, KEYS_TWO_LINES, 56, 0, AREA_ANY},
    {OPEN_WITH_KEYS, KEYS_SMALL, KEYS_TIGHT, NODE_SIZE_LEAST, 0, AREA_COMPACT},
    {OPEN_ONE_SHARD, KEYS_SMALL, KEYS_TIGHT, 56, 0, AREA_PORTRAIT},
    {OPEN_ONE_SHARD, KEYS_SMALL, KEYS_NAMES, NODE_SIZE_LEAST, 0, AREA_PORTRAIT},
    {OPEN_ONE_PRIMARY, KEYS_SMALL, KEYS_TIGHT, NODE_SIZE_LEAST, 0, AREA_PORTRAIT},
    {OPEN_ALL, KEYS_NAMES, KEYS_NAMES, NODE_SIZE, 0, AREA_ANY},
    {OPEN_PRIMARIES, KEYS_NAMES, KEYS_NAMES, NODE_SIZE, 0, AREA_ANY},
    {OPEN_PRIMARIES, KEYS_NAMES, KEYS_CUT, 56, 0, AREA_ANY},
    {OPEN_TWO, KEYS_LARGE, KEYS_CUT, 56, 0, AREA_ANY},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 88, 150, AREA_ANY},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, NODE_SIZE, 8, AREA_LANDSCAPE},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, NODE_SIZE, 50, AREA_PORTRAIT},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, 56, 0, AREA_ANY},
    {OPEN_NONE, KEYS_LARGE, KEYS_LARGE, NODE_SIZE_LEAST, 0, AREA_ANY},
};

/* --- rows and open nodes --- */

/* Gives each zone a row of nodes if there are two to four zones, unless keys or a partition need the room. */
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

/* Returns the shard with keys that is most relevant to the beat: by changed keys, focus and crashed nodes. */
static uint16_t main_shard(const Cluster *self)
{
    uint16_t best = SHARD_NONE;
    int most = -1;
    for (uint32_t i = 0; i < self->column_count; i++) {
        const Column *column = &self->columns[i];
        int weight = cluster_has_key_in_play(self, column) + is_concerned(self, column);
        for (uint32_t k = 0; k < column->count; k++)
            weight += self->nodes[column->first + k].look.is_down;
        if (column->keys == 0 || weight <= most) continue;
        best = self->nodes[column->first].look.shard;
        most = weight;
    }
    return best;
}

/* Whether another partition side needs extra rows for request labels, while this node's side does not. */
static bool yields_to_request(const Cluster *self, const NodeBox *node)
{
    bool is_wanted = false;
    for (uint32_t i = 0; i < self->side_count; i++)
        is_wanted = is_wanted || self->wanted_pill_rows[i] > 0;
    return is_wanted && self->wanted_pill_rows[cluster_side_of(self, node)] == 0;
}

/* Enlarges the nodes of shards with keys to show them, or all nodes if most shards have keys. Returns false if none. */
static bool open_nodes(Cluster *self, Opening opening)
{
    uint32_t shards = 0, with_keys = 0, opened = 0;
    if (self->is_overview || self->zone_count > 0 || self->side_count > 2) opening = OPEN_NONE;
    for (uint32_t i = 0; i < self->column_count; i++) {
        shards += self->columns[i].kind == COLUMN_SHARD;
        with_keys += self->columns[i].keys != 0;
    }
    bool opens_empty = self->node_count == 1 || (2 * with_keys > shards && opening < OPEN_SHARDS);
    bool opens_replicas = opening != OPEN_PRIMARIES && opening < OPEN_WITH_KEYS;
    if (opening == OPEN_CONCERNED &&
        ((self->row_count == 1 && !self->is_portrait) || !self->input->beats))
        return false;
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
            if ((opening == OPEN_ONE_SHARD || opening == OPEN_ONE_PRIMARY) &&
                node->look.shard != main_shard(self))
                continue;
            if (opening == OPEN_ONE_PRIMARY && yields_to_request(self, node)) continue;
            node->is_open = true;
            opened++;
        }
    }
    return opened > 0;
}

/* --- styles --- */

static bool try_form(Cluster *self, float margin)
{
    bool fits = cluster_place_sides(self, margin);
    self->key_rows = cluster_arrange_keys(self);
    while (!cluster_place_rows(self)) {
        if (self->key_form != KEYS_CUT || self->key_rows == 1) return false;
        self->key_rows--;
    }
    return fits;
}

/* Whether arrows must run below the clients, because clients stand side by side and send single requests. Requests
 * before the last removal of a network fault are ignored, since that rearranges the figure anyway. */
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
    return has_neighbours && has_requests && self->area.h >= LOW_LANES_AREA &&
           !cluster_is_vertical(self);
}

/* Whether message labels will need rows of their own, because the horizontal arrows will be too short to carry them: in
 * portrait without a partition, or in a narrow landscape area with a partition and keys. */
static bool expects_pill_rows(const Cluster *self)
{
    if (self->is_portrait) return self->side_count == 1;
    return self->is_compact && self->side_count > 1 && self->key_count > 0;
}

static void set_pill_rows(Cluster *self, bool needs_rows)
{
    for (uint32_t i = 0; i < self->side_count; i++)
        self->sides[i].pill_rows = self->wanted_pill_rows[i];
    for (uint32_t i = 0; i < self->client_count && needs_rows; i++) {
        Side *side = &self->sides[self->clients[i].side];
        if (side->pill_rows == 0 && (!self->clients[i].has_neighbours || self->has_low_lanes))
            side->pill_rows = 2;
    }
}

static bool suits_area(const Cluster *self, const Style *style)
{
    if (self->is_overview && style->node_size > (self->is_portrait ? 56 : NODE_SIZE)) return false;
    if (style->area == AREA_COMPACT) return self->is_compact;
    return style->area == AREA_ANY || self->is_portrait == (style->area == AREA_PORTRAIT);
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
        if (!suits_area(self, style)) continue;
        if (!open_nodes(self, style->opening) && style->opening != OPEN_NONE) continue;
        self->node_size = style->node_size;
        float margin = self->is_overview && style->node_size > NODE_SIZE_LEAST ? OVERVIEW_MARGIN
                                                                               : style->margin;
        /* Try without the reserved rows for message labels before trying a style that shows fewer keys. */
        for (int turn = !expects_pill_rows(self); turn < 2; turn++) {
            set_pill_rows(self, turn == 0);
            for (self->key_form = style->first_form; self->key_form <= style->last_form;
                 self->key_form++) {
                if (try_form(self, margin)) return true;
            }
        }
    }
    return false;
}

bool cluster_lay_out(Cluster *self)
{
    bool is_tight = self->is_portrait || (self->is_compact && self->is_overview), fits = false;
    for (uint32_t turn = 0; turn < 2 && !fits; turn++) {
        self->has_fields = turn == 0;
        if (!cluster_find_members(self, is_tight ? TIGHT_SIDES_MAX : CLUSTER_SIDES_MAX))
            return false;
        if (self->side_count == 0) return true;
        self->has_bar = false;
        for (uint32_t k = 0; k < self->node_count && !cluster_hides(self, "slots"); k++) {
            if (state_in_cluster(cluster_process(self, self->nodes[k].look.host)))
                self->has_bar = true;
        }
        fits = try_styles(self);
    }
    if (fits) cluster_place_contents(self);
    return fits;
}
