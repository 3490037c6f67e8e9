/* routes.c -- the path from a client to a node; see cluster.h.
 *
 * An arrow follows a horizontal lane above the bar, descends, and enters its node from above or from
 * the side. A reply returns on the inside of its request. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>

#define LANE_PITCH 44.0f
#define CLEARANCE                                                                                  \
    (LANE_DISTANCE + 26)  /* from a vertical arrow to a node that it passes or turns into */
#define EDGE        44.0f /* from a vertical arrow to the corner of the node that it enters */
#define PAIR_MARGIN (LANE_DISTANCE / 2 + 4) /* from a pair of arrows to the end of a range */
#define BEND_HEIGHT 56.0f /* room below the slot bar for arrows that bend towards their node */

float cluster_lane_y(const Cluster *self, const ClientBox *client, LaneKind lane)
{
    const Side *side = &self->sides[client->side];
    float top = side->rows.top;
    if (!client->has_neighbours && lane == LANE_TRAFFIC) return top + 12 + SCREEN_HEIGHT / 2;
    if (side->pill_rows > 0 && client->has_neighbours)
        return top + (lane == LANE_REPLY ? 104.0f : 86.0f);
    if (!client->has_neighbours)
        return top + 26 + (lane == LANE_REQUEST ? 0 : side->pill_rows > 0 ? 28 : LANE_PITCH);
    if (lane == LANE_TRAFFIC) return side->bar.y - (self->has_low_lanes ? 48.0f : 24.0f);
    return side->bar.y - 24 - (lane == LANE_REQUEST ? LANE_PITCH - 2 : 0);
}

/* Returns the distance between the vertical arrows of a request and its reply. It is smaller in portrait layouts. */
static float pair_distance(const Cluster *self, Descent descent)
{
    if (descent.is_across) return 9;
    return self->is_portrait && descent.enters_sideways && !descent.is_at_slot ? 14 : LANE_DISTANCE;
}

/* Whether arrows can descend at x and turn into the node without touching anything else. */
static bool is_clear(const Cluster *self, const NodeBox *node, float x)
{
    Rect rect = node->rect, bar = self->sides[cluster_side_of(self, node)].bar;
    float middle = rect_center(rect).y;
    if (x < bar.x || x > rect_right(bar) ||
        (x > rect.x - CLEARANCE && x < rect_right(rect) + CLEARANCE))
        return false;
    Rect down = {x - LANE_DISTANCE - 8, bar.y, 2 * (LANE_DISTANCE + 8), middle - bar.y};
    Rect across = {fminf(x, rect.x), middle - 20, fabsf(x - rect.x), 40};
    for (uint32_t i = 0; i < self->node_count; i++) {
        const NodeBox *other = &self->nodes[i];
        if (other != node && (rect_meets(other->rect, down) || rect_meets(other->rect, across)))
            return false;
        if (rect_meets(other->writes.rect, down) || rect_meets(other->writes.rect, across))
            return false;
    }
    return true;
}

static bool is_taken(float x, const Request *taken, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (fabsf(taken[i].descent.x - x) < 2 * LANE_DISTANCE + 10) return true;
    }
    return false;
}

static bool serves(const Cluster *self, const NodeBox *node, int slot)
{
    HostId primary = cluster_primary_of(self, node->look.host);
    SlotsId slots =
        cluster_host_model(self, primary == HOST_NONE ? node->look.host : primary)->slots;
    return self->has_bar && slot >= 0 &&
           bitset_has(bitpool_words(self->model->state.slots, slots), (uint32_t)slot);
}

static bool is_covered(const Cluster *self, const NodeBox *node)
{
    const Column *column = &self->columns[node->column];
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        if (self->nodes[i].row < node->row) return true;
    }
    return false;
}

/* Returns the slot range through which arrows to a node may cross the slot bar: its own, or that of its primary. */
static Rect gate_of(const Cluster *self, const NodeBox *node, int slot)
{
    HostId primary = cluster_primary_of(self, node->look.host);
    const Side *side = &self->sides[cluster_side_of(self, node)];
    if (!self->has_bar) return side->rect;
    return cluster_range_of(self, side, primary == HOST_NONE ? node->look.host : primary, slot);
}

static bool passes_through(Rect gate, float x, float margin)
{
    return x >= gate.x + margin && x <= rect_right(gate) - margin;
}

/* Returns a path for arrows down through the node's slot range, `gate`, into its top edge, as near to x as possible. If
 * the range is not above the node, they bend below the slot bar or, without room, cross another range. */
