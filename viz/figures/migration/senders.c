/* senders.c -- the client and the operator, with their requests and the replies. */
#include "viz/figures/migration/parts.h"

#include "viz/figures/migration/orders.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define MAP_WIDTH  140.0f
#define GUEST_SIZE 64.0f
#define GUEST_LANE 13.0f /* half the distance between the two arrows to and from a third node */

/* Draws the label for a missing reply. In portrait the request may fill its row, so the label is beside the laptop. */
static void draw_silence(const MigrationScene *scene, const Exchange *exchange,
                         const ExchangePlace *place)
{
    const MigrationLayout *layout = &scene->layout;
    Point at = place->reply_pill;
    if (layout->is_portrait && !layout->is_shared) at = (Point){at.x + 3, place->reply[1].y};
    if (layout->is_shared) at.x = layout->pills_end - 44;
    bool is_down = figure_node_look(scene->input->model, exchange->node).is_down;
    if (exchange->has_reply || (exchange->ended == 0 && !is_down)) return;
    diagram_label(scene->diagram, at,
                  (TextStyle){.align = ALIGN_CENTER,
                              .weight = WEIGHT_BOLD,
                              .color = scene->diagram->colors.danger_text},
                  "no reply");
    description_add_text(&scene->diagram->description, TOPIC_EVENTS, "%s gets no reply from %s.",
                         describe_host(scene->input->model, exchange->client),
                         describe_host(scene->input->model, exchange->node));
}

/* --- places --- */

/* Places the arrows of a request to the source or target and of its reply, and shortens their texts to fit. */
static ExchangePlace place_at_side(const MigrationScene *scene, Exchange *exchange, Rect screen,
                                   float y, uint32_t number)
{
    if (scene->layout.is_portrait) return migration_place_portrait(scene, exchange, screen, number);
    Side side = migration_side(&scene->migration, exchange->node);
    Rect card = scene->layout.cards[side];
    float inward = side == SIDE_SOURCE ? 1 : -1;
    float edge = side == SIDE_SOURCE ? card.x : rect_right(card);
    float start = rect_center(screen).x - inward * (screen.w / 2 + 10);
    float outer = edge + inward * 44, inner = outer + inward * 48, low = y + LANE_GAP;
    bool is_tight = scene->layout.frame.w < FIGURE_AREA.w;
    float limit = is_tight ? edge : outer + inward * 6, x = (limit + start) / 2;
    float width = fabsf(start - limit) - 8;
    migration_fit_request(scene, exchange, number, width);
    if (is_tight) migration_fit_reply(scene, exchange, number, fabsf(start - outer) - 32);
    return (ExchangePlace){.request = {{start, y}, {outer, y}, {outer, card.y - 2}},
                           .reply = {{inner, card.y - 2}, {inner, low}, {start, low}},
                           .request_pill = {x, y},
                           .reply_pill = {is_tight ? (outer + start) / 2 : x, low},
                           .pill_width = width};
}

static Rect third_rect(const MigrationScene *scene)
{
    const MigrationLayout *layout = &scene->layout;
    NodeLook look = figure_node_look(scene->input->model, scene->traffic.third);
    float width = diagram_node_width(scene->diagram, look, GUEST_SIZE);
    float x =
        layout->is_portrait ? layout->pills_end - width : rect_center(layout->frame).x - width / 2;
    return (Rect){x, layout->guest_y - GUEST_SIZE / 2, width, GUEST_SIZE};
}

/* Draws a request to a node other than source and target, and its reply, as two straight arrows with labels. */
static void draw_third(const MigrationScene *scene, Exchange *exchange, Rect screen,
                       uint32_t number)
{
    const MigrationLayout *layout = &scene->layout;
    if (layout->is_portrait) {
        ExchangePlace place =
            migration_place_third_portrait(scene, exchange, screen, third_rect(scene), number);
        migration_draw_exchange(scene->diagram, exchange, &place, number);
        return;
    }
    float x = rect_center(screen).x, left = x - GUEST_LANE, right = x + GUEST_LANE;
    float top = rect_bottom(screen) + 16, bottom = layout->guest_y - GUEST_SIZE / 2 - 3;
    float y = layout->middle.y - 32;
    bool is_tight = layout->frame.w < FIGURE_AREA.w;
    float gap = is_tight ? 5 : 10, room = left - gap - rect_right(layout->strips[SIDE_SOURCE]) - 2;
    ExchangePlace place = {.request = {{left, top}, {left, y}, {left, bottom}},
                           .reply = {{right, bottom}, {right, y}, {right, top}},
                           .request_pill = {left - gap, y},
                           .reply_pill = {right + gap, y},
                           .pill_width = room,
                           .is_beside = true};
    if (is_tight) { /* widen the reply's label into the place above the target, if that is empty */
        bool is_taken = scene->migration.owner == scene->migration.hosts[SIDE_TARGET];
        float more = is_taken ? 0 : layout->strips[SIDE_TARGET].w;
        migration_fit_request(scene, exchange, number, room);
        place.reply_width = migration_fit_reply(scene, exchange, number, room + more);
    }
    migration_draw_exchange(scene->diagram, exchange, &place, number);
}

