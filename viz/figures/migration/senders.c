/* senders.c -- the client and the operator, with their requests and the replies. */
#include "viz/figures/migration/parts.h"

#include "viz/figures/migration/orders.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"

#include "viz/scene/exchange_labels.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define MAP_WIDTH  140.0f
#define GUEST_SIZE 64.0f
#define GUEST_LANE 13.0f /* from the centre to the arrows of a third node */

/* --- one exchange --- */

static void draw_pill(Diagram *diagram, PillLook look, const ExchangePlace *place, Point at,
                      bool follows)
{
    look.align = !place->is_beside           ? ALIGN_CENTER
                 : look.kind == PILL_REQUEST ? ALIGN_RIGHT
                                             : ALIGN_LEFT;
    if (place->is_beside || diagram_pill_width(diagram, look) > place->pill_width)
        look.size = TEXT_SIZE_SMALL;
    look.width = place->pill_width;
    diagram_pill(diagram, look, at)->follows = follows;
}

void migration_draw_exchange(Diagram *diagram, const Exchange *exchange, const ExchangePlace *place,
                             uint32_t number)
{
    /* A redirect is the record of a reply and of the next request, which must look different. */
    uint64_t request = 2 * exchange->sent, reply = 2 * exchange->ended + 1;
    bool follows = number > 1;
    diagram_arrow(diagram, request, place->request, 3, (ArrowStyle){0})->follows = follows;
    draw_pill(diagram, (PillLook){request, PILL_REQUEST, exchange->request, .number = number},
              place, place->request_pill, follows);
    if (!exchange->has_reply) return;
    PillKind kind = exchange->is_ask                ? PILL_ASK
                    : exchange->end == CLIENT_ERROR ? PILL_ERROR
                                                    : PILL_REPLY;
    diagram_arrow(
        diagram, reply, place->reply, 3,
        (ArrowStyle){.is_dashed = exchange->is_ask,
                     .color = kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE});
    Exchange shown = *exchange;
    if (number) exchange_delimit_reply(&shown);
    draw_pill(diagram, (PillLook){reply, kind, shown.reply, .number = number ? number + 1 : 0},
              place, place->reply_pill, false);
}

static void draw_silence(const MigrationScene *scene, const Exchange *exchange, Point at)
{
    bool is_down = figure_node_look(scene->input->model, exchange->node).is_down;
    if (exchange->has_reply || (exchange->ended == 0 && !is_down)) return;
    diagram_label(scene->diagram, at,
                  (TextStyle){.align = ALIGN_CENTER,
                              .weight = WEIGHT_BOLD,
                              .color = scene->diagram->colors.danger_text},
                  "no reply");
}

static bool fits(const MigrationScene *scene, const char *request, uint32_t number, float width)
{
    PillLook look = {.text = request, .size = TEXT_SIZE_SMALL, .number = number};
    return diagram_pill_width(scene->diagram, look) <= width;
}

/* A command that is too wide loses the slot, which the figure names, and then its last words. */
static void shorten(const MigrationScene *scene, char *request, uint32_t number, float width)
{
    char slot[16], *at;
    size_t size = (size_t)snprintf(slot, sizeof(slot), " %u ", scene->migration.slot) - 1;
    if (!fits(scene, request, number, width) && (at = strstr(request, slot)) != NULL)
        memmove(at, at + size, strlen(at + size) + 1);
    while (!fits(scene, request, number, width) && (at = strrchr(request, ' ')) != NULL) {
        *at = '\0';
        char *last = strrchr(request, ' '); /* "4 keys" goes as a whole */
        if (last && strncmp(at + 1, "key", 3) == 0) *last = '\0';
    }
}

/* --- places --- */

static ExchangePlace place_at_side(const MigrationScene *scene, Side side, Rect screen, float y)
{
    Rect card = scene->layout.cards[side];
    float inward = side == SIDE_SOURCE ? 1 : -1;
    float edge = side == SIDE_SOURCE ? card.x : rect_right(card);
    float start = rect_center(screen).x - inward * (screen.w / 2 + 10);
    float outer = edge + inward * 44, inner = outer + inward * 48, low = y + LANE_GAP;
    bool is_tight = scene->layout.frame.w < FIGURE_AREA.w;
    float limit = is_tight ? edge : outer + inward * 6, x = (limit + start) / 2;
    return (ExchangePlace){.request = {{start, y}, {outer, y}, {outer, card.y - 2}},
                           .reply = {{inner, card.y - 2}, {inner, low}, {start, low}},
                           .request_pill = {x, y},
                           .reply_pill = {is_tight ? (outer + start) / 2 : x, low},
                           .pill_width = fabsf(start - limit) - 8};
}

