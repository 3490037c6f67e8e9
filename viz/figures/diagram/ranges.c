/* ranges.c -- draws slot ranges, and the tapering links (funnels) to their owners; see vocabulary.h. */
#include "viz/figures/diagram/vocabulary.h"

#include "viz/draw/contrast.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define GAP          2.0f
#define COMB         ((Color)0x0000006B)
#define FUNNEL_STEPS 12u
#define FUNNEL_MIX   0.32f /* opacity of the link from a slot range to its owner */

float range_slot_x(Rect bar, uint16_t slot)
{
    return bar.x + (bar.w + GAP) * (float)slot / SLOT_COUNT;
}

Rect range_rect(Rect bar, uint16_t first, uint16_t last)
{
    float left = roundf(range_slot_x(bar, first));
    float right = roundf(bar.x + (bar.w + GAP) * (float)(last + 1) / SLOT_COUNT) - GAP;
    if (right - left < RANGE_WIDTH_MIN) {
        left = fminf(fmaxf((left + right - RANGE_WIDTH_MIN) / 2, bar.x),
                     rect_right(bar) - RANGE_WIDTH_MIN);
        right = left + RANGE_WIDTH_MIN;
    }
    return (Rect){left, bar.y, right - left, bar.h};
}

const char *range_word(RangeState state)
{
    static const char *const words[] = {"served", "at risk", "slow",
                                        "paused", "waiting", "refused"};
    return words[state - RANGE_SERVED];
}

bool range_is_harm(RangeState state)
{
    return state != RANGE_SERVED && state != RANGE_PAUSED;
}

TextStyle symbol_availability(Diagram *diagram, Rect rect, RangeState state, Color hue)
{
    DrawList *list = &diagram->list;
    const Theme *colors = &diagram->colors;
    if (state == RANGE_REFUSED) {
        draw_rect(list, rect, 0, colors->danger, STROKE_NONE);
        if (rect.w > 40)
            draw_pattern(list, rect, 0, PATTERN_CROSS_HATCH, colors->danger_bg, 9, 1.6F);
        else if (rect.w >= 12 && rect.h >= 12)
            symbol_cross(diagram, rect_center(rect), 3, colors->danger_ink, 1.8F);
        return (TextStyle){.color = colors->danger_ink, .on = colors->danger};
    }
    if (state == RANGE_WAITING || state == RANGE_PAUSED) {
        TextStyle style = {.color = colors->danger_text, .on = colors->danger_bg};
        if (state == RANGE_PAUSED)
            style = (TextStyle){.color = colors->text2, .on = colors->raised};
        draw_rect(list, rect, 0, style.on, STROKE_NONE);
        draw_pattern(list, rect, 0, PATTERN_HATCH, style.color, 7, 2.8F);
        return style;
    }
    draw_rect(list, rect, 0, hue, STROKE_NONE);
    if (state == RANGE_AT_RISK) {
        draw_rect(list, rect_inset(rect, 1, 1), 0, COLOR_NONE, stroke_solid(colors->stage, 5));
        draw_rect(list, rect_inset(rect, 1, 1), 0, COLOR_NONE,
                  stroke_dashed(colors->danger_text, 3, 5, rect.w < 40 ? 1.5F : 3));
    } else if (rect.w > 40 && rect.h >= 28) {
        float y = rect_bottom(rect) - 2;
        draw_line(list, (Point){rect.x + 3, y}, (Point){rect_right(rect) - 2, y},
                  stroke_dashed(COMB, 4, 1, 5));
    }
    return (TextStyle){.on = hue};
}

/* Draws the rectangle of a range according to its state, and returns the style for its label. */
static TextStyle draw_strip(Diagram *diagram, RangeLook look, Rect rect)
{
    DrawList *list = &diagram->list;
    const Theme *colors = &diagram->colors;
    Color fill = diagram_fill(diagram, look.shard);
    if (look.state == RANGE_PLANNED) {
        Color edge = look.shard == SHARD_NONE ? colors->text3 : diagram_stroke(diagram, look.shard);
        draw_rect(list, rect_inset(rect, 1, 1), 0, COLOR_NONE, stroke_dashed(edge, 2, 6, 5));
        return (TextStyle){.color = colors->text2};
    }
    if (look.state == RANGE_UNREACHABLE || look.state == RANGE_NOT_SERVED) {
        bool is_harm = look.state == RANGE_NOT_SERVED;
        draw_rect(list, rect, 0, color_mix(fill, colors->stage, 0.55f), STROKE_NONE);
        draw_pattern(list, rect, 0, is_harm ? PATTERN_CROSS_HATCH : PATTERN_HATCH, colors->stage, 9,
                     2.5f);
        return (TextStyle){.color = is_harm ? colors->danger_text : colors->text2,
                           .on = colors->stage};
    }
    Color edge =
        diagram->in_focus ? color_readable(fill, diagram->background, CONTRAST_SHAPE) : fill;
    draw_rect(list, rect_inset(rect, 0.75f, 0.75f), 0, fill, stroke_solid(edge, 1.5f));
    if (look.state == RANGE_OWNED) {
        float y = rect_bottom(rect) - 2.5f;
        draw_line(list, (Point){rect.x + 3, y}, (Point){fmaxf(rect_right(rect) - 2, rect.x + 3), y},
                  stroke_dashed(COMB, 5, 1.2f, 4.8f));
    }
    return (TextStyle){.color = diagram_ink(diagram, look.shard), .on = fill};
}

