/* traffic.c -- draws bulk traffic, such as a workload; see cluster.h.
 *
 * An arrow joins a client to each node that it has used recently. The dots on it are sampled operations, one from each
 * of a few intervals (*bins*); older ones are further along the arrow. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>

#define BINS                5u
#define SCANNED_MAX         128u /* most requests examined per period when sampling dots */
#define DECODED_MAX         12u  /* most unanswered requests per period to find a node for */
#define DOTS_MAX            96u
#define FLOWS_WITH_ALL_DOTS 4u /* from this many arrows on, fewer requests are drawn as dots */
#define DOT_RADIUS          10.0f
#define WINDOW_LEAST        ((SimSpan)600 * SIM_MS)

typedef struct Dot {
    const ClientBox *client;
    const NodeBox *node;
    const ClientEvent *event;
    uint64_t bin;
} Dot;

typedef struct Traffic {
    Dot dots[DOTS_MAX]; /* the sampled client operations, the latest first */
    uint32_t count;
    SimSpan window;
    uint64_t failing[BITSET_WORDS_HOSTS]; /* clients with errors at a node that gets no arrow */
} Traffic;

/* --- sampling --- */

static const ClientBox *client_of(const Cluster *self, const ClientEvent *event)
{
    const FigureInput *input = self->input;
    for (uint32_t i = 0; i < self->client_count; i++) {
        const ClientBox *client = &self->clients[i];
        if (client->look.host != event->client || self->sides[client->side].request_count > 0)
            continue;
        bool is_bulk =
            event->operation.is_workload || (client->has_dots && event->seq > input->messages);
        bool is_shown = !input->beats ||
                        (event->seq > input->scene.seq && figure_shows_record(input, event->seq));
        return is_bulk && is_shown ? client : NULL;
    }
    return NULL;
}

/* Returns the node for which an unanswered operation was meant: the owner of its key in the client's slot map. */
static HostId intended_node(const Cluster *self, const ClientEvent *event)
{
    TraceRecord record;
    int slot = -1;
    trace_get(self->model->trace, event->seq, &record);
    if (record.type == TRACE_WRITE_ENDED) slot = request_key_slot(record.u.WRITE_ENDED.key);
    if (record.type == TRACE_READ_ENDED) slot = request_key_slot(record.u.READ_ENDED.key);
    if (slot < 0) return HOST_NONE;
    HostId owner =
        clientmap_host(&cluster_process(self, event->client)->client_map, (uint16_t)slot);
    return owner == HOST_NONE ? self->model->holder_host[slot] : owner;
}

static bool is_same_flow(const Dot *a, const Dot *b)
{
    return a->client == b->client && a->node == b->node;
}

/* Whether a node is down and has lost its slots. Requests to it are not drawn: they would point at the new owner. */
static bool was_replaced(const Cluster *self, const NodeBox *node)
{
    return self->has_bar && node->look.role == NODE_WITHOUT_SLOTS && node->look.is_down;
}

static void sample_bin(const Cluster *self, Traffic *traffic, uint64_t bin)
{
    const RunIndex *index = self->input->index;
    SimSpan span = traffic->window / BINS;
    uint32_t end, first = run_index_clients(index, self->model->state.seq, bin * span, &end);
    uint32_t before = traffic->count, decoded = 0;
    for (uint32_t i = first; i < end && i < first + SCANNED_MAX && traffic->count < DOTS_MAX; i++) {
        const ClientEvent *event = &index->clients.items[i];
        if (event->time / span != bin) break;
        Dot dot = {client_of(self, event), NULL, event, bin};
        HostId node = event->operation.to;
        if (!dot.client || event->time + traffic->window < self->model->time) continue;
        if (node == HOST_NONE && decoded++ < DECODED_MAX) node = intended_node(self, event);
        dot.node = cluster_node(self, node);
        if (dot.node && was_replaced(self, dot.node) && event->operation.end > CLIENT_REDIRECT)
            bitset_add(traffic->failing, event->client);
        uint32_t k = before;
        while (k < traffic->count && !is_same_flow(&traffic->dots[k], &dot)) k++;
        if (dot.node && !was_replaced(self, dot.node) && k == traffic->count)
            traffic->dots[traffic->count++] = dot;
    }
}

static void sample(const Cluster *self, Traffic *traffic)
{
    const FigureInput *input = self->input;
    SimSpan half = input->beats ? (input->end.time - input->begin.time) / 2 : 0;
    traffic->window = half == 0 ? SIM_SEC : half > WINDOW_LEAST ? half : WINDOW_LEAST;
    traffic->count = 0;
    uint64_t last = self->model->time / (traffic->window / BINS);
    for (uint64_t i = 0; i <= BINS && i <= last; i++) sample_bin(self, traffic, last - i);
}

