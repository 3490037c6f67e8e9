/* figure.c -- see figure.h. Each message has a row, and an arrow that leads from the client through that row to its
 * node. Without room for the arrows, the rows form a list, which names the nodes. */
#include "viz/figures/request/figure.h"

#include "viz/draw/transform.h"
#include "viz/figures/input/describe.h"
#include "viz/figures/migration/parts.h"
#include "viz/scene/exchange_labels.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

constexpr float VEIL = 0.72F;
constexpr float ROW = 44;
constexpr float LANE = 24;   /* between the vertical parts of two arrows */
constexpr float MARGIN = 22; /* between a label and the ends of its row */
constexpr float SEARCH_STEP = 16;
constexpr float LIST_NODE = 36;

typedef struct Hop {
    Exchange exchange;
    Rect node;       /* empty if the figure does not show it singly */
    uint32_t number; /* of its request */
    float width;     /* of the wider label */
} Hop;

typedef struct Overlay {
    Diagram *diagram;
    const Model *model;
    const RequestPath *path;
    Rect frame, home; /* the figure's own place for the client */
    Rect screen;
    float shift; /* of the rows below the client, away from their nodes */
    Hop hops[REQUEST_HOPS_MAX];
    uint32_t count;
} Overlay;

/* --- the figure below --- */

static bool is_on_path(const Overlay *self, const DiagramObject *object)
{
    for (uint32_t i = 0; object->kind == OBJECT_NODE && i < self->count; i++)
        if (object->host == self->hops[i].exchange.node) return true;
    return false;
}

static bool is_of_partition(const Overlay *self, const DiagramObject *object)
{
    return object->kind == OBJECT_PARTITION ||
           (self->model->islands.count > 1 && strcmp(object->name, "title") == 0);
}

/* The other requests would compete with this one. */
static bool is_hidden(const Overlay *self, const DiagramObject *object)
{
    bool is_of_client = object->host < self->model->hosts.count &&
                        self->model->state.hosts.items[object->host].status == PROCESS_NEVER;
    return is_of_client || object->kind == OBJECT_CLIENT || object->kind == OBJECT_ARROW ||
           object->kind == OBJECT_PILL || object->kind == OBJECT_FLAG ||
           strcmp(object->name, "result") == 0 || strcmp(object->name, "progress") == 0 ||
           (object->kind == OBJECT_LABEL && !object->in_focus);
}

/* A dimmed text would be hard to read, so only nodes keep theirs. */
static void copy_object(Diagram *diagram, const DrawList *from, DiagramObject object)
{
    uint32_t first = object.first;
    object.first = diagram->list.items.count;
    array_push(nullptr, &diagram->objects, object);
    for (uint32_t i = first; i < first + object.count; i++)
        if (from->items.items[i].kind != DRAW_TEXT || object.in_focus || object.kind == OBJECT_NODE)
            draw_copy(&diagram->list, from, i, 1, TRANSFORM_NONE, 1);
}

static void dim(const Overlay *self)
{
    Diagram *diagram = self->diagram;
    DrawList list = diagram->list;
    typeof(diagram->objects) objects = diagram->objects;
    diagram->list = (DrawList){};
    diagram->objects = (typeof(objects)){};
    for (uint32_t is_front = 0; is_front < 2; is_front++) {
        for (uint32_t i = 0; i < objects.count; i++) {
            DiagramObject object = objects.items[i];
            object.in_focus = is_on_path(self, &object) || is_of_partition(self, &object);
            if (object.in_focus == is_front && !is_hidden(self, &object))
                copy_object(diagram, &list, object);
        }
        if (is_front) continue;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "veil");
        draw_rect(&diagram->list, self->frame, 0, color_alpha(diagram->colors.stage, VEIL),
                  STROKE_NONE);
    }
    draw_deinit(&list);
    array_deinit(nullptr, &objects);
}

