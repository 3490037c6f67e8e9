/* arrows.c -- draws the requests that requests.c has placed; see cluster.h. */
#include "viz/figures/cluster/cluster.h"

#include "viz/scene/request.h"
#include "viz/figures/cluster/describe.h"

#include <stdio.h>
#include <string.h>

const ClientBox *cluster_sender(const Cluster *self, const Request *request)
{
    const ClientBox *client = self->clients;
    while (client->look.host != request->exchange.client) client++;
    return client;
}

static bool has_ended(const Cluster *self, const Exchange *exchange)
{
    return exchange->ended > 0 && exchange->ended <= self->model->state.seq;
}

static bool has_failed(const Cluster *self, const Request *request)
{
    return request->descent.is_blocked ||
           (has_ended(self, &request->exchange) && !request->exchange.has_reply);
}

static void draw_failure(const Cluster *self, const Request *request)
{
    if (!has_failed(self, request)) return;
    Route route =
        cluster_route(self, cluster_sender(self, request), request->descent, LANE_REQUEST);
    diagram_object(self->diagram, OBJECT_SHAPE, request->exchange.client, "request failed");
    symbol_error(self->diagram, route.points[route.count - 1], 13);
}

static void draw_arrows(const Cluster *self, const Request *request)
{
    Diagram *diagram = self->diagram;
    const Exchange *exchange = &request->exchange;
    const ClientBox *client = cluster_sender(self, request);
    ArrowStyle style = {.background = diagram->background,
                        .has_no_head = request->descent.is_blocked};
    Route route = cluster_route(self, client, request->descent, LANE_REQUEST);
    diagram_arrow(diagram, exchange->sent, route.points, route.count, style);
    if (has_failed(self, request) || !has_ended(self, exchange)) return;
    style.is_dashed = exchange->is_ask;
    if (exchange->end == CLIENT_ERROR) style.color = diagram->colors.danger_text;
    route = cluster_route(self, client, request->descent, LANE_REPLY);
    diagram_arrow(diagram, exchange->ended, route.points, route.count, style);
}

/* Draws "no reply" or "refused" for a request. With `is_in_row`, a background hides any arrow behind the text. */
static void draw_missing_reply(Diagram *diagram, const Request *request, Point at, bool is_in_row)
{
    const char *text = request->exchange.is_refused ? "refused" : "no reply";
    TextStyle style = {
        .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .color = diagram->colors.danger_text};
    float width = diagram_text_width(diagram, style, text) + 8;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text);
    if (is_in_row)
        draw_rect(&diagram->list, (Rect){at.x - width / 2, at.y - 14, width, 28}, 6,
                  diagram->background, STROKE_NONE);
    diagram_text(diagram, at, style, text);
}

static void describe_message(const Cluster *self, const Request *request, PillLook look)
{
    const Exchange *exchange = &request->exchange;
    const char *client = describe_host(self->model, exchange->client),
               *node = describe_host(self->model, exchange->node);
    MessageStatement message = {look.message, MESSAGE_SENDS, client, node, .text = look.text};
    if (look.kind != PILL_REQUEST) {
        message =
            (MessageStatement){look.message, MESSAGE_REPLIES, node, client, .text = look.text};
        if (look.kind == PILL_ERROR && exchange->end < CLIENT_ERROR)
            message.tail = ", which is stale";
    } else if (request->descent.is_blocked) {
        message.tail = ", but it does not arrive";
    } else if (has_failed(self, request)) {
        message.tail =
            exchange->is_refused ? ", but the connection is refused" : ", but gets no reply";
    }
    description_add_message(&self->diagram->description, message);
}

static void draw_pills(const Cluster *self, const Request *request)
{
    Diagram *diagram = self->diagram;
    for (LaneKind lane = LANE_REQUEST; lane <= LANE_REPLY; lane++) {
        const ClientBox *client = cluster_sender(self, request);
        bool has_rows = self->sides[client->side].pill_rows > 0;
        Point at = has_rows ? cluster_pill_in_row(self, client, request, lane)
                            : (Point){request->x, cluster_lane_y(self, client, lane)};
        PillLook look = cluster_pill_look(request, lane);
        if (look.kind == PILL_REPLY && cluster_reply_is_stale(self, &request->exchange))
            look.kind = PILL_ERROR;
        look.width = request->width;
        if (lane == LANE_REPLY && !has_ended(self, &request->exchange)) return;
        if (lane == LANE_REPLY && !request->exchange.has_reply) {
            draw_missing_reply(diagram, request, at, has_rows);
            return;
        }
        diagram_pill(diagram, look, at);
        describe_message(self, request, look);
    }
}