/* --- drawing --- */

static bool is_blocked(const Cluster *self, const Dot *dot)
{
    return !state_reachable(&self->model->state, dot->client->look.host, dot->node->look.host);
}

/* Returns the path along which a request's dot travels. It ends at the node's slot range, if the node has one. */
static Route route_of(const Cluster *self, const Dot *dot)
{
    Descent descent = cluster_descent(self, dot->node, -1, NULL, 0);
    bool has_range = cluster_range_middle(self, dot->node, &descent.x);
    if (is_blocked(self, dot)) {
        descent = cluster_blocked_descent(self, dot->client, descent);
    } else {
        if (has_range) descent.node = NULL;
        descent = cluster_open_descent(self, dot->client, dot->node, descent);
    }
    return cluster_route(self, dot->client, descent, LANE_TRAFFIC);
}

/* Returns the point at fraction `part` of an arrow's path, keeping clear of both ends. */
static Point along(const Route *route, float part)
{
    float length = fmaxf(path_length(route->points, route->count) - 2 * DOT_RADIUS - 14, 0);
    return path_point(route->points, route->count, DOT_RADIUS + part * length);
}

static void draw_flow(const Cluster *self, const Dot *dot)
{
    Diagram *diagram = self->diagram;
    Route route = route_of(self, dot);
    ArrowStyle style = {
        .color = diagram->colors.text3, .width = 2.5f, .has_no_head = is_blocked(self, dot)};
    uint64_t id = (uint64_t)dot->client->look.host << 16 | dot->node->look.shard;
    Rect bar = cluster_side(self, dot->node)->bar;
    uint32_t first = 0;
    while (first + 1 < route.count &&
           (route.points[first].y >= bar.y || route.points[first + 1].y <= rect_bottom(bar)))
        first++;
    if (self->has_bar && first + 1 < route.count && !style.has_no_head) {
        /* An arrow to a node without a slot range passes behind the slot bar, so draw it in two parts. */
        Route above = route;
        ArrowStyle line = style;
        line.has_no_head = true;
        above.points[first + 1].y = bar.y;
        diagram_arrow(diagram, 0, above.points, first + 2, line)->id += ~id;
        route.points[first].y = rect_bottom(bar);
    } else {
        first = 0;
    }
    diagram_arrow(diagram, 0, route.points + first, route.count - first, style)->id += id;
    if (style.has_no_head) symbol_error(diagram, route.points[route.count - 1], 12);
}

/* Draws dots for an acknowledged write on the replication links that are up. */
static void draw_copies(const Cluster *self, const Dot *dot, float part)
{
    Diagram *diagram = self->diagram;
    const ClientOperation *operation = &dot->event->operation;
    if (operation->end != CLIENT_OK || !operation->is_workload || operation->is_read ||
        dot->bin % 3 != 0)
        return;
    for (uint32_t i = 0; i < self->node_count; i++) {
        const NodeBox *replica = &self->nodes[i];
        Point from, to;
        if (cluster_primary_of(self, replica->look.host) != dot->node->look.host) continue;
        if (!cluster_link_is_up(self, replica->look.host) ||
            !cluster_link_ends(self, replica, &from, &to))
            continue;
        if (point_distance(from, to) < 50) continue;
        draw_disc(&diagram->list, point_between(from, to, 0.12f + 0.6f * part), 5,
                  diagram->colors.text, STROKE_NONE);
    }
}

static void describe_flow(const Cluster *self, const Dot *dot, const char *result)
{
    description_add(&self->diagram->description,
                    (Statement){TOPIC_RESULT, dot->client->look.name, "sends requests to",
                                "send requests to", dot->node->look.name,
                                .tail = is_blocked(self, dot) ? ", which do not arrive" : result});
}

static bool has_flow(const Traffic *traffic, const Dot *dot)
{
    for (uint32_t i = 0; i < traffic->count; i++)
        if (is_same_flow(&traffic->dots[i], dot)) return true;
    return false;
}

