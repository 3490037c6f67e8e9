/* decisive.c -- draws decisive messages with their labels, in flight or as numbered arrows; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define LABELS_MAX      8U  /* further messages in flight are discs */
#define DRAWN_MAX       40U /* of a larger broadcast, a sample is drawn */
#define EXAMINED_MAX    20000U
#define ARROWS_MAX      8U
#define LISTED_MAX      24U
#define LABEL_HEIGHT    28.0F
#define HEAD            16.0F /* the length of the arrow that forms the head of a route */
#define CROWD_HOSTS     14U
#define VISIBLE_LEAST   0.97F  /* the share of a still arrow that must be visible */
#define LABELLED_LENGTH 130.0F /* in a crowd, a label would hide most of a shorter arrow */
#define FLIGHT_MAX      ((SimSpan)12 * SIM_SEC)
/* An episode begins with the effect of a message, so the messages from this time before it belong to it too. */
#define LEAD ((SimSpan)100 * SIM_MS)

static FigureText label_of(const Model *model, const Transit *message)
{
    static const char *const words[] = {
        [PURPOSE_REPORT] = "suspects",      [PURPOSE_FAIL] = "FAIL",
        [PURPOSE_REQUEST] = "vote request", [PURPOSE_VOTE] = "vote",
        [PURPOSE_OWNER] = "new owner",      [PURPOSE_UPDATE] = "UPDATE",
        [PURPOSE_ALIVE] = "reachable",      [PURPOSE_MEET] = "MEET",
        [PURPOSE_HANDOVER] = "MFSTART"};
    HostId subject = figure_host_of(model, message->subject);
    FigureText label;
    snprintf(label.chars, sizeof(label.chars), "%s%s%s", words[message->purpose],
             subject == HOST_NONE ? "" : " ",
             subject == HOST_NONE ? "" : panel_host(model, subject));
    return label;
}

static Color color_of(const Diagram *diagram, const Transit *message)
{
    bool is_alarming = message->purpose == PURPOSE_REPORT || message->purpose == PURPOSE_FAIL;
    return is_alarming ? diagram->colors.danger_text : diagram->colors.text;
}

/* A message that is drawn. */
typedef struct Shown {
    const Transit *message;
    Route route;
    bool is_blocked;
} Shown;

/* Fills in *shown. Returns false if the message is not drawn. */
static bool find_route(const ProtocolLayer *layer, const Transit *message, Shown *shown)
{
    Fate fate = protocol_shows_traffic(layer, message->from, message->to)
                    ? protocol_fate(layer, message)
                    : FATE_UNKNOWN;
    if (fate == FATE_UNKNOWN) return false;
    *shown =
        (Shown){message, route_between(layer, message->from, message->to, fate == FATE_BLOCKED),
                fate == FATE_BLOCKED};
    return true;
}

/* Finds the messages that were sent from `from` up to the moment shown. Returns the first, and sets *end. */
static uint32_t find_sent(const ProtocolLayer *layer, SimTime from, uint32_t *end)
{
    const DecisiveIndex *index = &layer->index->decisive;
    uint32_t first;
    *end = array_until(&index->messages, layer->model->state.seq);
    array_search(first, 0, *end, index->messages.items[first].sent < from);
    return first;
}

/* Draws the label at the free place of the route that is nearest to `part`, within `reach`. False if there is none. */
static bool draw_label(ProtocolLayer *layer, const Shown *shown, float part, float reach,
                       uint32_t number)
{
    const Transit *message = shown->message;
    Diagram *diagram = &layer->diagram;
    FigureText text = label_of(layer->model, message);
    PillLook look = {message->seq,       PILL_REQUEST,
                     text.chars,         number,
                     ALIGN_CENTER,       color_of(diagram, message),
                     PROTOCOL_TEXT_SIZE, .height = LABEL_HEIGHT};
    float width = diagram_pill_width(diagram, look);
    for (int i = 0; (float)i * 0.01F <= reach; i++) {
        Point at = route_point(&shown->route, part + (i % 2 == 0 ? 0.01F : -0.01F) * (float)i);
        Rect bounds = {at.x - width / 2, at.y - LABEL_HEIGHT / 2, width, LABEL_HEIGHT};
        /* A label that stays would hide the small nodes below it for good. */
        if (!protocol_is_free(layer, bounds) ||
            (layer->mode == PROTOCOL_STILL &&
             rect_meets_any(rect_inset(bounds, -4, -4), layer->places.items, layer->places.count)))
            continue;
        diagram_pill(diagram, look, at);
        array_push(NULL, &layer->obstacles, bounds);
        array_push(NULL, &layer->messages, ((DrawnMessage){*message, bounds, shown->is_blocked}));
        return true;
    }
    return false;
}

