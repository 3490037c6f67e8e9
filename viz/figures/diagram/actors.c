/* actors.c -- nodes, clients and replication links; see vocabulary.h. */
#include "viz/figures/diagram/vocabulary.h"

#include "viz/draw/contrast.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define SMALL_NODE 50.0f /* below this size, outlines and badges are smaller */

static bool is_filled(NodeLook look)
{
    return look.role == NODE_OWNS_SLOTS && !look.is_down;
}

TextStyle diagram_card_text(const Diagram *diagram, NodeLook look)
{
    if (is_filled(look))
        return (TextStyle){.color = diagram_ink(diagram, look.shard),
                           .on = diagram_fill(diagram, look.shard)};
    return (TextStyle){.color = look.is_down ? diagram->colors.text2 : diagram->colors.text,
                       .on = diagram->colors.panel};
}

/* Draws a node's body as a rounded rectangle in every role, so that an animation can morph one role into another. */
static DiagramObject *draw_body(Diagram *diagram, NodeLook look, Rect rect, float radius,
                                float line)
{
    DiagramObject *object = diagram_object(diagram, OBJECT_NODE, look.host, look.name);
    object->state = look.role | (look.is_down ? NODE_STATE_DOWN : 0);
    object->bounds = rect;
    Color fill = diagram_card_text(diagram, look).on, edge = diagram_stroke(diagram, look.shard);
    if (look.is_down)
        edge = !diagram->is_dense             ? diagram->colors.ghost
               : look.role == NODE_OWNS_SLOTS ? diagram->colors.text2
                                              : diagram->colors.text3;
    else if (look.shard == SHARD_NONE) edge = diagram->colors.text3;
    else if (is_filled(look) && !diagram->in_focus) edge = fill;
    else if (is_filled(look)) edge = color_readable(fill, diagram->background, CONTRAST_SHAPE);
    draw_rect(&diagram->list, rect_inset(rect, line / 2, line / 2), radius - line / 2, fill,
              stroke_solid(edge, line));
    return object;
}

/* Draws a node's status badge: a disc with a sign of a few lines, whose coordinates are hundredths of the radius. */
void symbol_badge(Diagram *diagram, Badge badge, Point center, float radius)
{
    static const struct {
        uint32_t count;
        int8_t lines[4][4];
    } signs[] = {
        [BADGE_DOWN] = {2, {{-38, -38, 38, 38}, {38, -38, -38, 38}}},
        [BADGE_FROZEN] = {2, {{-28, -40, -28, 40}, {28, -40, 28, 40}}},
        [BADGE_STOPPED] =
            {4, {{-32, -32, 32, -32}, {32, -32, 32, 32}, {32, 32, -32, 32}, {-32, 32, -32, -32}}},
        [BADGE_IMPAIRED] = {2, {{0, -52, 0, 10}, {0, 48, 0, 52}}},
        [BADGE_LINK] = {3, {{-65, 0, -38, 0}, {38, 0, 65, 0}, {15, -50, -15, 50}}},
        [BADGE_SUSPECTED] =
            {4, {{-28, -40, 5, -58}, {5, -58, 32, -28}, {32, -28, 0, 14}, {0, 52, 0, 56}}},
        [BADGE_PAUSED] = {2, {{-28, -40, -28, 40}, {28, -40, 28, 40}}}};
    const Theme *colors = &diagram->colors;
    bool is_harm = badge < BADGE_SUSPECTED;
    float unit = radius / 100;
    draw_disc(&diagram->list, center, radius, is_harm ? colors->danger : colors->text, STROKE_NONE);
    for (uint32_t i = 0; i < signs[badge].count; i++) {
        const int8_t *line = signs[badge].lines[i];
        draw_line(&diagram->list,
                  (Point){center.x + unit * (float)line[0], center.y + unit * (float)line[1]},
                  (Point){center.x + unit * (float)line[2], center.y + unit * (float)line[3]},
                  stroke_round(is_harm ? colors->danger_ink : colors->ink, radius * 0.22F));
    }
}

