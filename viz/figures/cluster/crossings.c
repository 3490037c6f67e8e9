/* crossings.c -- handles requests that cross into another side of a partition; see cluster.h.
 *
 * Each side lays out its requests independently. A request that leaves its side, as through a one-way cut, must share
 * the room above the slot bars with the clients and requests that it passes. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>

/* Returns the horizontal extent of a partition side's request arrows and their labels. The side must have requests. */
static Rect used_stretch(const Cluster *self, const Side *side)
{
    const ClientBox *client = cluster_sender(self, side->requests);
    float left = rect_center(client->screen).x, right = left;
    for (uint32_t i = 0; i < side->request_count; i++) {
        const Request *request = &side->requests[i];
        left = fminf(left, request->descent.x);
        right = fmaxf(right, request->descent.x);
        if (side->pill_rows > 0) continue;
        left = fminf(left, request->x - request->width / 2);
        right = fmaxf(right, request->x + request->width / 2);
    }
    return (Rect){left, side->rect.y, right - left, side->rect.h};
}

bool cluster_request_passes_client(const Cluster *self)
{
    for (uint32_t i = 0; i < self->side_count; i++) {
        if (self->sides[i].request_count == 0) continue;
        Rect stretch = rect_inset(used_stretch(self, &self->sides[i]), -LANE_DISTANCE / 2, 0);
        for (uint32_t k = 0; k < self->client_count; k++) {
            if (self->clients[k].side != i && rect_meets(stretch, self->clients[k].screen))
                return true;
        }
    }
    return false;
}

static uint64_t last_sent(const Side *side)
{
    return side->requests[side->request_count - 1].exchange.sent;
}

void cluster_resolve_crossings(Cluster *self)
{
    Side *end = self->sides + self->side_count;
    for (Side *a = self->sides; a < end; a++) {
        for (Side *b = a + 1; b < end && a->request_count > 0; b++) {
            if (b->request_count == 0 || !rect_meets(used_stretch(self, a), used_stretch(self, b)))
                continue;
            Side *earlier = last_sent(a) < last_sent(b) ? a : b;
            earlier->request_count = 0;
        }
    }
}
