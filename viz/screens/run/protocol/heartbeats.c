/* heartbeats.c -- draws PINGs and PONGs as discs that fly more slowly than the real ones; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/scene/message.h"
#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>

#define RADIUS 6.5F
#define TIP    16.0F /* from the centre of a disc to the tip of the arrowhead before it */
#define TAIL   0.14F /* the part of its route that a disc trails behind it */
/* Of more recent heartbeats, a sample is drawn; about half of them are in flight. */
#define SAMPLE_MAX   48U
#define SELECTED_MAX 400U
#define EXAMINED_MAX 2000U

void protocol_draw_disc(Diagram *diagram, Point center, Point ahead, MsgKind kind, Color color)
{
    Point tip = point_between(center, ahead, TIP / fmaxf(point_distance(center, ahead), 0.01F));
    Point side = {(tip.y - center.y) * 0.38F, (center.x - tip.x) * 0.38F},
          base = point_between(center, tip, 0.56F);
    Point corners[] = {tip, {base.x + side.x, base.y + side.y}, {base.x - side.x, base.y - side.y}};
    draw_polygon(&diagram->list, corners, ARRAY_LENGTH(corners), color, STROKE_NONE);
    draw_disc(&diagram->list, center, RADIUS - 1, kind == MSG_PONG ? color : diagram->colors.stage,
              stroke_solid(color, 2));
}

/* Returns how much of its route the disc has covered. A PONG starts when the disc of its PING has arrived. */
static float part_of(const ProtocolLayer *layer, const Transit *heartbeat)
{
    SimSpan real = transit_flight(heartbeat, 0).to - heartbeat->sent;
    double span = (double)(real > layer->flight ? real : layer->flight);
    double wait =
        heartbeat->kind == MSG_PONG && real < layer->flight ? (double)(layer->flight - real) : 0;
    return (float)(((double)(layer->model->time - heartbeat->sent) - wait) / span);
}

static bool is_chosen(const ProtocolLayer *layer, const Transit *heartbeat)
{
    HostId chosen = layer->observer != HOST_NONE ? layer->observer : layer->ui->selected;
    return heartbeat->from == chosen || heartbeat->to == chosen;
}

/* A sample keeps the PING and the PONG of two nodes together. `one_in` is a power of two. */
static bool is_drawn(const ProtocolLayer *layer, const Transit *heartbeat, uint32_t one_in)
{
    HostId from = heartbeat->from, to = heartbeat->to;
    bool has_choice = layer->observer != HOST_NONE || layer->ui->selected != HOST_NONE;
    if (!protocol_shows_traffic(layer, from, to) ||
        !state_runs_node(&layer->model->state.hosts.items[from]))
        return false;
    if (is_chosen(layer, heartbeat)) return layer->messages.count < SELECTED_MAX;
    if (has_choice && one_in > 1) return false;
    uint64_t pair = hash_u64(hash_u64(HASH_START, (uint64_t)from * to + from + to),
                             heartbeat->sent / (8 * layer->flight));
    return (pair >> 16 & (one_in - 1)) == 0;
}

static bool carries_suspicion(const LoggedHeartbeat *contents)
{
    for (uint32_t i = 0; contents && i < BUS_LOG_ENTRIES && i < contents->gossip_count; i++) {
        if (contents->gossip[i].flags & FLAG_PFAIL) return true;
    }
    return false;
}