static void mark_slot(const Overlay *self)
{
    Diagram *diagram = self->diagram;
    uint16_t slot = self->path->slot;
    for (uint32_t i = 0, count = diagram->objects.count; i < count; i++) {
        DiagramObject range = diagram->objects.items[i];
        if (range.kind != OBJECT_RANGE || slot < range.first_slot || slot > range.last_slot)
            continue;
        float part =
            (float)(slot - range.first_slot) / (float)(range.last_slot - range.first_slot + 1);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "requested slot");
        draw_rect(&diagram->list,
                  (Rect){range.bounds.x + part * range.bounds.w - 2, range.bounds.y - 5, 4,
                         range.bounds.h + 10},
                  2, diagram->colors.text, STROKE_NONE);
    }
}

/* --- arrows to the nodes --- */

static PillLook request_look(const Hop *hop)
{
    return (PillLook){2 * hop->exchange.sent, PILL_REQUEST,          hop->exchange.request,
                      .number = hop->number,  .align = ALIGN_CENTER, .size = TEXT_SIZE_SMALL};
}

/* A missing reply has a label too, but no arrow. */
static PillLook reply_look(const Hop *hop)
{
    const Exchange *exchange = &hop->exchange;
    return (PillLook){2 * exchange->ended + 1,
                      exchange->is_ask               ? PILL_ASK
                      : exchange->end < CLIENT_ERROR ? PILL_REPLY
                                                     : PILL_ERROR,
                      exchange->reply,
                      .number = hop->number + 1,
                      .align = ALIGN_CENTER,
                      .size = TEXT_SIZE_SMALL};
}

static float side_of(const Overlay *self, const Hop *hop)
{
    return rect_center(hop->node).x < rect_center(self->screen).x ? -1 : 1;
}

/* Returns how many earlier hops leave the client on the same side. */
static uint32_t rank_of(const Overlay *self, uint32_t index)
{
    uint32_t rank = 0;
    for (uint32_t i = 0; i < index; i++)
        rank += side_of(self, &self->hops[i]) == side_of(self, &self->hops[index]);
    return rank;
}

static Rect labels_of(const Overlay *self, uint32_t index)
{
    const Hop *hop = &self->hops[index];
    float side = side_of(self, hop), width = 0;
    for (uint32_t i = 0; i < self->count; i++)
        if (side_of(self, &self->hops[i]) == side) width = fmaxf(width, self->hops[i].width);
    float x = rect_center(self->screen).x + side * (self->screen.w / 2 + MARGIN + 12 + width / 2);
    uint32_t rank = rank_of(self, index);
    if (rank > 0) x -= side * self->shift;
    return (Rect){x - width / 2,
                  self->screen.y - 2 + (float)rank * 2 * ROW + (rank > 0 ? 24.0F : 0), width,
                  2 * ROW};
}

/* Returns INFINITY if a label or the client would cover a node of the path, or leave no room for its arrow. */
static float cost_of_layout(const Overlay *self)
{
    float cost = fabsf(rect_center(self->screen).x - rect_center(self->home).x) +
                 2 * fabsf(rect_center(self->screen).y - rect_center(self->home).y);
    for (uint32_t i = 0; i < self->count; i++) {
        const Hop *hop = &self->hops[i];
        Rect labels = labels_of(self, i);
        float room = side_of(self, hop) * (rect_center(hop->node).x - rect_center(labels).x);
        bool is_level =
            hop->node.y - LANE < rect_bottom(labels) && labels.y < rect_bottom(hop->node) + LANE;
        if (room < labels.w / 2 + MARGIN + (is_level ? hop->node.w / 2 + LANE : LANE / 2) ||
            rect_bottom(labels) > rect_bottom(self->frame))
            return INFINITY;
        for (uint32_t k = 0; k < self->count; k++) {
            Rect node = rect_inset(self->hops[k].node, -8, -8);
            if (rect_meets(node, labels) || rect_meets(node, self->screen)) return INFINITY;
        }
    }
    return cost;
}