/* --- the client --- */

static FigureText map_entry(const Model *model, uint16_t slot, HostId owner)
{
    FigureText entry = {""};
    if (owner < model->hosts.count)
        snprintf(entry.chars, sizeof(entry.chars), "%u → %s", slot,
                 model->state.hosts.items[owner].name);
    return entry;
}

float migration_client_width(const Diagram *diagram, const Model *model, HostId client,
                             uint16_t slot, HostId owner)
{
    TextStyle style = {.size = TEXT_SIZE_SMALL, .is_mono = true};
    float text = diagram_text_width(diagram, style, map_entry(model, slot, owner).chars);
    float map = fminf(fmaxf(MAP_WIDTH, text + 16), 226);
    return fmaxf(diagram_client_width(diagram, figure_client_look(model, client)), map + 24);
}

Rect migration_draw_client(Diagram *diagram, const Model *model, HostId client, uint16_t slot,
                           HostId owner, Point top)
{
    ClientLook look = figure_client_look(model, client);
    FigureText entry = map_entry(model, slot, owner);
    float width = migration_client_width(diagram, model, client, slot, owner);
    Rect screen = {top.x - width / 2, top.y, width, MAP_SCREEN_HEIGHT};
    diagram_client(diagram, look, screen);
    if (entry.chars[0] == '\0') return screen;
    diagram_range(diagram,
                  (RangeLook){owner, slot, slot, figure_node_look(model, owner).shard, RANGE_COPY,
                              entry.chars, .align = ALIGN_CENTER},
                  (Rect){screen.x + 12, screen.y + 43, width - 24, 30});
    diagram->objects.count--; /* merge the slot map entry just drawn into the client's object */
    return screen;
}

static void draw_map_note(const MigrationScene *scene, uint16_t slot, Rect screen)
{
    const Chain *requests = &scene->traffic.requests;
    const Exchange *first = &requests->items[0];
    if (scene->layout.is_portrait) return;
    if (requests->count < 2 || first->end != CLIENT_REDIRECT || scene->traffic.third != HOST_NONE)
        return;
    const RequestPath *path = scene->input->request;
    bool is_updated = path ? path->mapped_after != path->mapped_before
                           : traffic_updates_map(scene->input, first->client, slot, first->sent);
    if (first->is_ask ? is_updated : !is_updated) return;
    description_add_text(&scene->diagram->description, TOPIC_EVENTS, "After %s, the map of %s %s.",
                         is_updated ? "MOVED" : "ASK",
                         describe_host(scene->input->model, first->client),
                         is_updated ? "is updated" : "does not change");
    const Rect *strips = scene->layout.strips;
    const char *note = is_updated ? "its map is updated" : "its map does not change";
    TextStyle style = {.align = ALIGN_CENTER, .color = scene->diagram->colors.text2};
    if (diagram_text_width(scene->diagram, style, note) + 16 >
        strips[SIDE_TARGET].x - rect_right(strips[SIDE_SOURCE]))
        return;
    diagram_label(scene->diagram, (Point){rect_center(screen).x, rect_bottom(screen) + 34}, style,
                  "%s", note);
}

/* An atomic migration pauses writes to all slots. If a waiting request is for another slot, adds that to its label. */
static void name_other_slot(const MigrationScene *scene, Exchange *exchange, float room)
{
    int slot = request_key_slot(exchange->key);
    if (exchange->key.size == 0 || slot == scene->migration.slot || scene->input->request) return;
    char text[sizeof(exchange->request)];
    snprintf(text, sizeof(text), "%.40s (slot %d)", exchange->request, slot);
    if (diagram_pill_width(scene->diagram, (PillLook){.text = text}) <= room)
        memcpy(exchange->request, text, sizeof(text));
}

