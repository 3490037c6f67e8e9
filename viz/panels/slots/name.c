/* name.c -- one slot of the map with a frame and a name: a cell alone is too small to be seen. The name
 * stands where it covers no other words, with a line to its cell. */
#include "viz/panels/slots/slots.h"

#include "viz/ui/control.h"
#include "viz/ui/rect.h"

#include <math.h>

#define FRAME    12.0f
#define FAR      10000.0f /* no place so far away is nearer than one whose line crosses a label */
#define DISTANCE 20.0f    /* from it to its name */
#define PILL     24.0f
#define GRID     12.0f /* on which room for the name is looked for */

Rect slots_cell_frame(const SlotView *view, uint32_t slot)
{
    MapCell cell = slots_cell(view->is_hilbert, slot);
    Point c = rect_center(slots_px(view, (Rect){cell.column, cell.row, 1, 1}));
    return (Rect){c.x - FRAME / 2 - 3, c.y - FRAME / 2 - 3, FRAME + 6, FRAME + 6};
}

static bool is_free(const SlotWords *words, Rect map, Rect rect)
{
    if (rect.x < map.x || rect_right(rect) > rect_right(map)) return false;
    if (rect.y < map.y || rect_bottom(rect) > rect_bottom(map)) return false;
    return !rect_meets_any(rect, words->rects, words->count);
}

/* Would the line from the frame to a name above or below it go through another label? */
static bool crosses_words(const SlotWords *words, Point c, Rect name)
{
    float x = fminf(fmaxf(c.x, name.x + PILL / 2), rect_right(name) - PILL / 2);
    float top = fminf(c.y, rect_bottom(name)), bottom = fmaxf(c.y, name.y);
    float left = fminf(x, c.x) - 1, right = fmaxf(x, c.x) + 1;
    for (uint32_t i = 0; i < words->count; i++) {
        const Rect *word = &words->rects[i];
        if (word->x < right && rect_right(*word) > left && word->y < bottom &&
            rect_bottom(*word) > top)
            return true;
    }
    return false;
}

/* The nearest place for the name where no other words are; beside the cell if that is one. False:
 * there is none. */
static bool find_room(const SlotView *view, const SlotWords *words, Point c, float width,
                      bool is_short, Rect *best)
{
    float side = view->cell * MAP_SIDE, away = DISTANCE + FRAME / 2, nearest = 1e9f;
    Rect map = {view->map.x + 4, view->map.y + 4, side - 8, side - 8};
    *best = (Rect){c.x + away, c.y - PILL / 2, width, PILL};
    if (is_free(words, map, *best)) return true;
    best->x = c.x - away - width;
    if (is_free(words, map, *best)) return true;
    for (float y = map.y; y + PILL <= rect_bottom(map); y += GRID) {
        float dy = y + PILL / 2 - c.y;
        bool is_level =
            fabsf(dy) < away; /* with the cell: only beside it, and better than a crossing line */
        if (fabsf(dy) >= nearest) continue;
        for (float x = map.x; x + width <= rect_right(map); x += GRID) {
            Rect rect = {x, y, width, PILL};
            float dx = x + width / 2 - c.x,
                  distance = hypotf(dx / 2, dy) + (is_level ? FAR / 2 : 0);
            if (is_level && fabsf(dx) < away + width / 2) continue;
            if (distance >= nearest || !is_free(words, map, rect)) continue;
            if (crosses_words(words, c, rect)) distance += FAR;
            if (distance >= nearest) continue;
            nearest = distance;
            *best = rect;
        }
    }
    return nearest < (is_short ? 1e9f : FAR);
}

/* From the frame to the nearest point of the name. */
static void draw_leader(const SlotView *view, Point c, Rect name)
{
    const Theme *theme = view->palette.theme;
    float x = fminf(fmaxf(c.x, name.x + PILL / 2), rect_right(name) - PILL / 2);
    Point to = {x, c.y < name.y ? name.y : rect_bottom(name)};
    if (c.y > name.y && c.y < rect_bottom(name))
        to = (Point){c.x < name.x ? name.x : rect_right(name), c.y};
    float dx = to.x - c.x, dy = to.y - c.y, length = hypotf(dx, dy) + 0.001f;
    Point from = {c.x + dx / length * FRAME / 2, c.y + dy / length * FRAME / 2};
    draw_line(view->ui.list, from, to, stroke_solid(color_alpha(theme->stage, 0.6f), 3));
    draw_line(view->ui.list, from, to, stroke_solid(theme->text, 1));
}

void slots_name_cell(const SlotView *view, SlotWords *words, Rect frame, Color color,
                     const char *chars, const char *short_chars)
{
    Rect name;
    Point c = rect_center(frame);
    draw_rect(view->ui.list, rect_inset(frame, 3, 3), 0, color,
              stroke_solid(view->palette.theme->text, 2));
    for (int turn = 0; turn < 2; turn++) {
        bool is_short = turn == 1; /* it may have room where the whole has none */
        if (is_short) chars = short_chars;
        float width = control_pill_width(&view->ui, PILL, TYPE_BODY_STRONG, chars);
        if (!find_room(view, words, c, width, is_short, &name)) continue;
        draw_leader(view, c, name);
        control_pill_at(&view->ui, rect_center(name), PILL, false, chars);
        if (words->count < SLOTS_WORDS_MAX) words->rects[words->count++] = name;
        return;
    }
}