/* Moves the client as little as possible, so that it stays on its side of a partition. */
static bool find_layout(Overlay *self)
{
    Rect best = self->screen, room = rect_inset(self->frame, 20, 6);
    float least = INFINITY, x = self->screen.x;
    for (uint32_t i = 0; i < self->count; i++)
        if (self->hops[i].node.w <= 0) return false;
    for (int step = -80; step <= 80; step++) {
        self->screen.x = x + (float)step * SEARCH_STEP;
        if (self->screen.x < room.x || rect_right(self->screen) > rect_right(room)) continue;
        bool is_cut_off = false;
        for (uint32_t i = 0; i < self->diagram->objects.count && !is_cut_off; i++) {
            const DiagramObject *wall = &self->diagram->objects.items[i];
            is_cut_off = wall->kind == OBJECT_PARTITION && wall->bounds.h > wall->bounds.w &&
                         (self->screen.x < wall->bounds.x) != (self->home.x < wall->bounds.x);
        }
        float cost = is_cut_off ? INFINITY : cost_of_layout(self);
        if (cost >= least) continue;
        least = cost;
        best = self->screen;
    }
    self->screen = best;
    return least < INFINITY;
}

typedef struct Route {
    Point points[6];
    uint32_t count;
} Route;

static void route_add(Route *route, float x, float y)
{
    if (route->count == 0 || point_distance((Point){x, y}, route->points[route->count - 1]) > 0)
        route->points[route->count++] = (Point){x, y};
}

static bool is_behind_other(const Overlay *self, Rect node, float y)
{
    Rect way = diagram_box((Point){node.x, y}, (Point){rect_right(node), rect_center(node).y}, -1);
    for (const Hop *hop = self->hops; hop < self->hops + self->count; hop++)
        if (hop->node.y != node.y && rect_meets(hop->node, way)) return true;
    return false;
}

/* Continues a row to a node: from above or below if that way is free, or else from a side. */
static void route_to_node(const Overlay *self, const Hop *hop, float y, bool is_reply, Route *route)
{
    Rect node = hop->node;
    Point center = rect_center(node);
    float side = side_of(self, hop), outer = is_reply == (y < center.y) ? -1 : 1;
    float lane = outer * fminf(LANE, node.w / 2) / 2, edge = node.w / 2 + 4;
    if (is_behind_other(self, node, y)) {
        float x = center.x + side * (edge + 2 * LANE + lane);
        route_add(route, x, y);
        route_add(route, x, center.y + (is_reply ? -1.0F : 1.0F) * fabsf(lane));
        route_add(route, center.x + side * edge, route->points[route->count - 1].y);
    } else if (fabsf(y - center.y) > node.h / 2 + LANE) {
        route_add(route, center.x + side * lane, y);
        route_add(route, center.x + side * lane, y < center.y ? node.y - 4 : rect_bottom(node) + 4);
    } else {
        float level = fminf(fmaxf(y, node.y + node.h / 4), rect_bottom(node) - node.h / 4);
        route_add(route, center.x - side * (edge + LANE), y);
        route_add(route, center.x - side * (edge + LANE), level);
        route_add(route, center.x - side * edge, level);
    }
}

/* Ends the route at the first wall that it meets. */
static void stop_at_wall(const Diagram *diagram, Route *route)
{
    for (uint32_t i = 1; i < route->count; i++) {
        Point from = route->points[i - 1], *to = &route->points[i];
        for (uint32_t k = 0; k < diagram->objects.count; k++) {
            Rect wall = diagram->objects.items[k].bounds;
            if (diagram->objects.items[k].kind != OBJECT_PARTITION ||
                !rect_meets(wall, diagram_box(from, *to, 1)))
                continue;
            Point end = {fminf(fmaxf(from.x, wall.x), rect_right(wall)),
                         fminf(fmaxf(from.y, wall.y), rect_bottom(wall))};
            route->count = i;
            route_add(route, end.x, end.y);
            return;
        }
    }
}

