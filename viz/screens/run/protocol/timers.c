/* timers.c -- draws what each node waits for as a ring that fills, and what it knows as a light; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/world/query/bus_log.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define RING 11.0F
/* The reply to a younger ping may still be on its way. */
#define OVERDUE_SPAN ((SimSpan)250 * SIM_MS)
/* More unanswered pings have lines only if they are those of the selected node. */
#define LINES_MAX 20U

static Color color_of(const Diagram *diagram, DeadlineKind kind)
{
    return kind == DEADLINE_PONG ? diagram->colors.danger_text : diagram->colors.text;
}

void protocol_draw_ring(Diagram *diagram, Point center, float part, DeadlineKind kind)
{
    draw_disc(&diagram->list, center, RING + 2, diagram->colors.stage, STROKE_NONE);
    draw_disc(&diagram->list, center, RING - 2, COLOR_NONE, stroke_solid(diagram->colors.line2, 4));
    draw_arc(&diagram->list, center, RING - 2, 0, 360 * fminf(part, 1),
             stroke_solid(color_of(diagram, kind), 4));
}

/* Finds a place for a disc at the upper right corner of a node, where it covers no text. Returns false if there is
 * none. */
static bool find_corner(const ProtocolLayer *layer, HostId host, float radius, Point *center)
{
    Rect place = layer->places.items[host];
    for (int shift = -2; shift <= 6; shift += 2) {
        *center = (Point){rect_right(place) + (float)shift, place.y - (float)shift};
        if (!rect_meets_any(diagram_box(*center, *center, radius), layer->texts.items,
                            layer->texts.count))
            return true;
    }
    return false;
}

/* Returns when `host` sent its unanswered ping to a node that it does not suspect yet, or SIM_TIME_NEVER. A ping that
 * is still unanswered in the simulator was so at every moment since it was sent. A slide has only the pings that
 * count towards FAIL for the nodes that its caption names. */
static SimTime ping_of(const ProtocolLayer *layer, HostId host, NodeId node)
{
    const Model *model = layer->model;
    SimTime sent = layer->sim ? sim_unanswered_ping(layer->sim, host, node)
                              : model_overdue_ping(model, host, node);
    bool is_unrelated =
        layer->is_slide && host != layer->ui->selected &&
        (!figure_is_voter(model, host) || !hosts_has(&layer->named, figure_host_of(model, node)));
    if (sent >= model->time || is_unrelated) return SIM_TIME_NEVER;
    /* A node that receives other messages from the peer does not suspect it, however old the ping is (§5.1). */
    SimSpan limit = model->state.hosts.items[host].node_timeout_ms * SIM_MS + OVERDUE_SPAN;
    bool is_overdue =
        !layer->sim ||
        (model->time - sent >= OVERDUE_SPAN &&
         !(state_belief(&model->state, host, node)->flags & (FLAG_PFAIL | FLAG_FAIL)));
    return is_overdue && model->time - sent < limit ? sent : SIM_TIME_NEVER;
}

/* Returns the timer of the node's election, or else that of its oldest unanswered ping. */
static DrawnTimer timer_of(const ProtocolLayer *layer, HostId host)
{
    const Model *model = layer->model;
    const HostModel *facts = &model->hosts.items[host];
    DrawnTimer timer = {host, DEADLINE_NONE, NODE_NONE, SIM_TIME_NEVER, 0, {0, 0}};
    if (facts->deadline == DEADLINE_ELECTION || facts->deadline == DEADLINE_VOTES)
        return (DrawnTimer){
            host, facts->deadline, NODE_NONE, facts->deadline_from, facts->deadline_at, {0, 0}};
    for (uint32_t node = 0; node < model->state.nodes.count; node++) {
        SimTime sent = ping_of(layer, host, (NodeId)node);
        if (sent < timer.from)
            timer = (DrawnTimer){host,
                                 DEADLINE_PONG,
                                 (NodeId)node,
                                 sent,
                                 sent + model->state.hosts.items[host].node_timeout_ms * SIM_MS,
                                 {0, 0}};
    }
    return timer;
}

static void draw_pings(ProtocolLayer *layer, HostId host)
{
    const Model *model = layer->model;
    Diagram *diagram = &layer->diagram;
    for (uint32_t node = 0; node < model->state.nodes.count; node++) {
        HostId peer = figure_host_of(model, (NodeId)node);
        if (!protocol_shows_traffic(layer, host, peer) ||
            ping_of(layer, host, (NodeId)node) == SIM_TIME_NEVER)
            continue;
        Route route = route_between(layer, host, peer, !state_reachable(&model->state, host, peer));
        diagram_object(diagram, OBJECT_SHAPE, host, "unanswered ping");
        route_draw(layer, &route, 0, 1,
                   stroke_dashed(color_alpha(diagram->colors.danger_text, 0.65F), 1.5F, 5, 5));
    }
}

static SimSpan waited(const ProtocolLayer *layer, const DrawnTimer *timer)
{
    return layer->model->time > timer->from ? layer->model->time - timer->from : 0;
}