DiagramObject *diagram_range(Diagram *diagram, RangeLook look, Rect rect)
{
    char numbers[24];
    if (look.first == look.last) snprintf(numbers, sizeof(numbers), "%u", look.first);
    else snprintf(numbers, sizeof(numbers), "%u\xE2\x80\x93%u", look.first, look.last);
    DiagramObject *object = diagram_object(diagram, OBJECT_RANGE, HOST_NONE, numbers);
    object->host = look.host; /* not part of the id, so a range is animated across owners */
    object->state = look.state;
    object->first_slot = look.first;
    object->last_slot = look.last;
    object->bounds = rect;
    TextStyle style = draw_strip(diagram, look, rect);
    style.size = TEXT_SIZE_SMALL;
    style.weight = look.state == RANGE_PLANNED ? WEIGHT_MEDIUM : WEIGHT_SEMIBOLD;
    style.is_mono = !look.is_prose;
    const char *label = look.label ? look.label : numbers;
    float width = diagram_text_width(diagram, style, label), spare = rect.w - width;
    if (label[0] == '\0' || spare < 8) return object;
    float inset = fminf(10, spare / 2);
    Point at = {rect.x + (look.align == ALIGN_CENTER  ? spare / 2
                          : look.align == ALIGN_RIGHT ? spare - inset
                                                      : inset),
                rect.y + rect.h / 2 - (look.state == RANGE_OWNED ? 2.0f : 0.0f)};
    if (look.state == RANGE_UNREACHABLE || look.state == RANGE_NOT_SERVED)
        draw_rect(&diagram->list, (Rect){at.x - inset * 0.7f, at.y - 13, width + inset * 1.4f, 26},
                  4, style.on, STROKE_NONE);
    diagram_text(diagram, at, style, label);
    return object;
}

/* A point of the S-curve from `top` to `bottom`, whose ends are vertical. */
static Point on_curve(Point top, Point bottom, float t)
{
    float across = t * t * (3 - 2 * t), down = 1.5f * t * (1 - t) + t * t * t;
    return (Point){top.x + (bottom.x - top.x) * across, top.y + (bottom.y - top.y) * down};
}

void symbol_funnel(Diagram *diagram, Rect range, Rect mouth, Color fill)
{
    Point points[2 * (FUNNEL_STEPS + 1)];
    float top = rect_bottom(range);
    for (uint32_t i = 0; i <= FUNNEL_STEPS; i++) {
        float t = (float)i / FUNNEL_STEPS;
        points[i] = on_curve((Point){range.x, top}, (Point){mouth.x, mouth.y}, t);
        points[ARRAY_LENGTH(points) - 1 - i] =
            on_curve((Point){rect_right(range), top}, (Point){rect_right(mouth), mouth.y}, t);
    }
    draw_polygon(&diagram->list, points, ARRAY_LENGTH(points), fill, STROKE_NONE);
    if (mouth.h > 0) draw_rect(&diagram->list, mouth, 0, fill, STROKE_NONE);
}

DiagramObject *diagram_funnel(Diagram *diagram, HostId owner, uint16_t shard, Rect range,
                              Rect mouth)
{
    DiagramObject *object = diagram_object(diagram, OBJECT_FUNNEL, HOST_NONE, "");
    object->host = owner;
    object->id += shard; /* identified by shard, so the link glides to a promoted replica */
    Color fill = color_alpha(diagram_stroke(diagram, shard), diagram->in_focus ? FUNNEL_MIX : 0.4f);
    mouth.h = 0;
    symbol_funnel(diagram, range, mouth, fill);
    return object;
}

void symbol_stripes(Diagram *diagram, Rect rect, uint16_t target_shard)
{
    draw_pattern(&diagram->list, rect, 0, PATTERN_HATCH, diagram_fill(diagram, target_shard), 10,
                 4.5f);
}

void symbol_contested(Diagram *diagram, Rect rect)
{
    Rect frame = {rect.x - 5, rect.y - 5, rect.w + 10, rect.h + 10};
    draw_rect(&diagram->list, frame, 0, COLOR_NONE, stroke_solid(diagram->background, 10));
    draw_rect(&diagram->list, frame, 0, COLOR_NONE, stroke_solid(diagram->colors.danger_text, 4));
}
