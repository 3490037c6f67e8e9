/* requests.c -- draws the results of the clients' requests, and migrated keys, as marks that travel; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "viz/figures/cluster/figure.h"
#include "viz/scene/real.h"
#include "viz/ui/rect.h"

#define RADIUS    7.0F
#define DRAWN_MAX 14U
#define REAL_MAX  4U /* the most marks in a second from one real client to one node */
#define SLOWNESS  3U /* a request is drawn to take this many times as long as a heartbeat */

static float part_of(const ProtocolLayer *layer, SimTime time)
{
    return (float)((double)(layer->model->time - time) / (double)(SLOWNESS * layer->flight));
}

/* A request runs along the lower edge of its client, and then straight to the node. Returns false while it is
 * hidden. */
static bool find_point(const ProtocolLayer *layer, HostId client, HostId node, float part,
                       Point *at)
{
    if (!protocol_shows_traffic(layer, client, node)) return false;
    Rect from = protocol_place(layer, client), to = protocol_place(layer, node);
    bool is_below = to.y > from.y;
    float y = is_below ? rect_bottom(from) + RADIUS : from.y - RADIUS;
    Point path[] = {{rect_center(from).x, y},
                    {rect_center(to).x, y},
                    {rect_center(to).x, is_below ? to.y - RADIUS : rect_bottom(to) + RADIUS}};
    *at = path_point(path, ARRAY_LENGTH(path), part * path_length(path, ARRAY_LENGTH(path)));
    return protocol_is_free(layer, diagram_box(*at, *at, RADIUS - 2));
}

/* A request that no node has answered travels towards the owner of its slot. */
static HostId target_of(const ProtocolLayer *layer, const ClientEvent *event)
{
    uint32_t count = array_until(&layer->index->touches, event->seq);
    const SlotTouch *touch = count > 0 ? &layer->index->touches.items[count - 1] : NULL;
    if (event->operation.to != HOST_NONE) return event->operation.to;
    return touch && touch->seq == event->seq ? layer->model->holder_host[touch->slot] : HOST_NONE;
}

/* Marks trail behind the run, so one could show a request as served by a node that no longer serves such requests. */
static bool is_outdated(const Model *model, const DrawnRequest *request, bool is_read)
{
    return request->end == CLIENT_OK && request->node < model->hosts.count &&
           model->hosts.items[request->node].slot_count > 0 &&
           observed_result(&model->state.hosts.items[request->node],
                           is_read ? ACCESS_READ : ACCESS_WRITE) != RESULT_SERVED;
}

static void draw_mark(Diagram *diagram, const DrawnRequest *request, Point at)
{
    diagram_object(diagram, OBJECT_SHAPE, request->client,
                   request->end == CLIENT_REDIRECT ? "redirect" : "request");
    if (request->end == CLIENT_REDIRECT)
        symbol_diamond(diagram, at, RADIUS, diagram->colors.stage,
                       stroke_solid(diagram->colors.text, 2));
    else (request->end == CLIENT_OK ? symbol_success : symbol_error)(diagram, at, RADIUS);
}

/* The arrows of a client say what it gets, so single requests are drawn only for the selected host. */
static void draw_results(ProtocolLayer *layer, SimTime from)
{
    uint32_t end, first = run_index_clients(layer->index, layer->model->state.seq, from, &end);
    uint32_t one_in = protocol_thinning(end - first, DRAWN_MAX);
    for (uint32_t i = (first + one_in - 1) / one_in * one_in; i < end; i += one_in) {
        const ClientEvent *event = &layer->index->clients.items[i];
        DrawnRequest drawn = {event->seq, event->client, target_of(layer, event),
                              event->operation.end};
        Point at;
        bool may_be_read = event->operation.is_read || !event->operation.is_workload;
        if ((drawn.client != layer->ui->selected && drawn.node != layer->ui->selected) ||
            drawn.end == CLIENT_REDIRECT || is_outdated(layer->model, &drawn, may_be_read) ||
            !find_point(layer, drawn.client, drawn.node, part_of(layer, event->time), &at))
            continue;
        draw_mark(&layer->diagram, &drawn, at);
        array_push(NULL, &layer->requests, drawn);
    }
}