static void draw_timer(ProtocolLayer *layer, const DrawnTimer *timer)
{
    Diagram *diagram = &layer->diagram;
    diagram_object(diagram, OBJECT_SHAPE, timer->host, "timer");
    protocol_draw_ring(diagram, timer->center,
                       (float)waited(layer, timer) / fmaxf((float)(timer->to - timer->from), 1),
                       timer->kind);
    array_push(NULL, &layer->obstacles, diagram_box(timer->center, timer->center, RING + 2));
}

static void draw_seconds(ProtocolLayer *layer, const DrawnTimer *timer)
{
    Diagram *diagram = &layer->diagram;
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .color = color_of(diagram, timer->kind)};
    char text[32];
    snprintf(text, sizeof(text), "%.1f s", (double)waited(layer, timer) / 1e9);
    Rect label = {timer->center.x + RING + 4, timer->center.y - 14,
                  diagram_text_width(diagram, style, text), 16};
    if (!protocol_has_room(layer, label)) return;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text);
    /* The label can lie on a slot range of any colour. */
    draw_rect(&diagram->list, rect_inset(label, -2, -1), 4, diagram->background, STROKE_NONE);
    diagram_text(diagram, (Point){label.x, rect_center(label).y}, style, text);
    array_push(NULL, &layer->obstacles, rect_inset(label, -3, -3));
    array_push(NULL, &layer->texts, label);
}

void protocol_draw_timers(ProtocolLayer *layer)
{
    const Model *model = layer->model;
    uint32_t pings = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (layer->places.items[host].h < (host == layer->ui->selected ? 1 : NAMED_SIZE) ||
            !state_runs_node(&model->state.hosts.items[host]) ||
            (layer->observer != HOST_NONE && layer->observer != host))
            continue;
        DrawnTimer timer = timer_of(layer, (HostId)host);
        if (timer.kind == DEADLINE_NONE ||
            !find_corner(layer, (HostId)host, RING + 1, &timer.center))
            continue;
        array_push(NULL, &layer->timers, timer);
        draw_timer(layer, &timer);
        for (uint32_t node = 0; node < model->state.nodes.count; node++)
            pings += ping_of(layer, (HostId)host, (NodeId)node) != SIM_TIME_NEVER;
    }
    for (uint32_t i = 0; i < layer->timers.count; i++) draw_seconds(layer, &layer->timers.items[i]);
    for (uint32_t i = 0; i < layer->timers.count; i++) {
        HostId host = layer->timers.items[i].host;
        if (pings <= LINES_MAX || host == layer->ui->selected) draw_pings(layer, host);
    }
}

/* --- lights --- */

void protocol_draw_light(Diagram *diagram, SpreadKind kind, Point center, float radius)
{
    const Theme *colors = &diagram->colors;
    bool is_large = radius >= RING;
    Color fill = kind <= SPREAD_FAIL ? colors->danger_text : colors->text;
    /* Among thousands of nodes a light has few pixels, and a square is painted much faster than a disc. */
    if (radius < 3)
        draw_rect(&diagram->list, diagram_box(center, center, radius), 0, fill, STROKE_NONE);
    else
        draw_disc(&diagram->list, center, radius, fill,
                  stroke_solid(colors->stage, is_large ? 2 : 1));
    if (is_large && kind > SPREAD_FAIL) symbol_tick(diagram, center, 5, colors->ink, 2.5F);
    else if (is_large)
        diagram_text(diagram, center,
                     (TextStyle){TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = ALIGN_CENTER,
                                 .color = colors->ink, .on = fill},
                     kind == SPREAD_FAIL ? "!" : "?");
}

void protocol_draw_lights(ProtocolLayer *layer)
{
    if (layer->ui->is_simplified) return;
    uint64_t timed[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < layer->timers.count; i++)
        bitset_add(timed, layer->timers.items[i].host);
    if (layer->progress.is_settled) return;
    diagram_object(&layer->diagram, OBJECT_SHAPE, HOST_NONE, "lights");
    for (uint32_t host = 0; host < layer->places.count; host++) {
        Rect place = layer->places.items[host];
        Point center = rect_center(place);
        float radius = place.h >= 50 ? RING : place.h >= NAMED_SIZE ? 4 : fmaxf(place.h / 2.8F, 2);
        if (place.w <= 0 || !bitset_has(layer->progress.knows, host) || bitset_has(timed, host))
            continue;
        bool is_named =
            place.h >= NAMED_SIZE || rect_meets_any(place, layer->texts.items, layer->texts.count);
        if (is_named && place.h < NAMED_SIZE) radius = 3;
        /* A large light would cover the badge of a close neighbour. */
        Rect beside = {rect_right(place) + 1, place.y, 2 * RING, RING};
        if (radius == RING && rect_meets_any(beside, layer->places.items, layer->places.count))
            radius = 4;
        if (is_named && !find_corner(layer, (HostId)host, radius, &center)) continue;
        protocol_draw_light(&layer->diagram, layer->progress.spread, center, radius);
        if (radius < RING) continue;
        array_push(NULL, &layer->obstacles, diagram_box(center, center, radius));
        array_push(NULL, &layer->texts, diagram_box(center, center, radius / 2));
    }
}