/* Draws a clock symbol on the way to each node that does not reply, since waiting requests have no records yet. */
static void draw_waiting(const Cluster *self, const Traffic *traffic, const ClientBox *client)
{
    HostId host = client->look.host;
    if (self->model->is_belief) return; /* one host's view lacks the tables of the other nodes */
    if (host >= self->model->hosts.count || self->sides[client->side].request_count > 0 ||
        cluster_process(self, host)->observed.waiting == 0)
        return;
    const ClientMap *map = &cluster_process(self, host)->client_map;
    uint64_t drawn[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < map->count; i++) {
        ClientMapPart part = map->items[i];
        Dot dot = {.client = client, .node = cluster_node(self, part.host)};
        if (!dot.node || bitset_has(drawn, part.host) || was_replaced(self, dot.node) ||
            has_flow(traffic, &dot))
            continue;
        bitset_add(drawn, part.host);
        SlotRequest request = {host, part.first, ACCESS_WRITE};
        if (!result_is_wait(service_through(&self->model->state, request, part.host).result))
            continue;
        Route route = route_of(self, &dot);
        draw_flow(self, &dot);
        describe_flow(self, &dot, ", which wait for a reply");
        diagram_object(self->diagram, OBJECT_SHAPE, host, "waiting")->id += part.host;
        symbol_waiting(self->diagram,
                       is_blocked(self, &dot) ? route.points[route.count - 1] : along(&route, 1),
                       14);
    }
}

/* Draws a badge on a client whose slot map still names a failed-over primary, since requests to it get no arrow. */
static void draw_stale_badge(const Cluster *self, const Traffic *traffic, const ClientBox *client)
{
    HostId host = client->look.host;
    if (host >= self->model->hosts.count) return;
    const HostState *machine = cluster_process(self, host);
    bool is_stale = false, fails = bitset_has(traffic->failing, host);
    for (uint32_t i = 0; i < machine->client_map.count; i++) {
        const NodeBox *node = cluster_node(self, machine->client_map.items[i].host);
        is_stale |= node && was_replaced(self, node);
    }
    if (!is_stale || (!fails && machine->observed.waiting == 0)) return;
    Point corner = {rect_right(client->screen), client->screen.y + 6};
    diagram_object(self->diagram, OBJECT_SHAPE, host, "stale");
    description_add_text(&self->diagram->description, TOPIC_RESULT,
                         "%s still sends requests to a replaced node.", client->look.name);
    if (fails) symbol_error(self->diagram, corner, 12);
    else symbol_waiting(self->diagram, corner, 14);
}

void cluster_draw_traffic(const Cluster *self)
{
    Diagram *diagram = self->diagram;
    Traffic traffic = {0};
    Point drawn[DOTS_MAX];
    uint32_t count = 0, flows = 0;
    sample(self, &traffic);
    for (uint32_t i = 0; i < traffic.count; i++) {
        uint32_t k = 0;
        while (!is_same_flow(&traffic.dots[k], &traffic.dots[i])) k++;
        if (k < i) continue;
        draw_flow(self, &traffic.dots[i]);
        describe_flow(self, &traffic.dots[i],
                      traffic.dots[i].event->operation.end > CLIENT_REDIRECT ? ", which fail"
                      : traffic.dots[i].node->look.is_down                   ? NULL
                                                                             : ", which succeed");
        flows++;
    }
    for (uint32_t i = 0; i < self->client_count; i++) {
        draw_waiting(self, &traffic, &self->clients[i]);
        draw_stale_badge(self, &traffic, &self->clients[i]);
    }
    uint32_t stride = 1 + flows / FLOWS_WITH_ALL_DOTS;
    for (uint32_t i = 0; i < traffic.count; i++) {
        const Dot *dot = &traffic.dots[i];
        bool is_success = dot->event->operation.end <= CLIENT_REDIRECT;
        if ((dot->bin + dot->node->look.host) % stride != 0 ||
            (is_success && (dot->node->look.is_down || is_blocked(self, dot))))
            continue;
        Route route = route_of(self, dot);
        float part = (float)(self->model->time - dot->event->time) / (float)traffic.window;
        Point at = along(&route, part);
        uint32_t k = 0;
        while (k < count && point_distance(drawn[k], at) > 2.4f * DOT_RADIUS) k++;
        diagram_object(diagram, OBJECT_SHAPE, dot->client->look.host,
                       is_success ? "success" : "error")
            ->id += dot->event->seq;
        draw_copies(self, dot, part);
        /* Skip the dots of requests that would cover the labels of the slot bar. */
        Rect bar = cluster_side(self, dot->node)->bar;
        if (k < count || rect_contains(rect_inset(bar, 0, -DOT_RADIUS / 2), at)) continue;
        drawn[count++] = at;
        if (is_success) symbol_success(diagram, at, DOT_RADIUS);
        else symbol_error(diagram, at, DOT_RADIUS);
    }
}