/* Draws up to two requests that wait at the paused source. The second takes the place that a reply would have. */
static void draw_waiting(const MigrationScene *scene, Rect screen)
{
    const MigrationLayout *layout = &scene->layout;
    float end = layout->is_portrait ? layout->middle.y + 2 : migration_draw_gate(scene) - 2;
    description_add_text(&scene->diagram->description, TOPIC_RESULT, "%s waits for %s to reply.",
                         describe_host(scene->input->model, scene->traffic.client),
                         migration_name(scene, SIDE_SOURCE));
    for (uint32_t i = 0; i < scene->stream.waiting.count; i++) {
        Exchange shown = scene->stream.waiting.items[i];
        migration_describe_exchange(scene, &shown);
        ExchangePlace place = place_at_side(scene, &shown, screen, layout->lane_y, 0);
        if (i > 0) {
            for (uint32_t k = 0; k < 3; k++) place.request[k] = place.reply[2 - k];
            place.request_pill = place.reply_pill;
            if (layout->is_portrait)
                place.request_pill.x = layout->pills_end - place.pill_width / 2;
        }
        place.request[2].y = end;
        name_other_slot(scene, &shown, place.pill_width);
        migration_draw_exchange(scene->diagram, &shown, &place, 0);
    }
}

static void draw_client(const MigrationScene *scene)
{
    const Model *model = scene->input->model;
    const Chain *requests = &scene->traffic.requests;
    const MigrationLayout *layout = &scene->layout;
    HostId client = scene->traffic.client;
    int requested = requests->count > 0 ? request_key_slot(requests->items[0].key) : -1;
    const RequestPath *path = scene->input->request;
    uint16_t slot = path             ? path->slot
                    : requested >= 0 ? (uint16_t)requested
                                     : scene->migration.slot;
    HostId owner = !path ? clientmap_host(&model->state.hosts.items[client].client_map, slot)
                   : path->has_changed ? path->mapped_before
                                       : path->mapped_after;
    Point top = {rect_center(layout->frame).x, layout->frame.y + 8};
    if (layout->is_portrait) {
        top = migration_sender_center(
            layout, migration_client_width(scene->diagram, model, client, slot, owner));
        top.y -= MAP_SCREEN_HEIGHT / 2;
    }
    Rect screen = migration_draw_client(scene->diagram, model, client, slot, owner, top);
    if (owner != HOST_NONE)
        description_add_text(&scene->diagram->description, TOPIC_KEYS,
                             "The map of %s assigns slot %u to %s.", describe_host(model, client),
                             slot, describe_host(model, owner));
    for (uint32_t i = 0; i < requests->count; i++) {
        Exchange shown = requests->items[i];
        uint32_t number = 2 * i + 1;
        bool is_third = migration_side(&scene->migration, shown.node) == SIDE_COUNT;
        if (!is_third || layout->has_guest) migration_describe_exchange(scene, &shown);
        if (is_third) {
            if (layout->has_guest) draw_third(scene, &shown, screen, number);
            continue;
        }
        ExchangePlace place = place_at_side(scene, &shown, screen, layout->lane_y, number);
        migration_draw_exchange(scene->diagram, &shown, &place, number);
        draw_silence(scene, &shown, &place);
    }
    if (scene->stream.waiting.count > 0) draw_waiting(scene, screen);
    draw_map_note(scene, slot, screen);
}

/* --- the operator --- */

/* Shortens an operator's command for drawing: drops long arguments, and an OK that the lesson does not mention. */
static Exchange abridged(const MigrationScene *scene, Exchange command)
{
    bool is_order = order_moves(command.command, scene->migration.slot);
    bool is_named = figure_names(scene->input, command.reply) &&
                    !(scene->layout.is_portrait && scene->traffic.has_one_transfer);
    if (is_order && command.end == CLIENT_OK && !is_named) command.has_reply = false;
    if (order_is(command.command, "migrateslots"))
        command.request[strlen("CLUSTER MIGRATESLOTS")] = '\0';
    if (order_is(command.command, "migration"))
        command.request[strlen("CLUSTER MIGRATION IMPORT")] = '\0';
    return command;
}

static float laptop_width(const MigrationScene *scene)
{
    return diagram_client_width(scene->diagram, figure_client_look(scene->input->model, HOST_NONE));
}

static Rect draw_laptop(const MigrationScene *scene, Point center, float height)
{
    ClientLook look = figure_client_look(scene->input->model, HOST_NONE);
    look.is_down = scene->traffic.is_operator_down;
    float width = laptop_width(scene);
    Rect screen = {center.x - width / 2, center.y - height / 2, width, height};
    diagram_client(scene->diagram, look, screen);
    if (look.is_down)
        description_add_text(&scene->diagram->description, TOPIC_NODES,
                             "redis-cli has been killed.");
    if (look.is_down)
        draw_line(&scene->diagram->list, (Point){screen.x + 10, center.y + 1},
                  (Point){rect_right(screen) - 10, center.y + 1},
                  stroke_solid(scene->diagram->colors.danger_text, 2.5f));
    return screen;
}