/* Two straight arrows, each with its pill beside it. */
static void draw_third(const MigrationScene *scene, const Exchange *exchange, Rect screen,
                       uint32_t number)
{
    const MigrationLayout *layout = &scene->layout;
    float x = rect_center(screen).x, left = x - GUEST_LANE, right = x + GUEST_LANE;
    float top = rect_bottom(screen) + 16, bottom = layout->guest_y - GUEST_SIZE / 2 - 3;
    float y = layout->middle.y - 32, room = left - 10 - rect_right(layout->strips[SIDE_SOURCE]);
    ExchangePlace place = {.request = {{left, top}, {left, y}, {left, bottom}},
                           .reply = {{right, bottom}, {right, y}, {right, top}},
                           .request_pill = {left - 10, y},
                           .reply_pill = {right + 10, y},
                           .pill_width = room - 2,
                           .is_beside = true};
    migration_draw_exchange(scene->diagram, exchange, &place, number);
}

/* --- the client --- */

Rect migration_draw_client(Diagram *diagram, const Model *model, HostId client, uint16_t slot,
                           HostId owner, Point top)
{
    ClientLook look = figure_client_look(model, client);
    bool has_map = owner < model->hosts.count;
    char entry[48] = "";
    if (has_map)
        snprintf(entry, sizeof(entry), "%u → %s", slot, model->state.hosts.items[owner].name);
    TextStyle style = {.size = TEXT_SIZE_SMALL, .is_mono = true};
    float map = fminf(fmaxf(MAP_WIDTH, diagram_text_width(diagram, style, entry) + 16), 226);
    float width = fmaxf(diagram_client_width(diagram, look), map + 24);
    Rect screen = {top.x - width / 2, top.y, width, MAP_SCREEN_HEIGHT};
    diagram_client(diagram, look, screen);
    if (!has_map) return screen;
    diagram_range(diagram,
                  (RangeLook){owner, slot, slot, figure_node_look(model, owner).shard, RANGE_COPY,
                              entry, .align = ALIGN_CENTER},
                  (Rect){screen.x + 12, screen.y + 43, width - 24, 30});
    diagram->objects.count--; /* the entry is a part of the laptop */
    return screen;
}

static void draw_map_note(const MigrationScene *scene, uint16_t slot, Rect screen)
{
    const Chain *requests = &scene->traffic.requests;
    const Exchange *first = &requests->items[0];
    if (requests->count < 2 || first->end != CLIENT_REDIRECT || scene->traffic.third != HOST_NONE)
        return;
    bool is_updated = traffic_updates_map(scene->input, first->client, slot, first->sent);
    if (first->is_ask ? is_updated : !is_updated) return;
    const Rect *strips = scene->layout.strips;
    const char *note = is_updated ? "its map is updated" : "its map does not change";
    TextStyle style = {.align = ALIGN_CENTER, .color = scene->diagram->colors.text2};
    if (diagram_text_width(scene->diagram, style, note) + 16 >
        strips[SIDE_TARGET].x - rect_right(strips[SIDE_SOURCE]))
        return;
    diagram_label(scene->diagram, (Point){rect_center(screen).x, rect_bottom(screen) + 34}, style,
                  "%s", note);
}

static void draw_client(const MigrationScene *scene)
{
    const Model *model = scene->input->model;
    const Chain *requests = &scene->traffic.requests;
    const MigrationLayout *layout = &scene->layout;
    HostId client = scene->traffic.client;
    int requested = requests->count > 0 ? request_key_slot(requests->items[0].key) : -1;
    uint16_t slot = requested >= 0 ? (uint16_t)requested : scene->migration.slot;
    HostId owner = clientmap_host(&model->state.hosts.items[client].client_map, slot);
    Rect screen = migration_draw_client(scene->diagram, model, client, slot, owner,
                                        (Point){rect_center(layout->frame).x, layout->frame.y + 8});
    for (uint32_t i = 0; i < requests->count; i++) {
        const Exchange *exchange = &requests->items[i];
        Side side = migration_side(&scene->migration, exchange->node);
        if (side == SIDE_COUNT) {
            if (layout->has_guest) draw_third(scene, exchange, screen, 2 * i + 1);
            continue;
        }
        ExchangePlace place = place_at_side(scene, side, screen, layout->lane_y);
        Exchange shown = *exchange;
        shorten(scene, shown.request, 2 * i + 1, place.pill_width);
        migration_draw_exchange(scene->diagram, &shown, &place, 2 * i + 1);
        draw_silence(scene, exchange, place.reply_pill);
    }
    draw_map_note(scene, slot, screen);
}