static void draw_badge(Diagram *diagram, NodeLook look, Point center, float radius)
{
    if (look.hides_badge || (!look.badge && !look.is_down && !look.is_frozen)) return;
    draw_disc(&diagram->list, center, radius * 1.2f, diagram->background, STROKE_NONE);
    symbol_badge(diagram,
                 look.badge     ? look.badge
                 : look.is_down ? BADGE_DOWN
                                : BADGE_PAUSED,
                 center, radius);
}

static TextStyle name_style(const Diagram *diagram, NodeLook look, float size)
{
    TextStyle style = diagram_card_text(diagram, look);
    style.size = fmaxf(TEXT_SIZE_SMALL, roundf(size * (strlen(look.name) > 2 ? 0.33f : 0.37f)));
    if (size < SMALL_NODE) style.size = fmaxf(TEXT_SIZE_SMALL, roundf(size * 0.5f));
    if (diagram->is_dense)
        style.size = fmaxf(TEXT_SIZE_DENSE,
                           roundf(size * (0.48F - 0.05F * fmaxf((float)strlen(look.name), 2))));
    if (look.name_size > 0) style.size = look.name_size;
    style.weight = WEIGHT_BOLD;
    style.align = ALIGN_CENTER;
    style.width = diagram->is_dense ? 0 : fmaxf(size, NODE_SIZE) * 2 - 20;
    return style;
}

float diagram_node_width(const Diagram *diagram, NodeLook look, float size)
{
    float text = diagram_text_width(diagram, name_style(diagram, look, size), look.name);
    if (diagram->is_dense) return fmaxf(size, ceilf(text) + (text > 56 ? 18.0F : 8.0F));
    return fmaxf(size, ceilf(text) + (size < SMALL_NODE ? 14.0f : 20.0f));
}

DiagramObject *diagram_node(Diagram *diagram, NodeLook look, Point center, float size)
{
    float width = diagram_node_width(diagram, look, size);
    Rect rect = {center.x - width / 2, center.y - size / 2, width, size};
    bool is_small = size < (diagram->is_dense ? 62 : SMALL_NODE);
    float radius = look.role == NODE_REPLICATES ? size / 2 : size * 0.17f;
    DiagramObject *object = draw_body(diagram, look, rect, radius, is_small ? 3 : 4);
    diagram_text(diagram, center, name_style(diagram, look, size), look.name);
    draw_badge(diagram, look, (Point){rect.x + size * 0.07f, rect.y + size * 0.07f},
               is_small ? (size < 40 && diagram->is_dense ? 7.0F : 9.0F) : 15.0F);
    return object;
}

DiagramObject *diagram_card(Diagram *diagram, NodeLook look, Rect rect, const char *role,
                            const char *note)
{
    bool is_round = look.role == NODE_REPLICATES, is_narrow = rect.w <= NARROW_CARD;
    float inset = is_narrow ? 10.0f : is_round ? 30.0f : 18.0f, y = rect.y + 30;
    DiagramObject *object = draw_body(diagram, look, rect,
                                      !is_round   ? 13.0f
                                      : is_narrow ? 26.0f
                                                  : 42.0f,
                                      4);
    TextStyle name = diagram_card_text(diagram, look), words = name;
    name.size = is_narrow ? 24 : 28;
    if (is_narrow) words.size = TEXT_SIZE_SMALL;
    name.weight = WEIGHT_BOLD;
    name.width = rect.w - 2 * inset;
    diagram_text(diagram, (Point){rect.x + inset, y}, name, look.name);
    float x =
        rect.x + inset + diagram_text_width(diagram, name, look.name) + (is_narrow ? 6.0f : 12.0f);
    float right = rect_right(rect) - inset;

    /* If the header is too narrow for both, `note` has priority over `role`, since the node's shape shows the role. */
    TextStyle bold = words;
    bold.weight = WEIGHT_BOLD;
    bold.align = ALIGN_RIGHT;
    float note_width = note[0] ? diagram_text_width(diagram, bold, note) : 0;
    if (note[0] && x + note_width <= right) {
        diagram_text(diagram, (Point){right, y + 2}, bold, note);
        right -= note_width + 12;
    }
    if (!is_filled(look)) words.color = diagram->colors.text2;
    if (x + diagram_text_width(diagram, words, role) <= right)
        diagram_text(diagram, (Point){x, y + 2}, words, role);
    draw_badge(diagram, look, (Point){rect.x + (is_round ? 8.0f : 1.0f), rect.y + 1}, 15);
    return object;
}