static void draw_operator(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    const MigrationLayout *layout = &scene->layout;
    Point center = layout->is_portrait ? migration_sender_center(layout, laptop_width(scene))
                                       : (Point){rect_center(layout->frame).x, layout->lane_y + 12};
    Rect screen = draw_laptop(scene, center, CLIENT_HEIGHT);
    bool is_numbered = scene->traffic.numbers_commands;
    if (scene->traffic.is_operator_down) return;
    for (uint32_t i = 0, number = 1; i < commands->count; i++) {
        Exchange command = abridged(scene, commands->items[i]);
        migration_describe_exchange(scene, &command);
        ExchangePlace place =
            place_at_side(scene, &command, screen, center.y, is_numbered ? number : 0);
        if (!layout->is_portrait) {
            place.reply[1].y = place.reply[2].y = place.reply_pill.y = center.y + LANE_GAP - 4;
            place.reply[2].x += (place.reply[1].x - place.reply[2].x > 0 ? 8.0f : -8.0f);
        }
        migration_draw_exchange(scene->diagram, &command, &place, is_numbered ? number : 0);
        draw_silence(scene, &commands->items[i], &place);
        number += command.has_reply ? 2 : 1;
    }
}

/* Draws the operator below the client, with its last command above it and an arrow to each node that received that
 * command. */
static void draw_operator_below(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    const MigrationLayout *layout = &scene->layout;
    float y = layout->guest_y + 2;
    Rect screen = draw_laptop(scene, (Point){rect_center(layout->frame).x, y}, CLIENT_HEIGHT);
    if (commands->count == 0 || scene->traffic.is_operator_down) return;
    Exchange command = abridged(scene, commands->items[commands->count - 1]);
    migration_fit_request(scene, &command, 0, layout->middle.w + 16);
    for (const Exchange *each = commands->items; each < commands->items + commands->count; each++) {
        if (strcmp(each->request, commands->items[commands->count - 1].request) != 0) continue;
        bool is_left = each->node == scene->migration.hosts[SIDE_SOURCE];
        Point way[] = {{is_left ? screen.x - 8 : rect_right(screen) + 8, y},
                       {is_left ? layout->middle.x - 12 : rect_right(layout->middle) + 12, y}};
        diagram_arrow(scene->diagram, 2 * each->sent, way, 2, (ArrowStyle){0});
        Exchange shown = abridged(scene, *each);
        shown.has_reply = false;
        migration_describe_exchange(scene, &shown);
    }
    diagram_pill(scene->diagram,
                 (PillLook){2 * command.sent, PILL_REQUEST, command.request, .align = ALIGN_CENTER,
                            .size = TEXT_SIZE_SMALL, .width = layout->middle.w + 16},
                 (Point){rect_center(screen).x, screen.y - 28});
}

/* In portrait, draws the operator beside the client, with its last command and an arrow to that command's node. */
static void draw_operator_beside(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    const MigrationLayout *layout = &scene->layout;
    Point center = {layout->pills_end - 12 - laptop_width(scene) / 2, layout->guest_y - 6};
    if (commands->count == 0 || scene->traffic.is_operator_down) {
        draw_laptop(scene, center, CLIENT_HEIGHT);
        return;
    }
    center.y += 26;
    Rect screen = draw_laptop(scene, center, 38);
    Exchange command = abridged(scene, commands->items[commands->count - 1]);
    bool is_up = command.node == scene->migration.hosts[SIDE_SOURCE];
    float x = layout->pills_end + OPERATOR_LANE / 2;
    Point way[] = {{rect_right(screen) + 6, center.y},
                   {x, center.y},
                   {x, is_up ? layout->middle.y + 2 : rect_bottom(layout->middle) - 2}};
    command.has_reply = false;
    migration_describe_exchange(scene, &command);
    float width = migration_fit_request(scene, &command, 0, screen.w + 52);
    diagram_arrow(scene->diagram, 2 * command.sent, way, 3, (ArrowStyle){0});
    diagram_pill(scene->diagram,
                 (PillLook){2 * command.sent, PILL_REQUEST, command.request, .align = ALIGN_RIGHT,
                            .size = TEXT_SIZE_SMALL, .width = width},
                 (Point){layout->pills_end + 4, screen.y - 26});
}

void migration_draw_senders(const MigrationScene *scene)
{
    const Traffic *traffic = &scene->traffic;
    if (traffic->third != HOST_NONE && scene->layout.has_guest)
        diagram_node(scene->diagram, figure_node_look(scene->input->model, traffic->third),
                     rect_center(third_rect(scene)), GUEST_SIZE)
            ->entrance = ENTRANCE_TRAVEL;
    if (traffic->client == HOST_NONE) {
        if (traffic->has_operator) draw_operator(scene);
        return;
    }
    draw_client(scene);
    if (!traffic->has_operator || traffic->third != HOST_NONE || !scene->layout.has_guest) return;
    if (scene->layout.is_portrait) draw_operator_beside(scene);
    else draw_operator_below(scene);
}