static bool says(TraceText sentence, const char *words)
{
    size_t size = strlen(words);
    for (size_t at = 0; at + size <= sentence.size; at++) {
        if (memcmp(sentence.chars + at, words, size) == 0) return true;
    }
    return false;
}

/* Draws "slot N" below the slot bar, `gap` px beside the request's vertical arrow, if the beat's sentence names that
 * slot. This is the fallback when there is no room above the bar. */
static void draw_named_slot(const Cluster *self, const Side *side, const Request *request,
                            float gap)
{
    char text[24];
    TextStyle style = {TEXT_SIZE_SMALL, .is_mono = true};
    snprintf(text, sizeof(text), "slot %d", request_key_slot(request->exchange.key));
    float x = request->descent.x + gap, below = rect_bottom(side->bar);
    float width = diagram_text_width(self->diagram, style, text);
    if (x + width > rect_right(side->bar)) x -= 2 * gap + width;
    if (self->has_bar && !request->descent.is_bent && side->rows.y[0] - below >= 2 * NOTE_HEIGHT &&
        says(self->input->sentence, text))
        diagram_label(self->diagram, (Point){x, below + 20}, style, "%s", text);
}

/* Draws "slot N" beside the vertical arrows, if all requests on this partition side go to one node and one slot. */
static void draw_slot_label(const Cluster *self, const Side *side)
{
    const Request *request = &side->requests[0];
    for (uint32_t i = 0; i < side->request_count; i++) {
        int slot = request_key_slot(side->requests[i].exchange.key);
        if (side->requests[i].exchange.node != request->exchange.node) return;
        if (slot >= 0 && slot != request_key_slot(request->exchange.key)) return;
    }
    if (!request->descent.is_at_slot || request->is_aside || request->descent.is_blocked ||
        self->side_count > 1 || side->pill_rows > 0) {
        if (self->is_compact) draw_named_slot(self, side, request, LANE_DISTANCE);
        return;
    }
    bool is_left = request->descent.x < cluster_sender(self, request)->screen.x;
    TextStyle style = {TEXT_SIZE_SMALL, .is_mono = true,
                       .align = is_left ? ALIGN_RIGHT : ALIGN_LEFT,
                       .color = self->diagram->colors.text2};
    Point at = {request->descent.x + (is_left ? -14.0f : 14.0f), side->bar.y - 20};
    float room = is_left ? at.x - side->rect.x : rect_right(side->rect) - at.x;
    if (room >= diagram_text_width(self->diagram, style, "slot 16383"))
        diagram_label(self->diagram, at, style, "slot %d", request_key_slot(request->exchange.key));
    else draw_named_slot(self, side, request, LANE_DISTANCE + 14);
}

static bool is_behind(const Request *request)
{
    return request->descent.is_behind && !request->descent.is_blocked;
}

void cluster_draw_arrows_behind(const Cluster *self, const Side *side)
{
    diagram_focus(self->diagram, true);
    for (uint32_t i = 0; i < side->request_count; i++) {
        if (is_behind(&side->requests[i])) draw_arrows(self, &side->requests[i]);
    }
}

void cluster_draw_requests(const Cluster *self, const Side *side)
{
    for (uint32_t i = 0; i < side->request_count; i++) {
        if (!is_behind(&side->requests[i])) draw_arrows(self, &side->requests[i]);
        draw_failure(self, &side->requests[i]);
    }
    for (uint32_t i = 0; i < side->request_count; i++) draw_pills(self, &side->requests[i]);
    uint32_t drawn = self->diagram->objects.count;
    TraceText key = side->requests[0].exchange.key;
    if (side->request_count > 0) draw_slot_label(self, side);
    if (self->diagram->objects.count > drawn)
        cluster_describe_slot(self->diagram, key, request_key_slot(key));
}