/* A record of a real client has the counts of its replies in one second, and holds until the next one. Each second gets
 * a few marks, in the proportions of those counts. */
static void draw_real_counts(ProtocolLayer *layer, const RealPair *pair, const RealTold *counts,
                             Stretch span)
{
    Diagram *diagram = &layer->diagram;
    uint32_t marks = counts->answers < REAL_MAX ? counts->answers : REAL_MAX;
    if (marks == 0) return;
    SimSpan gap = SIM_SEC / marks;
    for (uint64_t i = clock_since(span.from, counts->time) / gap;
         counts->time + gap * i + gap / 2 < span.to; i++) {
        uint64_t reply = i % marks * counts->answers / marks;
        DrawnRequest drawn = {counts->seq, (HostId)(REAL_FIRST + pair->program), pair->to,
                              reply < counts->errors                       ? CLIENT_ERROR
                              : reply < counts->errors + counts->redirects ? CLIENT_REDIRECT
                                                                           : CLIENT_OK};
        float part = part_of(layer, counts->time + gap * i + gap / 2);
        Point at;
        if (part > 1 || is_outdated(layer->model, &drawn, true) ||
            !find_point(layer, drawn.client, drawn.node, part, &at))
            continue;
        draw_mark(diagram, &drawn, at);
        array_push(NULL, &layer->requests, drawn);
    }
}

static void draw_real_clients(ProtocolLayer *layer, SimTime from)
{
    const RealIndex *real = &layer->index->real;
    for (const RealPair *pair = real->pairs.items; pair < real->pairs.items + real->pairs.count;
         pair++) {
        SimTime to = layer->model->time;
        for (uint32_t i = array_until(&pair->told, layer->model->state.seq);
             i-- > 0 && to > from && layer->requests.count < 4 * DRAWN_MAX;) {
            draw_real_counts(layer, pair, &pair->told.items[i], (Stretch){from, to});
            to = pair->told.items[i].time;
        }
    }
}

/* Keys trail behind the run, so they are drawn only on the arrow of a move that is still in progress. */
static void draw_keys(ProtocolLayer *layer, const Diagram *still, SimTime from)
{
    Diagram *diagram = &layer->diagram;
    const KeysMoved *moves = layer->index->moves.items;
    uint32_t end = array_until(&layer->index->moves, layer->model->state.seq), first, with_keys = 0;
    array_search(first, 0, end, moves[first].time < from);
    for (uint32_t i = first; i < end; i++) with_keys += moves[i].keys > 0;
    uint32_t one_in = protocol_thinning(with_keys, DRAWN_MAX / 2);
    for (uint32_t i = (first + one_in - 1) / one_in * one_in; i < end; i += one_in) {
        if (moves[i].keys == 0 || !protocol_shows_traffic(layer, moves[i].from, moves[i].to))
            continue;
        const DiagramObject *arrow = cluster_key_arrow(still, moves[i].from, moves[i].to);
        if (!arrow) continue;
        const Point *path = still->paths.items + arrow->path_first;
        Point at = path_point(path, arrow->path_count,
                              path_length(path, arrow->path_count) * part_of(layer, moves[i].time));
        Rect key = {at.x - 9, at.y - 6, 18, 12};
        if (!protocol_is_free(layer, key)) continue;
        diagram_object(diagram, OBJECT_SHAPE, moves[i].from, "migrated keys");
        symbol_key(diagram, key, 4, diagram->colors.text, stroke_solid(diagram->colors.stage, 1));
    }
}

void protocol_draw_requests(ProtocolLayer *layer, const Diagram *still)
{
    SimTime now = layer->model->time;
    SimSpan span = SLOWNESS * layer->flight;
    draw_results(layer, now > span ? now - span : 0);
    draw_real_clients(layer, now > span ? now - span : 0);
    draw_keys(layer, still, now > span ? now - span : 0);
}
