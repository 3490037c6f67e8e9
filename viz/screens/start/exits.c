/* exits.c -- draws the controls that lead to the start screen or the next lesson; see exits.h. */
#include "viz/screens/start/exits.h"

#include "viz/draw/transform.h"
#include "viz/figures/diagram/vocabulary.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define BAR_WIDTH  1280.0f /* least width of the button bar; a narrower window scales it down */
#define BAR_HEIGHT 76.0f

void exits_begin(Exits *exits, ThemeName theme, const TextMetrics *metrics)
{
    diagram_begin(&exits->diagram, metrics, &(ShardPalette){.theme = theme_get(theme)});
    hit_clear(&exits->hits);
}

void exits_chevron(Diagram *diagram, Point center, float direction, Color color)
{
    Point points[] = {{center.x - 4 * direction, center.y - 8},
                      {center.x + 4 * direction, center.y},
                      {center.x - 4 * direction, center.y + 8}};
    draw_polyline(&diagram->list, points, ARRAY_LENGTH(points), stroke_round(color, 3));
}

void exits_button(Diagram *diagram, Rect rect, const char *label)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, label);
    draw_rect(&diagram->list, rect, rect.h / 2, COLOR_NONE, stroke_solid(diagram->colors.text3, 2));
    diagram_text(diagram, rect_center(rect),
                 (TextStyle){.weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER}, label);
}

void exits_add_back(Exits *exits, DrawList *list, Rect margin)
{
    Diagram *diagram = &exits->diagram;
    uint32_t first = diagram->list.items.count;
    exits_chevron(diagram, (Point){0, 0}, -1, diagram->colors.text2);
    draw_copy(list, &diagram->list, first, diagram->list.items.count - first,
              (Transform){fmaxf(margin.w / 40, 0.6f), rect_center(margin)}, 1);
    margin.w *= 1.5f; /* a larger area is easier to click */
    hit_add(&exits->hits, margin, EXIT_TO_START, 0);
}

static Rect draw_next_button(Diagram *diagram, Rect *row, const char *title)
{
    TextStyle style = {.weight = WEIGHT_SEMIBOLD,
                       .color = diagram->colors.ink,
                       .on = diagram->colors.text,
                       .width = 500};
    char label[128];
    snprintf(label, sizeof(label), "Next lesson: %s", title);
    Rect rect = rect_take_right(row, diagram_text_width(diagram, style, label) + 80);
    float y = rect_center(rect).y;
    draw_rect(&diagram->list, rect, rect.h / 2, style.on, STROKE_NONE);
    diagram_text(diagram, (Point){rect.x + 30, y}, style, label);
    exits_chevron(diagram, (Point){rect_right(rect) - 34, y}, 1, style.color);
    rect_take_right(row, 12);
    return rect;
}

void exits_add_lesson_end(Exits *exits, DrawList *list, Rect window, uint32_t number,
                          const char *next_title)
{
    Diagram *diagram = &exits->diagram;
    uint32_t first = diagram->list.items.count;
    float scale = fminf(window.w / BAR_WIDTH, 1);
    Transform to_window = {scale, {window.x, rect_bottom(window) - BAR_HEIGHT * scale}};
    Rect bar = {0, 0, window.w / scale, BAR_HEIGHT}, row = rect_inset(bar, 32, 12);
    diagram->background = diagram->colors.raised;
    draw_rect(&diagram->list, bar, 0, diagram->background, STROKE_NONE);
    draw_line(&diagram->list, (Point){0, 0}, (Point){bar.w, 0},
              stroke_solid(diagram->colors.line2, 2));
    diagram_label(diagram, (Point){row.x, 25}, (TextStyle){.weight = WEIGHT_BOLD},
                  "End of lesson %u", number);
    diagram_label(diagram, (Point){row.x, 53},
                  (TextStyle){.size = TEXT_SIZE_SMALL, .color = diagram->colors.text2},
                  "Space continues the simulation.");
    if (next_title[0] != '\0')
        hit_add(&exits->hits,
                transform_rect(to_window, draw_next_button(diagram, &row, next_title)),
                EXIT_TO_NEXT_LESSON, 0);
    Rect all = rect_take_right(&row, 176);
    exits_button(diagram, all, "All lessons");
    hit_add(&exits->hits, transform_rect(to_window, all), EXIT_TO_START, 0);
    draw_copy(list, &diagram->list, first, diagram->list.items.count - first, to_window, 1);
}

Exit exits_at(const Exits *exits, Point at)
{
    const Hit *hit = hit_at(&exits->hits, at);
    return hit ? (Exit)hit->action : EXIT_NOT_TAKEN;
}

void exits_deinit(Exits *exits)
{
    diagram_deinit(&exits->diagram);
    hit_deinit(&exits->hits);
}