/* --- in flight --- */

static float part_of(const ProtocolLayer *layer, const Transit *message)
{
    Stretch flight = transit_flight(message, layer->model->time);
    SimSpan span = flight.to - flight.from;
    if (layer->mode == PROTOCOL_TRAILING && span < 2 * layer->flight) span = 2 * layer->flight;
    return (float)((double)(layer->model->time - flight.from) / (double)span);
}

/* A message that has not arrived stays at the wall while the others of its election fly. */
static bool is_in_flight(const ProtocolLayer *layer, const Transit *message)
{
    return part_of(layer, message) < 1 ||
           (message->due == 0 && layer->model->time < message->sent + ELECTION_SPAN);
}

static int by_last_arrival(const void *left, const void *right)
{
    const Transit *a = ((const Shown *)left)->message, *b = ((const Shown *)right)->message;
    if (a->due != b->due) return a->due > b->due ? -1 : 1;
    return (a->seq > b->seq) - (a->seq < b->seq);
}

/* Whether a message of the same broadcast is among those from layer->messages.items[first] on. */
static bool has_label(const ProtocolLayer *layer, uint32_t first, const Transit *message)
{
    for (uint32_t i = first; i < layer->messages.count; i++) {
        const Transit *other = &layer->messages.items[i].transit;
        if (other->from == message->from && other->purpose == message->purpose &&
            other->subject == message->subject)
            return true;
    }
    return false;
}

static void draw_unlabelled(ProtocolLayer *layer, const Shown *shown, bool is_crowd)
{
    Diagram *diagram = &layer->diagram;
    float part = fminf(part_of(layer, shown->message), 1);
    Color color = color_of(diagram, shown->message);
    Point at = route_point(&shown->route, part);
    diagram_object(diagram, OBJECT_ARROW, shown->message->from,
                   msg_word((MsgKind)shown->message->kind));
    route_draw(layer, &shown->route, 0, part,
               stroke_round(color_alpha(color, is_crowd   ? 0.3F
                                               : part < 1 ? 0.9F
                                                          : 0.45F),
                            is_crowd ? 1 : 2.5F));
    if (shown->is_blocked && part >= 1 && !is_crowd)
        symbol_cross(diagram, at, 8, diagram->colors.danger_text, 3);
    else draw_disc(&diagram->list, at, is_crowd ? 3.5F : 6, color, STROKE_NONE);
    array_push(NULL, &layer->messages,
               ((DrawnMessage){*shown->message, diagram_box(at, at, 6), shown->is_blocked}));
}

/* The labels lie over all lines and discs. A broadcast has one, on the message that arrives last if there is room. */
static void draw_flying(ProtocolLayer *layer, Shown *flying, uint32_t count)
{
    bool is_crowd = count > 12;
    uint32_t discs = layer->messages.count, first = discs + count,
             end = first + (is_crowd ? 1 : LABELS_MAX);
    qsort(flying, count, sizeof(*flying), by_last_arrival);
    for (uint32_t i = 0; i < count; i++) draw_unlabelled(layer, &flying[i], is_crowd);
    for (uint32_t i = 0; i < count && layer->messages.count < end; i++) {
        float part = part_of(layer, flying[i].message);
        if (part < 1 && !has_label(layer, first, flying[i].message) &&
            draw_label(layer, &flying[i], part, 0.25F, 0))
            layer->messages.items[discs + i].bounds =
                layer->messages.items[layer->messages.count - 1].bounds;
    }
}