static void draw_heartbeat(ProtocolLayer *layer, const Transit *heartbeat, uint32_t one_in,
                           float alpha)
{
    Diagram *diagram = &layer->diagram;
    float part = part_of(layer, heartbeat);
    if (part < 0 || part > 1 || !is_drawn(layer, heartbeat, one_in) ||
        decisive_find(&layer->index->decisive, heartbeat->seq))
        return;
    Fate fate = protocol_fate(layer, heartbeat);
    if (fate == FATE_UNKNOWN) return;
    bool is_blocked = fate == FATE_BLOCKED;
    bool is_alarming =
        carries_suspicion(message_contents(layer->ui->bus, heartbeat->seq, heartbeat->sent));
    if (layer->is_resharding && !is_blocked && !is_alarming && !is_chosen(layer, heartbeat)) return;
    Route route = route_between(layer, heartbeat->from, heartbeat->to, is_blocked);
    if (is_blocked) part = fminf(part * 1.6F, 1); /* it stays at the wall for a moment */
    Point at = route_point(&route, part);
    Rect bounds = diagram_box(at, at, RADIUS);
    Color color =
        color_alpha(is_alarming ? diagram->colors.danger_text : diagram->colors.text, alpha);
    diagram_object(diagram, OBJECT_SHAPE, heartbeat->from, msg_word((MsgKind)heartbeat->kind));
    route_draw(layer, &route, fmaxf(part - TAIL, 0), part,
               stroke_round(color_alpha(color, alpha * 0.35F), 2));
    if (!protocol_is_free(layer, bounds)) return;
    if (is_blocked && part >= 1)
        symbol_cross(diagram, at, RADIUS, diagram->colors.danger_text, 2.5F);
    else
        protocol_draw_disc(
            diagram, at,
            point_between(route_point(&route, part - 0.02F), route_point(&route, part + 0.02F), 50),
            (MsgKind)heartbeat->kind, color);
    array_push(NULL, &layer->messages, ((DrawnMessage){*heartbeat, bounds, is_blocked}));
}

static void draw_traced(ProtocolLayer *layer, SimTime from, float alpha)
{
    const Model *model = layer->model;
    const RecordNumbers *seqs = &layer->index->decisive.heartbeats;
    uint32_t end = array_until(seqs, model->state.seq),
             first = array_until(seqs, trace_last_at(model->trace, from));
    TraceRecord record;
    if (end > first + EXAMINED_MAX) first = end - EXAMINED_MAX;
    uint32_t one_in = protocol_thinning(end > first ? end - first : 0, SAMPLE_MAX);
    for (uint32_t i = first; i < end; i++) {
        trace_get(model->trace, seqs->items[i], &record);
        Transit heartbeat = transit_of(&record);
        draw_heartbeat(layer, &heartbeat, one_in, alpha);
    }
}

static void draw_logged(ProtocolLayer *layer, SimTime from, float alpha)
{
    const BusLog *log = layer->ui->bus;
    uint64_t end = bus_log_find(log, layer->model->time + 1), first = bus_log_find(log, from);
    if (end > first + EXAMINED_MAX) first = end - EXAMINED_MAX;
    for (uint64_t number = first; number < end; number++) {
        const LoggedHeartbeat *logged = bus_log_at(log, number);
        Transit heartbeat = {logged->seq ? logged->seq : MESSAGE_LOGGED | number,
                             logged->sent,
                             logged->due,
                             0,
                             logged->from,
                             logged->to,
                             NODE_NONE,
                             logged->kind,
                             PURPOSE_ROUTINE,
                             false};
        draw_heartbeat(layer, &heartbeat, protocol_thinning(end - first, SAMPLE_MAX), alpha);
    }
}

void protocol_describe_gaps(const ProtocolLayer *layer, Content *content)
{
    const Model *model = layer->model;
    const BusLog *log = layer->ui->bus;
    HostId host = layer->ui->selected;
    if (layer->mode == PROTOCOL_OFF || trace_header(model->trace)->level == 2 ||
        host >= model->hosts.count || !state_runs_node(&model->state.hosts.items[host]))
        return;
    if (!log)
        content_format(
            content, CONTENT_NOTE,
            "This trace has no heartbeats and no pings of %s. A run with `--level 2` records them.",
            panel_host(model, host));
    else if (log->focus != host || log->focus_since > model->time + layer->flight)
        content_format(
            content, CONTENT_NOTE,
            "Only some heartbeats and pings of %s were kept for this moment. With `--level "
            "2`, all are.",
            panel_host(model, host));
}

void protocol_draw_heartbeats(ProtocolLayer *layer, float alpha)
{
    SimTime now = layer->model->time;
    SimSpan span =
        2 * layer->flight + SIM_SEC / 4; /* a slow link can take longer than a drawn flight */
    SimTime from = now > span ? now - span : 0;
    if (trace_header(layer->model->trace)->level == 2) draw_traced(layer, from, alpha);
    else if (layer->ui->bus) draw_logged(layer, from, alpha);
}
