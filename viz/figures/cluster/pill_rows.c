/* pill_rows.c -- places message labels ("pills") when the horizontal arrows are too short for them; see cluster.h.
 *
 * The arrows then run down through rows between the clients and the slot bar. Each label has a row to itself, in the
 * order of the messages, and stands on its own arrow. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>

#define PITCH        (PILL_HEIGHT + 6)
#define BELOW_CLIENT 102.0f /* from the top of a client to the first row of message labels */
#define BELOW_LANES  114.0f /* from a client's top to the first label row, if arrows run below it */
#define NO_REPLY_WIDTH 100.0f
#define ABOVE_BAR      6.0f
#define ARROW_OVERLAP  20.0f /* how far a message label extends past its arrow, at least */

float cluster_pill_rows_height(const Cluster *self, uint32_t side)
{
    float height = BELOW_CLIENT;
    for (uint32_t i = 0; i < self->client_count; i++) {
        if (self->clients[i].side == side && self->clients[i].has_neighbours) height = BELOW_LANES;
    }
    uint32_t rows = self->sides[side].pill_rows;
    return rows > 0 ? height + (float)rows * PITCH + ABOVE_BAR : 0;
}

/* Returns the x at which an arrow's path crosses the height `y`. */
static float x_at(const Route *route, float y)
{
    for (uint32_t i = 1; i < route->count; i++) {
        Point a = route->points[i - 1], b = route->points[i];
        if ((a.y <= y) != (b.y <= y)) return a.x + (b.x - a.x) * (y - a.y) / (b.y - a.y);
    }
    return route->points[route->count - 1].x;
}

/* Returns the centre of a message's label. Labels of a request and its reply shift away from each other's arrow. */
Point cluster_pill_in_row(const Cluster *self, const ClientBox *client, const Request *request,
                          LaneKind lane)
{
    const Side *side = &self->sides[client->side];
    uint32_t row = 2 * (uint32_t)(request - side->requests) + (lane == LANE_REPLY);
    float y = side->bar.y - ABOVE_BAR - PITCH * ((float)(side->pill_rows - row) - 0.5f);
    Route own = cluster_route(self, client, request->descent, lane);
    Route other = cluster_route(self, client, request->descent,
                                lane == LANE_REPLY ? LANE_REQUEST : LANE_REPLY);
    PillLook look = cluster_pill_look(request, lane);
    look.width = request->width;
    bool has_pill = lane == LANE_REQUEST || request->exchange.has_reply;
    float half = (has_pill ? diagram_pill_width(self->diagram, look) : NO_REPLY_WIDTH) / 2;
    float x = x_at(&own, y);
    float outward = x + (x < x_at(&other, y) ? -1.0f : 1.0f) * (half - ARROW_OVERLAP);
    Rect room = rect_inset(side->rect, PILL_MARGIN + half, 0);
    bool is_inside = outward >= room.x && outward <= rect_right(room);
    return (Point){is_inside ? outward : fminf(fmaxf(x, room.x), rect_right(room)), y};
}
