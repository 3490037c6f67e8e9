/* detours.c -- draws the last ASK and the last MOVED redirect of a slot, each in its own panel. */
#include "viz/figures/migration/parts.h"

#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>

#define WIDE_PANEL 500.0f

typedef struct Measures { /* the dimensions of a panel that shows one redirected request */
    float inset, heading, title_size;
    float node_size, lane_gap;
    float above, below; /* from the panel's heading and bottom to the centres of its two nodes */
    float out, back;    /* from the left edge of the client's laptop to its two arrows */
} Measures;

static const Measures wide = {24, 64, 28, NODE_SIZE, LANE_GAP, 58, 66, 22, 58};
static const Measures narrow = {10, 64, 28, 60, 44, 58, 66, 8, 28};
static const Measures low = {10, 40, 24, 60, 42, 44, 48, 10, 30}; /* for a portrait area */

/* Draws one request and its reply. `away` is -1 for the node above the client, and 1 for the node below it. */
static void draw_leg(const MigrationScene *scene, const Measures *measures, Exchange exchange,
                     Rect screen, Point center, float away)
{
    Diagram *diagram = scene->diagram;
    NodeLook look = figure_node_look(scene->input->model, exchange.node);
    uint32_t number = away < 0 ? 1 : 3;
    center.x -= diagram_node_width(diagram, look, measures->node_size) / 2;
    float end = center.x - diagram_node_width(diagram, look, measures->node_size) / 2 - 4;
    float start = away < 0 ? screen.y - 6 : rect_bottom(screen) + 16;
    float high = center.y - measures->lane_gap / 2, bottom = center.y + measures->lane_gap / 2;
    float out = screen.x + (away < 0 ? measures->out : measures->back);
    float back = screen.x + (away < 0 ? measures->back : measures->out);
    float x = (screen.x + measures->back + end - 8) / 2;
    ExchangePlace place = {.request = {{out, start}, {out, high}, {end, high}},
                           .reply = {{end, bottom}, {back, bottom}, {back, start}},
                           .request_pill = {x, high},
                           .reply_pill = {x, bottom},
                           .pill_width = 2 * (end - 20 - x)};
    migration_describe_exchange(scene, &exchange);
    migration_fit_request(scene, &exchange, number, place.pill_width);
    migration_fit_reply(scene, &exchange, number, place.pill_width);
    diagram_node(diagram, look, center, measures->node_size);
    migration_draw_exchange(diagram, &exchange, &place, number);
}

static void draw_detour(const MigrationScene *scene, const Measures *measures, bool is_ask,
                        Rect panel)
{
    Diagram *diagram = scene->diagram;
    const Theme *colors = &diagram->colors;
    const char *name = is_ask ? "ASK" : "MOVED";
    uint16_t slot = scene->migration.slot;
    Chain chain;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "detour");
    draw_rect(&diagram->list, panel, 16, colors->panel, stroke_solid(colors->line, 1.5f));
    diagram->background = colors->panel;
    Rect heading =
        rect_inset(rect_take_top(&panel, measures->heading), fmaxf(measures->inset, 16), 0);
    diagram_label(diagram, (Point){heading.x, heading.y + roundf(measures->heading * 0.6f)},
                  (TextStyle){measures->title_size, WEIGHT_BOLD, .width = heading.w}, "%s: %s",
                  name, is_ask ? "this request only" : "from now on");
    Point center = rect_center(panel);
    if (!traffic_find_detour(scene->input, slot, is_ask, &chain)) {
        diagram_label(diagram, center, (TextStyle){.align = ALIGN_CENTER, .color = colors->text2},
                      "No client has followed %s.", name);
        description_add_text(&diagram->description, TOPIC_EVENTS, "No client has followed %s.",
                             name);
        return;
    }
    const Exchange *first = &chain.items[0], *second = &chain.items[1];
    description_add_text(&diagram->description, TOPIC_EVENTS, "One panel shows that %s applies %s.",
                         name, is_ask ? "to this request only" : "from now on");
    Rect screen = migration_draw_client(
        diagram, scene->input->model, first->client, slot, is_ask ? first->node : second->node,
        (Point){panel.x + measures->inset + 94, center.y - MAP_SCREEN_HEIGHT / 2 - 10});
    float x = rect_right(panel) - measures->inset, y = rect_bottom(panel) - measures->below;
    draw_leg(scene, measures, *first, screen, (Point){x, panel.y + measures->above}, -1);
    draw_leg(scene, measures, *second, screen, (Point){x, y}, 1);
    description_add_text(&diagram->description, TOPIC_EVENTS, "After %s, the map of %s %s.", name,
                         describe_host(scene->input->model, first->client),
                         is_ask ? "does not change" : "is updated");
    diagram_label(diagram, (Point){x, y - measures->lane_gap - 12},
                  (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = colors->text},
                  "%s", is_ask ? "not the owner yet" : "the owner");
    Point at = {rect_right(screen) + 28, rect_center(screen).y + 16};
    if (measures == &narrow) at = (Point){screen.x + 48, screen.y - 22};
    if (measures == &low) at = (Point){rect_right(screen) + 14, rect_center(screen).y};
    diagram_label(diagram, at,
                  (TextStyle){.size = measures == &wide ? 0 : TEXT_SIZE_SMALL,
                              .color = colors->text2,
                              .width = x - at.x},
                  "%s", is_ask ? "its map does not change" : "its map is updated");
}

void migration_draw_detours(const MigrationScene *scene)
{
    Color background = scene->diagram->background;
    Rect area = rect_inset(scene->input->area, 0, 4);
    for (uint32_t i = 0; i < 2; i++) {
        Rect panel = rect_column(area, i, 2, 24);
        const Measures *measures = panel.w >= WIDE_PANEL ? &wide : &narrow;
        if (figure_is_portrait(scene->input)) {
            panel = rect_inset(area, -8, -10);
            panel.h = (panel.h - 8) / 2;
            panel.y += (float)i * (panel.h + 8);
            measures = &low;
        }
        draw_detour(scene, measures, i == 0, panel);
    }
    scene->diagram->background = background;
}