static Descent descent_from_above(const Cluster *self, const NodeBox *node, Rect gate, float x)
{
    Rect rect = node->rect;
    float inset = node->is_open ? EDGE : rect.w / 2;
    float left = rect.x + inset, right = rect_right(rect) - inset;
    Descent descent = {node, fminf(fmaxf(x, left), right), .is_behind = self->has_bar};
    if (gate.w < 2 * PAIR_MARGIN) return descent;
    float through = fminf(fmaxf(descent.x, gate.x + PAIR_MARGIN), rect_right(gate) - PAIR_MARGIN);
    float slack = inset - fminf(inset, PAIR_MARGIN + 6);
    if (through >= left - slack && through <= right + slack) return (Descent){node, .x = through};
    const Side *side = cluster_side(self, node);
    if (side->rows.y[0] - rect_bottom(side->bar) < BEND_HEIGHT) return descent;
    return (Descent){node, through, .is_bent = true, .entry = rect_center(rect).x};
}

/* Returns the x at which arrows can run down to `node`, past the nodes above it. */
static float gutter_of(const Cluster *self, const NodeBox *node, const Request *taken,
                       uint32_t count)
{
    const Column *column = &self->columns[node->column];
    float left = node->rect.x, right = rect_right(node->rect);
    for (uint32_t i = column->first; i < column->first + column->count; i++) {
        if (self->nodes[i].row >= node->row) continue;
        left = fminf(left, self->nodes[i].rect.x);
        right = fmaxf(right, rect_right(self->nodes[i].rect));
    }
    float gutters[] = {right + CLEARANCE, left - CLEARANCE};
    for (size_t i = 0; i < ARRAY_LENGTH(gutters); i++) {
        if (is_clear(self, node, gutters[i]) && !is_taken(gutters[i], taken, count))
            return gutters[i];
    }
    bool is_right_half = rect_center(node->rect).x >= column->x + column->width / 2;
    float near = column->x + (is_right_half ? column->width : 0),
          far = column->x + (is_right_half ? 0 : column->width);
    return is_taken(near, taken, count) && !is_taken(far, taken, count) ? far : near;
}

Descent cluster_descent(const Cluster *self, const NodeBox *node, int slot, const Request *taken,
                        uint32_t count)
{
    Rect gate = gate_of(self, node, slot);
    float x = rect_center(node->rect).x;
    bool is_reachable_from_above = !is_covered(self, node);
    if (serves(self, node, slot)) {
        x = roundf(range_slot_x(self->sides[cluster_side_of(self, node)].bar, (uint16_t)slot));
        bool is_above =
            is_reachable_from_above && node->is_open && passes_through(node->rect, x, EDGE);
        if (passes_through(gate, x, LANE_DISTANCE + 4) && !is_taken(x, taken, count) &&
            (is_above || is_clear(self, node, x)))
            return (Descent){node, x, .is_at_slot = true, .enters_sideways = !is_above};
    }
    if (is_reachable_from_above) return descent_from_above(self, node, gate, x);
    x = gutter_of(self, node, taken, count);
    return (Descent){node, x, .enters_sideways = true,
                     .is_behind = self->has_bar && !passes_through(gate, x, PAIR_MARGIN)};
}

Descent cluster_leftmost_descent(const Cluster *self, Descent descent, int slot)
{
    const NodeBox *node = descent.node;
    if (!node->is_open || is_covered(self, node)) return descent;
    return descent_from_above(self, node, gate_of(self, node, slot), node->rect.x);
}

Descent cluster_blocked_descent(const Cluster *self, const ClientBox *client, Descent descent)
{
    uint32_t side = cluster_side_of(self, descent.node);
    Rect own = self->sides[client->side].rect;
    if (side != client->side && !cluster_is_vertical(self))
        descent = (Descent){.x = side < client->side ? own.x + 8 : rect_right(own) - 8};
    descent.is_blocked = true;
    return descent;
}

Descent cluster_open_descent(const Cluster *self, const ClientBox *client, const NodeBox *node,
                             Descent descent)
{
    if (!cluster_is_vertical(self) || cluster_side_of(self, node) == client->side) return descent;
    return (Descent){node,
                     rect_right(self->area) + FIGURE_BLEED / 2 - 2,
                     .is_across = true,
                     .is_behind = self->has_bar,
                     .ends_at_bar = !descent.node,
                     .enters_sideways = descent.enters_sideways,
                     .entry = descent.is_bent ? descent.entry : descent.x};
}

