/* layer.c -- finds the hosts, texts and walls of the figure, and the routes between them; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "viz/scene/message.h"
#include "viz/scene/real.h"
#include "viz/ui/rect.h"

#include <math.h>

#define SAMPLES      32U /* the straight pieces in which a route is drawn */
#define LINKED_HOSTS 9U
#define CLEARANCE    3.0F

/* --- the figure --- */

static void find_places(ProtocolLayer *layer, const Diagram *still, const DrawList *shown)
{
    array_clear(&layer->places);
    array_clear(&layer->programs);
    array_clear(&layer->texts);
    array_clear(&layer->walls);
    for (uint32_t i = 0; i < layer->model->hosts.count; i++)
        array_push(NULL, &layer->places, (Rect){0});
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_PARTITION) array_push(NULL, &layer->walls, object->bounds);
        if (object->kind == OBJECT_CLIENT && real_is_program(object->host)) {
            while (REAL_FIRST + layer->programs.count <= object->host)
                array_push(NULL, &layer->programs, (Rect){0});
            layer->programs.items[object->host - REAL_FIRST] = object->bounds;
        }
        if (!diagram_is_host(object) || object->host >= layer->places.count) continue;
        layer->places.items[object->host] = object->bounds;
        if (object->bounds.h >= NAMED_SIZE) array_push(NULL, &layer->obstacles, object->bounds);
    }
    for (uint32_t i = 0; i < shown->items.count; i++) {
        const DrawItem *item = &shown->items.items[i];
        if (item->kind != DRAW_TEXT) continue;
        Rect text = diagram_item_bounds(shown, item, still->metrics);
        array_push(NULL, &layer->texts, rect_inset(text, -1, -CLEARANCE));
        array_push(NULL, &layer->obstacles, rect_inset(text, -CLEARANCE, -CLEARANCE - 2));
    }
}

Rect protocol_place(const ProtocolLayer *layer, HostId host)
{
    if (host < layer->places.count) return layer->places.items[host];
    bool is_program = real_is_program(host) && host < REAL_FIRST + layer->programs.count;
    return is_program ? layer->programs.items[host - REAL_FIRST] : (Rect){0};
}

bool protocol_has_host(const ProtocolLayer *layer, HostId host)
{
    return protocol_place(layer, host).w > 0;
}

static bool is_node(const ProtocolLayer *layer, HostId host)
{
    return host < layer->places.count && state_in_cluster(&layer->model->state.hosts.items[host]);
}

bool protocol_shows_traffic(const ProtocolLayer *layer, HostId a, HostId b)
{
    bool has_a = protocol_has_host(layer, a), has_b = protocol_has_host(layer, b);
    bool may_leave = layer->is_zoomed && is_node(layer, a) && is_node(layer, b);
    return (may_leave ? has_a || has_b : has_a && has_b) &&
           (layer->observer == HOST_NONE || layer->observer == a || layer->observer == b);
}

uint32_t protocol_thinning(uint64_t count, uint32_t most)
{
    uint32_t one_in = 1;
    while (count > (uint64_t)most * one_in) one_in *= 2;
    return one_in;
}

bool protocol_is_free(const ProtocolLayer *layer, Rect rect)
{
    return rect_contains(layer->frame, (Point){rect.x, rect.y}) &&
           rect_contains(layer->frame, (Point){rect_right(rect), rect_bottom(rect)}) &&
           !rect_meets_any(rect, layer->obstacles.items, layer->obstacles.count);
}

/* --- routes --- */

Fate protocol_fate(const ProtocolLayer *layer, const Transit *message)
{
    SimSpan delay;
    if (message_fault(layer->model->trace, message->seq, &delay) && delay == 0) return FATE_BLOCKED;
    if (message->due > 0 || (message->retried > 0 && layer->model->time >= message->retried))
        return FATE_DELIVERED;
    return state_reachable(&layer->model->state, message->from, message->to) ? FATE_UNKNOWN
                                                                             : FATE_BLOCKED;
}