static void draw_in_flight(ProtocolLayer *layer)
{
    const Transit *all = layer->index->decisive.messages.items;
    Shown flying[DRAWN_MAX];
    SimTime now = layer->model->time;
    SimSpan longest = FLIGHT_MAX + 2 * layer->flight;
    uint32_t end, first = find_sent(layer, now > longest ? now - longest : 0, &end), count = 0,
                  found = 0;
    if (end > first + EXAMINED_MAX) first = end - EXAMINED_MAX;
    bool has_hosts = false;
    for (uint32_t i = first; i < end; i++) {
        if (!is_in_flight(layer, &all[i])) continue;
        found++;
        has_hosts = has_hosts || protocol_shows_traffic(layer, all[i].from, all[i].to);
    }
    layer->hides_wave = found > 0 && !has_hosts && protocol_is_in_wave(layer);
    uint32_t one_in = protocol_thinning(found, DRAWN_MAX);
    for (uint32_t i = first; i < end && count < DRAWN_MAX; i++) {
        bool is_selected = all[i].to == layer->ui->selected;
        count += (i % one_in == 0 || is_selected) && is_in_flight(layer, &all[i]) &&
                 find_route(layer, &all[i], &flying[count]);
    }
    if (count > 0) draw_flying(layer, flying, count);
}

/* --- without motion --- */

#define BIT(NAME) (1U << PURPOSE_##NAME)

/* Returns the purposes of the messages that can bring about the event of an episode, as bits. */
static unsigned purposes_of(EpisodeKind kind)
{
    unsigned election = BIT(REQUEST) | BIT(VOTE) | BIT(HANDOVER);
    switch ((int)kind) {
    case EPISODE_DETECTION: return election | BIT(REPORT) | BIT(FAIL);
    case EPISODE_OUTAGE: return election | BIT(FAIL);
    case EPISODE_FAULT:
    case EPISODE_FAILOVER:
    case EPISODE_HANDOVER:
    case EPISODE_RECOVERY: return election;
    case EPISODE_HEALING: return election | BIT(UPDATE) | BIT(OWNER);
    case EPISODE_JOIN: return BIT(MEET);
    case EPISODE_MIGRATION:
    case EPISODE_LOSS: return 0;
    default: return ~BIT(ALIVE);
    }
}

/* Returns the purposes whose arrows the still picture of an episode has, as bits. Votes stand for their election. */
static unsigned choose_purposes(const ProtocolLayer *layer, uint32_t first, uint32_t end)
{
    const Transit *all = layer->index->decisive.messages.items;
    unsigned purposes = 0;
    for (uint32_t i = first; i < end; i++) purposes |= 1U << all[i].purpose;
    purposes &= purposes_of(layer->kind);
    if (purposes & BIT(VOTE)) return purposes & (BIT(VOTE) | BIT(HANDOVER));
    return purposes & BIT(REQUEST) ? BIT(REQUEST) : purposes;
}

/* An arrow that passes behind a node or a text falls into pieces, and would seem to join other nodes. */
static bool is_legible(const ProtocolLayer *layer, const Shown *shown)
{
    Point end = route_point(&shown->route, 0.92F);
    return route_visible_share(layer, &shown->route) >= VISIBLE_LEAST &&
           protocol_is_free(layer, diagram_box(end, end, 2));
}

/* The arrow ends at the last place where its head covers no text. */
static void draw_arrow(ProtocolLayer *layer, const Shown *shown)
{
    const Transit *message = shown->message;
    const Route *route = &shown->route;
    Diagram *diagram = &layer->diagram;
    ArrowStyle style = {.color = color_of(diagram, message), .width = 2};
    Point head[2];
    float end;
    for (int percent = 100;; percent -= 2) {
        end = (float)percent / 100;
        head[0] = route_point(route, end - 0.12F);
        head[1] = route_point(route, end);
        head[0] = point_between(head[1], head[0], HEAD / fmaxf(path_length(head, 2), 1));
        if (protocol_is_free(layer, diagram_box(head[0], head[1], 6)) || percent < 30) break;
    }
    diagram_object(diagram, OBJECT_ARROW, message->from, msg_word((MsgKind)message->kind));
    bool has_head = end >= 0.3F;
    route_draw(layer, route, 0, has_head ? end - 0.01F : 1, stroke_solid(style.color, style.width));
    if (!has_head) return;
    if (shown->is_blocked) symbol_cross(diagram, head[1], 5, diagram->colors.danger_text, 3);
    else arrow_draw(&diagram->list, head, 2, style, 1);
}