static void add_point(Route *route, float x, float y)
{
    route->points[route->count++] = (Point){x, y};
}

/* Appends the part of an arrow that runs down at `x` to its node. `other` is the x of the reverse arrow. */
static void add_descent(const Cluster *self, Route *route, Descent descent, float x, float other,
                        Rect bar)
{
    if (descent.is_across) {
        float shift = x - descent.x;
        bar = cluster_side(self, descent.node)->bar;
        add_point(route, x, bar.y - 14 + shift);
        descent.x = descent.entry;
        x = descent.entry + 2 * shift;
        other = descent.entry - 2 * shift;
        add_point(route, x, bar.y - 14 + shift);
    }
    if (!descent.node || descent.is_blocked || descent.ends_at_bar) {
        add_point(route, x, bar.y - (descent.is_blocked ? 12.0f : 2.0f));
        return;
    }
    Rect rect = descent.node->rect;
    if (descent.is_bent) {
        float shift = x - descent.x, way = descent.entry > descent.x ? 1.0f : -1.0f;
        float y = rect_bottom(bar) + 22 - way * shift * 0.6f;
        add_point(route, x, y);
        x = descent.entry + shift;
        add_point(route, x, y);
    }
    if (!descent.enters_sideways) {
        add_point(route, x, rect.y - 2);
        return;
    }
    bool is_left = descent.x < rect.x;
    float y = rect_center(rect).y + fminf(fmaxf((other - x) * (is_left ? 0.5f : -0.5f), -13), 13);
    add_point(route, x, y);
    add_point(route, is_left ? rect.x - 2 : rect_right(rect) + 2, y);
}

Route cluster_route(const Cluster *self, const ClientBox *client, Descent descent, LaneKind lane)
{
    Route route = {0};
    const Side *side = &self->sides[client->side];
    Rect screen = client->screen;
    float pair = pair_distance(self, descent);
    float middle = rect_center(screen).x, y = cluster_lane_y(self, client, lane);
    float way = descent.x < middle ? -1.0f : 1.0f, request = descent.x,
          reply = descent.x - way * pair;
    bool is_centred = descent.node && !descent.is_at_slot && !descent.is_blocked;
    if (lane == LANE_TRAFFIC) {
        reply = request;
    } else if (is_centred) {
        request += way * pair / 2;
        reply += way * pair / 2;
    }

    float x = lane == LANE_REPLY ? reply : request, base = rect_bottom(screen) + 14;
    bool ends_in_lane = descent.is_blocked && !descent.node;
    float distance = fabsf(descent.x - middle);
    float shortest = client->has_neighbours ? 0 : lane == LANE_TRAFFIC ? 22 : SHORTEST_LANE;
    /* A blocked request that ends above the slot bar first runs down through the rows of message labels. */
    if (ends_in_lane && side->pill_rows > 0 && lane != LANE_TRAFFIC) {
        add_point(&route, middle, base);
        add_point(&route, middle, side->bar.y - 16);
        add_point(&route, x, side->bar.y - 16);
    } else if (!ends_in_lane && distance < screen.w / 2 + shortest) {
        float inside = fminf(distance, screen.w / 2 - (lane == LANE_TRAFFIC ? -22.0f : 12.0f));
        float shift = way * (distance - inside);
        if (fabsf(shift) > 1) add_point(&route, x - shift, base);
        float end = side->pill_rows > 0 ? base + 24 : fmaxf(side->bar.y - 12, base + 8);
        add_point(&route, x, fabsf(shift) > 1 ? end : base);
    } else {
        float start = middle + way * (lane == LANE_REQUEST ? 15.0f
                                      : lane == LANE_REPLY ? -15.0f
                                                           : 0.0f);
        if (client->has_neighbours) add_point(&route, start, base);
        else start = middle + way * (screen.w / 2 + (lane == LANE_REPLY ? 16.0f : 8.0f));
        add_point(&route, start, y);
        add_point(&route, x, y);
    }
    if (!ends_in_lane)
        add_descent(self, &route, descent, x, lane == LANE_REPLY ? request : reply, side->bar);
    for (uint32_t i = 0; lane == LANE_REPLY && i < route.count / 2; i++) {
        Point first = route.points[i];
        route.points[i] = route.points[route.count - 1 - i];
        route.points[route.count - 1 - i] = first;
    }
    return route;
}