static void draw_row(const Overlay *self, uint32_t index, bool is_reply)
{
    const Hop *hop = &self->hops[index];
    Diagram *diagram = self->diagram;
    Rect labels = labels_of(self, index), screen = self->screen;
    PillLook look = is_reply ? reply_look(hop) : request_look(hop);
    float side = side_of(self, hop), y = labels.y + (is_reply ? 1.5F : 0.5F) * ROW;
    uint32_t row = 2 * rank_of(self, index) + is_reply;
    float x = rect_center(screen).x +
              side * (screen.w / 2 + (row < 2 ? 6 : 16 - (float)row * 20 - self->shift));
    Route route = {};
    route_add(&route, x, row < 2 ? y : rect_bottom(screen) + 16);
    route_add(&route, x, y);
    route_to_node(self, hop, y, is_reply, &route);
    if (!hop->exchange.has_reply && hop->exchange.node < self->model->hosts.count &&
        !service_connects(&self->model->state, self->path->plan.client, hop->exchange.node))
        stop_at_wall(diagram, &route);
    Point path[ARRAY_LENGTH(route.points)];
    uint32_t count = route.count;
    for (uint32_t i = 0; i < count; i++) path[i] = route.points[is_reply ? count - 1 - i : i];
    if (count > 1 && (!is_reply || hop->exchange.has_reply))
        diagram_arrow(
            diagram, look.message, path, count,
            (ArrowStyle){look.kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE,
                         diagram->colors.stage, .is_dashed = look.kind == PILL_ASK});
    look.align = ALIGN_LEFT;
    diagram_pill(diagram, look, (Point){labels.x, y});
}

/* --- the list --- */

static void draw_list(Overlay *self)
{
    Diagram *diagram = self->diagram;
    float width = 0, nodes = 0, rows = 2 * ROW * (float)self->count;
    for (uint32_t i = 0; i < self->count; i++) {
        width = fmaxf(width, self->hops[i].width);
        nodes += self->hops[i].node.w > 0
                     ? rect_center(self->hops[i].node).y - rect_center(self->frame).y
                     : 0;
    }
    width = fminf(fmaxf(width + 2 * LIST_NODE + 56, self->screen.w + 48), self->frame.w);
    Rect panel = {rect_center(self->frame).x - width / 2, self->frame.y, width,
                  self->screen.h + rows + 36};
    if (nodes < 0) panel.y = fmaxf(rect_bottom(self->frame) - panel.h, panel.y);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "messages");
    draw_rect(&diagram->list, panel, 12, diagram->colors.stage,
              stroke_solid(diagram->colors.ghost, 1.5F));
    self->screen.x = panel.x + 24;
    self->screen.y = panel.y + 10;
    for (uint32_t i = 0; i < 2 * self->count; i++) {
        const Hop *hop = &self->hops[i / 2];
        PillLook look = i % 2 ? reply_look(hop) : request_look(hop);
        float y = rect_bottom(self->screen) + 20 + ((float)i + 0.5F) * ROW;
        Point node = {rect_right(panel) - LIST_NODE / 2 - 14, y + ROW / 2};
        Point way[] = {{panel.x + 10, y}, {node.x - LIST_NODE / 2 - 8, y}};
        if (i % 2 == 0 && hop->exchange.node < self->model->hosts.count)
            diagram_node(diagram, figure_node_look(self->model, hop->exchange.node), node,
                         LIST_NODE)
                ->id++;
        if (i % 2 == 0 || hop->exchange.has_reply)
            diagram_arrow(diagram, look.message, (Point[]){way[i % 2], way[1 - i % 2]}, 2,
                          (ArrowStyle){.is_dashed = look.kind == PILL_ASK});
        look.align = ALIGN_LEFT;
        look.width = way[1].x - way[0].x - 36;
        diagram_pill(diagram, look, (Point){way[0].x + 18, y});
    }
}

/* --- all of it --- */

static void describe(const Overlay *self)
{
    Description *description = &self->diagram->description;
    const Model *model = self->model;
    const char *client = describe_host(model, request_sender(self->path));
    description_clear(description);
    description_add_text(description, TOPIC_OVERVIEW,
                         "This is the %spath of one request for slot %u.",
                         self->path->is_estimate ? "estimated " : "", self->path->slot);
    for (const Hop *hop = self->hops; hop < self->hops + self->count; hop++) {
        const Exchange *exchange = &hop->exchange;
        const char *node =
            exchange->node == HOST_NONE ? "an unknown node" : describe_host(model, exchange->node);
        description_add_message(description,
                                (MessageStatement){2 * exchange->sent, MESSAGE_SENDS, client, node,
                                                   exchange->request, nullptr});
        if (exchange->has_reply)
            description_add_message(description,
                                    (MessageStatement){2 * exchange->ended + 1, MESSAGE_REPLIES,
                                                       node, client, exchange->reply, nullptr});
        else description_add_text(description, TOPIC_EVENTS, "The result is: %s.", exchange->reply);
    }
    if (self->path->mapped_after != HOST_NONE)
        description_add_text(description, TOPIC_RESULT,
                             "At the last attempt, the map of %s assigns the slot to %s.", client,
                             describe_host(model, self->path->mapped_after));
}