static Point curve_point(const Route *route, float t)
{
    float a = (1 - t) * (1 - t), b = 2 * t * (1 - t), c = t * t;
    return (Point){a * route->from.x + b * route->bend.x + c * route->to.x,
                   a * route->from.y + b * route->bend.y + c * route->to.y};
}

Point route_point(const Route *route, float part)
{
    return curve_point(route,
                       route->first + (route->last - route->first) * fminf(fmaxf(part, 0), 1));
}

static bool is_across_wall(const ProtocolLayer *layer, float from_y, float to_y)
{
    for (uint32_t i = 0; i < layer->walls.count; i++) {
        Rect wall = layer->walls.items[i];
        if (wall.w > wall.h && fmaxf(from_y, to_y) > wall.y - 10 &&
            fminf(from_y, to_y) < rect_bottom(wall) + 10)
            return true;
    }
    return false;
}

/* Between nodes of one row, a route bends towards the middle of the figure but away from a wall, to pass the nodes
 * between them. Between nodes of one column, it bends to the left of their replication link. */
static Point bend_of(const ProtocolLayer *layer, Rect a, Rect b)
{
    Point from = rect_center(a), to = rect_center(b),
          bend = {(from.x + to.x) / 2, (from.y + to.y) / 2};
    float size = fmaxf(a.h, b.h), across = fabsf(to.x - from.x),
          depth = fminf(across * 0.2F + 8, 130);
    if (bend.y >= layer->frame.y + layer->frame.h * 0.62F) depth = -depth;
    if (is_across_wall(layer, bend.y, bend.y + depth / 2)) depth = -depth / 2;
    if (fabsf(to.y - from.y) < size / 2) bend.y += depth;
    else if (across < size / 2) bend.x -= size * 1.4F;
    return bend;
}

/* Returns the place of `host`. For a node that a zoomed figure leaves out, that is a point on a side edge. */
static Rect end_of(const ProtocolLayer *layer, HostId host, HostId other)
{
    Rect frame = layer->frame;
    if (protocol_has_host(layer, host)) return layer->places.items[host];
    bool is_left = model_shard_of(layer->model, host) < model_shard_of(layer->model, other);
    return (Rect){is_left ? frame.x : rect_right(frame),
                  frame.y + frame.h * (0.55F + 0.025F * (float)(host % 16)), 1, 1};
}

Route route_between(const ProtocolLayer *layer, HostId from, HostId to, bool is_blocked)
{
    Rect a = end_of(layer, from, to), b = end_of(layer, to, from);
    Route route = {rect_center(a), bend_of(layer, a, b), rect_center(b), 0, 1};
    float step = 0.25F / SAMPLES;
    while (route.first < 0.45F &&
           rect_contains(rect_inset(a, -6, -6), curve_point(&route, route.first)))
        route.first += step;
    while (route.last > 0.55F &&
           rect_contains(rect_inset(b, -6, -6), curve_point(&route, route.last)))
        route.last -= step;
    if (!is_blocked) return route;
    float end = route.last;
    route.last = 0.5F;
    for (uint32_t i = 4 * SAMPLES; i > 0; i--) {
        float t = route.first + (end - route.first) * (float)i / (4 * SAMPLES);
        Point at = curve_point(&route, t);
        for (uint32_t k = 0; k < layer->walls.count; k++) {
            Rect wall = rect_inset(layer->walls.items[k], -6, -6);
            /* A wall between two rows of the figure separates them in its whole width, also where it has a text. */
            if (wall.w > 3 * wall.h ? at.y >= wall.y && at.y <= rect_bottom(wall)
                                    : rect_contains(wall, at))
                route.last = t;
        }
    }
    return route;
}

