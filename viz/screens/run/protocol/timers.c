/* timers.c -- draws what each node waits for as a ring that fills; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/world/query/bus_log.h"
#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>

/* The reply to a younger ping may still be on its way. */
#define OVERDUE_SPAN ((SimSpan)250 * SIM_MS)
/* More unanswered pings have lines only if they are those of the selected node. */
#define LINES_MAX 6U
/* Of more rings, only the labelled one remains while the meter counts the results of the pings. */
#define RINGS_MAX 8U

static float radius_of(const ProtocolLayer *layer, HostId host)
{
    return layer->places.items[host].h < 1.5F * NAMED_SIZE ? 7 : 11;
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
                   stroke_dashed(color_alpha(diagram->colors.text, 0.4F), 1.5F, 5, 5));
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
    float radius = radius_of(layer, timer->host);
    float part = (float)waited(layer, timer) / fmaxf((float)(timer->to - timer->from), 1);
    draw_disc(&diagram->list, timer->center, radius + 2, diagram->colors.stage, STROKE_NONE);
    draw_disc(&diagram->list, timer->center, radius - 2, COLOR_NONE,
              stroke_solid(diagram->colors.line2, radius / 3));
    draw_arc(&diagram->list, timer->center, radius - 2, 0, 360 * fminf(part, 1),
             stroke_solid(diagram->colors.text, radius / 3));
    array_push(NULL, &layer->obstacles, diagram_box(timer->center, timer->center, radius + 2));
}

static const char *peer_of(const ProtocolLayer *layer, const DrawnTimer *timer)
{
    return panel_host(layer->model, figure_host_of(layer->model, timer->peer));
}

/* One label explains the rings of pings: that of the selected node, or else of the oldest ping with room for it. */
static const DrawnTimer *draw_label(ProtocolLayer *layer, const Diagram *still)
{
    Diagram *diagram = &layer->diagram;
    TextStyle style = {PROTOCOL_TEXT_SIZE, .color = diagram->colors.text2,
                       .on = diagram_tinted(diagram)};
    const DrawnTimer *best = NULL;
    Rect place = {0};
    for (uint32_t i = 0; i < layer->timers.count && !(best && best->host == layer->ui->selected);
         i++) {
        const DrawnTimer *timer = &layer->timers.items[i];
        if (timer->kind != DEADLINE_PONG) continue;
        Rect room = {timer->center.x + radius_of(layer, timer->host) + 6, timer->center.y - 8,
                     diagram_text_width(diagram, style, "no PONG from ") +
                         diagram_text_width(diagram, style, peer_of(layer, timer)),
                     20};
        if ((best && best->from <= timer->from && timer->host != layer->ui->selected) ||
            !protocol_is_free(layer, room) || diagram_covers(still, PROTOCOL_AVOIDED, room))
            continue;
        best = timer;
        place = room;
    }
    if (!best) return NULL;
    diagram_label(diagram, (Point){place.x, rect_center(place).y}, style, "no PONG from %s",
                  peer_of(layer, best));
    array_push(NULL, &layer->obstacles, rect_inset(place, -3, -3));
    return best;
}

void protocol_draw_timers(ProtocolLayer *layer, const Diagram *still)
{
    const Model *model = layer->model;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (layer->places.items[host].h < (host == layer->ui->selected ? 1 : NAMED_SIZE) ||
            !state_runs_node(&model->state.hosts.items[host]) ||
            (layer->observer != HOST_NONE && layer->observer != host))
            continue;
        DrawnTimer timer = timer_of(layer, (HostId)host);
        if (timer.kind == DEADLINE_NONE ||
            !find_corner(layer, (HostId)host, radius_of(layer, (HostId)host) + 1, &timer.center))
            continue;
        array_push(NULL, &layer->timers, timer);
    }
    /* After the detection the pings no longer matter, and the labels of a wave need the room. */
    const DrawnTimer *labelled = layer->meter.kind <= METER_REPORTS && !protocol_is_in_wave(layer)
                                     ? draw_label(layer, still)
                                     : NULL;
    bool are_counted = layer->timers.count > RINGS_MAX &&
                       diagram_find(&layer->diagram, OBJECT_LABEL, HOST_NONE, "meter");
    for (uint32_t i = 0; i < layer->timers.count; i++) {
        const DrawnTimer *timer = &layer->timers.items[i];
        /* A ring that does not move cannot be understood without a label. */
        bool is_omitted =
            layer->mode == PROTOCOL_STILL || (are_counted && timer->kind == DEADLINE_PONG);
        if (!is_omitted || (labelled && timer == labelled) || timer->host == layer->ui->selected)
            draw_timer(layer, timer);
    }
}

void protocol_draw_pings(ProtocolLayer *layer)
{
    uint32_t pings = 0;
    for (uint32_t i = 0; i < layer->timers.count; i++) {
        for (uint32_t node = 0; node < layer->model->state.nodes.count; node++)
            pings += ping_of(layer, layer->timers.items[i].host, (NodeId)node) != SIM_TIME_NEVER;
    }
    for (uint32_t i = 0; i < layer->timers.count; i++) {
        HostId host = layer->timers.items[i].host;
        if (pings <= LINES_MAX || host == layer->ui->selected) draw_pings(layer, host);
    }
}