static bool is_other_election(const ProtocolMeter *meter, const Transit *message)
{
    HostId candidate = message->purpose == PURPOSE_VOTE ? message->to : message->from;
    return meter->kind != METER_NONE &&
           (message->purpose == PURPOSE_VOTE || message->purpose == PURPOSE_REQUEST) &&
           (meter->kind != METER_VOTES || candidate != meter->failover.candidate ||
            message->sent < meter->failover.asked.time);
}

/* Draws the latest messages of the episode. Consecutive ones with the same purpose share a number and a label. */
static void draw_arrows(ProtocolLayer *layer)
{
    const Transit *all = layer->index->decisive.messages.items;
    Shown chosen[ARROWS_MAX] = {0};
    uint32_t end, first = find_sent(layer, layer->since > LEAD ? layer->since - LEAD : 0, &end),
                  count = 0;
    if (end > first + EXAMINED_MAX) first = end - EXAMINED_MAX;
    unsigned purposes = choose_purposes(layer, first, end);
    for (uint32_t i = end, tried = 0; i-- > first && count < ARROWS_MAX && tried < DRAWN_MAX;) {
        /* A message about an owner matters if its receiver is what the caption is about. */
        bool is_unrelated = (all[i].purpose == PURPOSE_UPDATE || all[i].purpose == PURPOSE_OWNER) &&
                            layer->kind == EPISODE_HEALING && !hosts_has(&layer->named, all[i].to);
        if (!(purposes >> all[i].purpose & 1) || is_unrelated ||
            is_other_election(&layer->meter, &all[i]) ||
            !find_route(layer, &all[i], &chosen[count]))
            continue;
        tried++;
        count += is_legible(layer, &chosen[count]);
    }
    uint32_t numbers[ARROWS_MAX] = {0}, labelled = 0, steps = 0;
    for (uint32_t i = count; i-- > 0;) {
        steps += i + 1 == count || chosen[i].message->purpose != chosen[i + 1].message->purpose;
        numbers[i] = steps;
    }
    bool is_labelled[ARROWS_MAX] = {false};
    /* A step whose label finds no room is left out, and gets no number. */
    for (uint32_t i = count, shown = 0; i-- > 0;) {
        Point ends[] = {route_point(&chosen[i].route, 0), route_point(&chosen[i].route, 1)};
        bool is_short = layer->places.count > CROWD_HOSTS && path_length(ends, 2) < LABELLED_LENGTH;
        if (labelled >> numbers[i] & 1 || is_short ||
            !draw_label(layer, &chosen[i], 0.5F, 0.4F, steps > 1 ? shown + 1 : 0))
            continue;
        labelled |= 1U << numbers[i];
        is_labelled[i] = true;
        shown++;
    }
    /* Among more than a few hosts, one arrow stands for its step. */
    for (uint32_t i = count; i-- > 0;)
        if (layer->places.count > ARROWS_MAX ? is_labelled[i] : labelled >> numbers[i] & 1)
            draw_arrow(layer, &chosen[i]);
}

void protocol_draw_decisive(ProtocolLayer *layer)
{
    if (layer->mode == PROTOCOL_STILL) draw_arrows(layer);
    else draw_in_flight(layer);
}

void protocol_describe_decisive(const ProtocolLayer *layer, Text *out)
{
    const Model *model = layer->model;
    const Transit *all = layer->index->decisive.messages.items;
    uint32_t end, first = find_sent(layer, layer->since > LEAD ? layer->since - LEAD : 0, &end);
    for (uint32_t i = first; i < end && i < first + LISTED_MAX; i++)
        text_append(out, "At %.4f s, %s sends \"%s\" to %s%s. ", (double)all[i].sent / 1e9,
                    panel_host(model, all[i].from), label_of(model, &all[i]).chars,
                    panel_host(model, all[i].to),
                    protocol_fate(layer, &all[i]) == FATE_BLOCKED ? ", but it has not arrived"
                                                                  : "");
    if (end > first + LISTED_MAX)
        text_append(out, "%s more messages follow.", count_text(end - first - LISTED_MAX).chars);
}