static TextStyle client_style(const Diagram *diagram, ClientLook look)
{
    return (TextStyle){.size = diagram->is_dense ? 18 : 0,
                       .weight = WEIGHT_SEMIBOLD,
                       .is_mono = look.host == HOST_NONE,
                       .align = ALIGN_CENTER,
                       .color = look.is_down ? diagram->colors.text3 : diagram->colors.text,
                       .on = diagram->colors.raised,
                       .width = 220};
}

float diagram_client_width(const Diagram *diagram, ClientLook look)
{
    float text = diagram_text_width(diagram, client_style(diagram, look), look.name);
    return diagram->is_dense ? fmaxf(48, text + 18) : fmaxf(104, text + 30);
}

DiagramObject *diagram_client(Diagram *diagram, ClientLook look, Rect screen)
{
    DiagramObject *object = diagram_object(diagram, OBJECT_CLIENT, look.host, look.name);
    object->state = look.is_down ? NODE_STATE_DOWN : 0;
    Color edge = look.is_down ? diagram->colors.ghost : diagram->colors.text2;
    float scale = diagram->is_dense ? 0.5F : 1;
    Rect base = {screen.x, rect_bottom(screen) + 5 * scale, screen.w, 7 * scale};
    draw_rect(&diagram->list, screen, 8 * scale, diagram->colors.raised,
              stroke_solid(edge, 1 + 2 * scale));
    draw_rect(&diagram->list, rect_inset(base, -12 * scale, 0), base.h / 2, edge, STROKE_NONE);
    TextStyle style = client_style(diagram, look);
    style.width = screen.w - 12;
    Point at = {screen.x + screen.w / 2, screen.y + (screen.h > 70 ? 22 : screen.h / 2)};
    diagram_text(diagram, at, style, look.name);
    draw_badge(diagram, (NodeLook){.is_down = look.is_down}, (Point){screen.x, screen.y + 2}, 14);
    return object;
}

DiagramObject *diagram_link(Diagram *diagram, HostId replica, uint16_t shard, Point from, Point to,
                            bool is_broken)
{
    DiagramObject *object = diagram_object(diagram, OBJECT_LINK, replica, "");
    object->state = is_broken;
    Stroke stroke = stroke_round(diagram_stroke(diagram, shard), 3);
    if (is_broken) {
        stroke.color = diagram->in_focus ? diagram->colors.text3 : diagram->colors.ghost;
        if (diagram->is_dense) stroke.color = diagram->colors.text2;
        stroke.dash = (Dash){2, 8, 0};
        draw_line(&diagram->list, from, to, stroke);
        return object;
    }
    float length = fmaxf(hypotf(to.x - from.x, to.y - from.y), 1);
    Point way = {(to.x - from.x) / length, (to.y - from.y) / length};
    Point tip = {to.x - way.x * 3, to.y - way.y * 3}, back = {tip.x - way.x * 9, tip.y - way.y * 9};
    Point head[] = {
        {back.x - way.y * 8, back.y + way.x * 8}, tip, {back.x + way.y * 8, back.y - way.x * 8}};
    draw_line(&diagram->list, from, tip, stroke);
    draw_polyline(&diagram->list, head, ARRAY_LENGTH(head), stroke);
    return object;
}