/* The note stands beside the client, on a side that has no messages. */
static void draw_map_note(const Overlay *self, bool is_list)
{
    const RequestPath *path = self->path;
    float side = is_list ? 1 : self->count > 0 ? -side_of(self, self->hops) : 1;
    TextStyle style = {TEXT_SIZE_SMALL, .align = side < 0 ? ALIGN_RIGHT : ALIGN_LEFT};
    Point at = {rect_center(self->screen).x + side * (self->screen.w / 2 + 20),
                self->screen.y + 58};
    if (path->mapped_before == path->mapped_after || path->mapped_before == HOST_NONE) return;
    Text note = {};
    text_append(&note, is_list ? "was %s" : "its map said %s",
                describe_host(self->model, path->mapped_before));
    float width = diagram_text_width(self->diagram, style, note.chars);
    bool fits = rect_contains(self->frame, (Point){at.x + side * width, at.y});
    for (uint32_t i = 0; i < self->count && !is_list; i++)
        fits &= side_of(self, &self->hops[i]) != side;
    if (!fits) {
        at = (Point){rect_center(self->screen).x, rect_bottom(self->screen) + 30};
        style.align = ALIGN_CENTER;
    }
    if (fits || rank_of(self, self->count - 1) == 0)
        diagram_flag(self->diagram, HOST_NONE, FLAG_NOTICE, note.chars, at, style.align);
    text_deinit(&note);
}

void request_figure_draw(Diagram *diagram, const FigureInput *input)
{
    const RequestPath *path = input->request;
    HostId client = request_sender(path);
    Overlay self = {diagram, input->model, path, figure_frame(input->area),
                    .count = path->hop_count};
    const DiagramObject *home = diagram_find(diagram, OBJECT_CLIENT, client, nullptr);
    self.home = home ? home->bounds : (Rect){self.frame.x, self.frame.y, self.frame.w, 0};
    for (uint32_t i = 0; i < self.count; i++) {
        Hop *hop = &self.hops[i];
        hop->exchange = request_exchange(input->model, path, i);
        exchange_delimit_reply(&hop->exchange);
        hop->number = 2 * i + 1;
        hop->width = fmaxf(diagram_pill_width(diagram, request_look(hop)),
                           diagram_pill_width(diagram, reply_look(hop)));
        const DiagramObject *node = diagram_find(diagram, OBJECT_NODE, hop->exchange.node, nullptr);
        if (node && hop->exchange.node != HOST_NONE) hop->node = node->bounds;
    }
    dim(&self);
    diagram->in_focus = true;
    diagram->is_dense = false;
    mark_slot(&self);
    float width =
        migration_client_width(diagram, input->model, client, path->slot, path->mapped_after);
    float top = fminf(self.home.y - 24, rect_bottom(self.frame) - MAP_SCREEN_HEIGHT - 16);
    for (uint32_t i = 0; i < diagram->objects.count;
         i++) { /* leave room for an arrow to a wall above */
        const DiagramObject *wall = &diagram->objects.items[i];
        if (wall->kind == OBJECT_PARTITION && rect_bottom(wall->bounds) <= self.home.y + 1)
            top = fmaxf(top, rect_bottom(wall->bounds) + 14);
    }
    self.screen = (Rect){rect_center(self.home).x - width / 2, fmaxf(top, self.frame.y + 8), width,
                         MAP_SCREEN_HEIGHT};
    bool is_list = !find_layout(&self);
    if (is_list && self.count == 2) {
        self.shift = width - 56;
        is_list = !find_layout(&self);
    }
    if (is_list) draw_list(&self);
    for (uint32_t i = 0; !is_list && i < 2 * self.count; i++) draw_row(&self, i / 2, i % 2);
    migration_draw_client(diagram, input->model, client, path->slot, path->mapped_after,
                          (Point){rect_center(self.screen).x, self.screen.y});
    draw_map_note(&self, is_list);
    describe(&self);
    diagram_finish(diagram);
}
