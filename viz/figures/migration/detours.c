/* detours.c -- the last ASK and the last MOVED of a slot, side by side. */
#include "viz/figures/migration/parts.h"

#include "viz/ui/rect.h"

#define PANEL_GAP 24.0f
#define INSET     24.0f
#define HEADING   64.0f

/* `away` is -1 for the node above the client, and 1 for the one below it. */
static void draw_leg(Diagram *diagram, const Model *model, const Exchange *exchange, Rect screen,
                     Point center, float away)
{
    NodeLook look = figure_node_look(model, exchange->node);
    center.x -= diagram_node_width(diagram, look, NODE_SIZE) / 2;
    float end = center.x - diagram_node_width(diagram, look, NODE_SIZE) / 2 - 4;
    float start = away < 0 ? screen.y - 6 : rect_bottom(screen) + 16;
    float high = center.y - LANE_GAP / 2, low = center.y + LANE_GAP / 2;
    float out = screen.x + (away < 0 ? 22.0f : 58.0f), back = screen.x + (away < 0 ? 58.0f : 22.0f);
    float x = (screen.x + 64 + end - 14) / 2;
    ExchangePlace place = {.request = {{out, start}, {out, high}, {end, high}},
                           .reply = {{end, low}, {back, low}, {back, start}},
                           .request_pill = {x, high},
                           .reply_pill = {x, low},
                           .pill_width = 2 * (end - 20 - x)};
    diagram_node(diagram, look, center, NODE_SIZE);
    migration_draw_exchange(diagram, exchange, &place, away < 0 ? 1 : 3);
}

static void draw_detour(Diagram *diagram, const FigureInput *input, uint16_t slot, bool is_ask,
                        Rect panel)
{
    const Theme *colors = &diagram->colors;
    const char *name = is_ask ? "ASK" : "MOVED";
    Chain chain;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "detour");
    draw_rect(&diagram->list, panel, 16, colors->panel, stroke_solid(colors->line, 1.5f));
    diagram->background = colors->panel;
    diagram_label(diagram, (Point){panel.x + INSET, panel.y + 38},
                  (TextStyle){.size = 28, .weight = WEIGHT_BOLD, .width = panel.w - 2 * INSET},
                  "%s: %s", name, is_ask ? "this request only" : "from now on");
    rect_take_top(&panel, HEADING);
    Point center = rect_center(panel);
    if (!traffic_find_detour(input, slot, is_ask, &chain)) {
        diagram_label(diagram, center, (TextStyle){.align = ALIGN_CENTER, .color = colors->text2},
                      "No client has followed %s.", name);
        return;
    }
    const Exchange *first = &chain.items[0], *second = &chain.items[1];
    Rect screen = migration_draw_client(
        diagram, input->model, first->client, slot, is_ask ? first->node : second->node,
        (Point){panel.x + INSET + 94, center.y - MAP_SCREEN_HEIGHT / 2 - 10});
    float x = rect_right(panel) - INSET;
    draw_leg(diagram, input->model, first, screen, (Point){x, panel.y + 58}, -1);
    draw_leg(diagram, input->model, second, screen, (Point){x, rect_bottom(panel) - 66}, 1);
    diagram_label(diagram, (Point){x, rect_bottom(panel) - 126},
                  (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = colors->text},
                  "%s", is_ask ? "not the owner yet" : "the owner");
    diagram_label(diagram, (Point){rect_right(screen) + 28, rect_center(screen).y + 16},
                  (TextStyle){.color = colors->text2, .width = x - rect_right(screen) - 28}, "%s",
                  is_ask ? "its map does not change" : "its map is updated");
}

void migration_draw_detours(Diagram *diagram, const FigureInput *input, uint16_t slot)
{
    Color background = diagram->background;
    Rect area = rect_inset(input->area, 0, 4);
    draw_detour(diagram, input, slot, true, rect_column(area, 0, 2, PANEL_GAP));
    draw_detour(diagram, input, slot, false, rect_column(area, 1, 2, PANEL_GAP));
    diagram->background = background;
}