/* --- the operator --- */

/* An OK is left out unless the sentence names it, and so are the arguments of a long command. */
static Exchange abridged(const MigrationScene *scene, Exchange command)
{
    bool is_order = order_moves(command.command, scene->migration.slot);
    if (is_order && command.end == CLIENT_OK && !figure_names(scene->input, command.reply))
        command.has_reply = false;
    if (order_is(command.command, "migrateslots"))
        command.request[strlen("CLUSTER MIGRATESLOTS")] = '\0';
    if (order_is(command.command, "migration"))
        command.request[strlen("CLUSTER MIGRATION IMPORT")] = '\0';
    return command;
}

static Rect draw_laptop(const MigrationScene *scene, float center_y)
{
    ClientLook look = figure_client_look(scene->input->model, HOST_NONE);
    look.is_down = scene->traffic.is_operator_down;
    float width = diagram_client_width(scene->diagram, look);
    Rect screen = {rect_center(scene->layout.frame).x - width / 2, center_y - CLIENT_HEIGHT / 2,
                   width, CLIENT_HEIGHT};
    diagram_client(scene->diagram, look, screen);
    if (look.is_down)
        draw_line(&scene->diagram->list, (Point){screen.x + 10, center_y + 1},
                  (Point){rect_right(screen) - 10, center_y + 1},
                  stroke_solid(scene->diagram->colors.danger_text, 2.5f));
    return screen;
}

static void draw_operator(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    float y = scene->layout.lane_y + 12;
    Rect screen = draw_laptop(scene, y);
    bool is_numbered = scene->traffic.numbers_commands;
    if (scene->traffic.is_operator_down) return;
    for (uint32_t i = 0, number = 1; i < commands->count; i++) {
        Exchange command = abridged(scene, commands->items[i]);
        ExchangePlace place =
            place_at_side(scene, migration_side(&scene->migration, command.node), screen, y);
        place.reply[1].y = place.reply[2].y = place.reply_pill.y = y + LANE_GAP - 4;
        place.reply[2].x += (place.reply[1].x - place.reply[2].x > 0 ? 8.0f : -8.0f);
        shorten(scene, command.request, is_numbered ? number : 0, place.pill_width);
        migration_draw_exchange(scene->diagram, &command, &place, is_numbered ? number : 0);
        draw_silence(scene, &commands->items[i], place.reply_pill);
        number += command.has_reply ? 2 : 1;
    }
}

/* Below a client, with its last command above it and an arrow to the node. */
static void draw_operator_below(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    const MigrationLayout *layout = &scene->layout;
    float y = layout->guest_y + 2;
    Rect screen = draw_laptop(scene, y);
    if (commands->count == 0 || scene->traffic.is_operator_down) return;
    Exchange command = abridged(scene, commands->items[commands->count - 1]);
    bool is_left = command.node == scene->migration.hosts[SIDE_SOURCE];
    Point way[] = {{is_left ? screen.x - 8 : rect_right(screen) + 8, y},
                   {is_left ? layout->middle.x - 12 : rect_right(layout->middle) + 12, y}};
    diagram_arrow(scene->diagram, 2 * command.sent, way, 2, (ArrowStyle){0});
    diagram_pill(scene->diagram,
                 (PillLook){2 * command.sent, PILL_REQUEST, command.request, .align = ALIGN_CENTER,
                            .size = TEXT_SIZE_SMALL, .width = layout->middle.w + 16},
                 (Point){rect_center(screen).x, screen.y - 28});
}

void migration_draw_senders(const MigrationScene *scene)
{
    const Traffic *traffic = &scene->traffic;
    if (traffic->third != HOST_NONE && scene->layout.has_guest)
        diagram_node(scene->diagram, figure_node_look(scene->input->model, traffic->third),
                     (Point){rect_center(scene->layout.frame).x, scene->layout.guest_y}, GUEST_SIZE)
            ->entrance = ENTRANCE_TRAVEL;
    if (traffic->client == HOST_NONE) {
        if (traffic->has_operator) draw_operator(scene);
        return;
    }
    draw_client(scene);
    if (traffic->has_operator && traffic->third == HOST_NONE && scene->layout.has_guest)
        draw_operator_below(scene);
}