void route_draw(ProtocolLayer *layer, const Route *route, float from, float to, Stroke stroke)
{
    Point points[SAMPLES + 1];
    uint32_t count = 0;
    for (uint32_t i = 0; i <= SAMPLES; i++) {
        Point at = route_point(route, from + (to - from) * (float)i / SAMPLES);
        bool is_free =
            protocol_is_free(layer, diagram_box(count > 0 ? points[count - 1] : at, at, 0.5F));
        if (is_free) points[count++] = at;
        if (is_free && i < SAMPLES) continue;
        if (count > 1) draw_polyline(&layer->diagram.list, points, count, stroke);
        count = 0;
    }
}

float route_visible_share(const ProtocolLayer *layer, const Route *route)
{
    uint32_t visible = 0;
    for (uint32_t i = 0; i < SAMPLES; i++) {
        Point at = route_point(route, ((float)i + 0.5F) / SAMPLES);
        visible += protocol_is_free(layer, diagram_box(at, at, 0.5F));
    }
    return (float)visible / SAMPLES;
}

/* --- the layer --- */

/* Among few nodes, faint lines show the links of the cluster bus along which the heartbeats fly. */
static void draw_links(ProtocolLayer *layer)
{
    const TraceState *state = &layer->model->state;
    diagram_object(&layer->diagram, OBJECT_SHAPE, HOST_NONE, "links");
    for (uint32_t a = 0; a < state->hosts.count && state->hosts.count <= LINKED_HOSTS; a++) {
        for (uint32_t b = 0; b < a && state_runs_node(&state->hosts.items[a]); b++) {
            if (!protocol_has_host(layer, (HostId)a) || !protocol_has_host(layer, (HostId)b) ||
                !state_runs_node(&state->hosts.items[b]) ||
                !state_belief(state, (HostId)a, state->hosts.items[b].node)->up ||
                !state_reachable_both_ways(state, (HostId)a, (HostId)b) ||
                layer->observer != HOST_NONE)
                continue;
            Route route = route_between(layer, (HostId)a, (HostId)b, false);
            route_draw(layer, &route, 0, 1,
                       stroke_solid(color_alpha(layer->diagram.colors.text, 0.07F), 1.2F));
        }
    }
}

bool protocol_is_in_wave(const ProtocolLayer *layer)
{
    return layer->mode == PROTOCOL_EXACT &&
           decisive_is_in_wave(&layer->index->decisive, layer->model->time);
}

void protocol_draw_over(ProtocolLayer *layer, const Diagram *still, const DrawList *shown,
                        const Travel *travel)
{
    diagram_begin(&layer->diagram, still->metrics, &still->palette);
    layer->diagram.is_dense = true;
    layer->diagram.background = layer->diagram.colors.hull1;
    layer->is_zoomed = still->zoom_title[0] != '\0';
    find_places(layer, still, shown);
    protocol_draw_meter(layer, still, travel);
    if (travel->swept.count > 0) return;
    protocol_draw_timers(layer, still);
    protocol_draw_numbers(layer, still);
    if (layer->mode != PROTOCOL_STILL) {
        bool is_slow = protocol_is_in_wave(layer);
        protocol_draw_key(layer, still);
        if (!layer->is_resharding) draw_links(layer);
        protocol_draw_pings(layer);
        if (!is_slow) protocol_draw_requests(layer, still);
        protocol_draw_heartbeats(layer, is_slow ? 0.3F : 1);
    }
    /* A still figure that has messages of its own, such as refused votes, needs no further arrows. */
    if (layer->mode != PROTOCOL_STILL || !diagram_find(still, OBJECT_PILL, HOST_NONE, NULL))
        protocol_draw_decisive(layer);
}

void protocol_deinit(ProtocolLayer *layer)
{
    diagram_deinit(&layer->diagram);
    array_deinit(NULL, &layer->messages);
    array_deinit(NULL, &layer->requests);
    array_deinit(NULL, &layer->timers);
    array_deinit(NULL, &layer->places);
    array_deinit(NULL, &layer->programs);
    array_deinit(NULL, &layer->obstacles);
    array_deinit(NULL, &layer->texts);
    array_deinit(NULL, &layer->walls);
}
