/* legibility.c -- overlap, size and contrast, measured on a draw list; see checks.h. */
#include "tests/beats/checks.h"

#include "viz/draw/contrast.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define ELLIPSIS  "\xE2\x80\xA6"
#define TOLERANCE 0.02f

/* --- geometry --- */

static bool polygon_contains(const Point *points, uint32_t count, Point at)
{
    bool is_inside = false;
    for (uint32_t i = 0, k = count - 1; i < count; k = i++) {
        Point a = points[i], b = points[k];
        if ((a.y > at.y) != (b.y > at.y) && at.x < a.x + (at.y - a.y) * (b.x - a.x) / (b.y - a.y))
            is_inside = !is_inside;
    }
    return is_inside;
}

static bool fills(const DrawList *list, const DrawItem *item, Point at)
{
    if ((item->fill & 0xFF) == 0) return false;
    if (item->kind == DRAW_POLYGON)
        return polygon_contains(list->points.items + item->first, item->count, at);
    if ((item->kind != DRAW_RECT && item->kind != DRAW_DISC) || !rect_contains(item->rect, at))
        return false;
    float radius = fminf(item->radius, fminf(item->rect.w, item->rect.h) / 2);
    Point center = rect_center(item->rect);
    float dx = fmaxf(fabsf(at.x - center.x) - (item->rect.w / 2 - radius), 0);
    float dy = fmaxf(fabsf(at.y - center.y) - (item->rect.h / 2 - radius), 0);
    return hypotf(dx, dy) <= radius;
}

/* Returns the colour at `at` after the first `count` items. *top is 1 + the index of the last opaque item there. */
static Color color_at(const DrawList *list, uint32_t count, Point at, Color color, uint32_t *top)
{
    *top = 0;
    for (uint32_t i = 0; i < count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (!fills(list, item, at)) continue;
        color = color_mix(color, item->fill, (float)(item->fill & 0xFF) / 255);
        if ((item->fill & 0xFF) == 0xFF) *top = i + 1;
    }
    return color;
}

static bool line_crosses(const DrawList *list, const DrawItem *item, Rect rect)
{
    const Point *points = list->points.items + item->first;
    for (uint32_t i = 1; i < item->count; i++) {
        Point a = points[i - 1], b = points[i];
        Rect span = {fminf(a.x, b.x) - 1, fminf(a.y, b.y) - 1, fabsf(b.x - a.x) + 2,
                     fabsf(b.y - a.y) + 2};
        uint32_t steps =
            rect_meets(span, rect) ? (uint32_t)(hypotf(b.x - a.x, b.y - a.y) / 2) + 1 : 0;
        for (uint32_t step = 0; steps > 0 && step <= steps; step++) {
            float k = (float)step / (float)steps;
            if (rect_contains(rect, (Point){a.x + (b.x - a.x) * k, a.y + (b.y - a.y) * k}))
                return true;
        }
    }
    return false;
}

/* --- texts --- */

static const char *chars_of(const DrawList *list, const DrawItem *item)
{
    return list->chars.items + item->first;
}

static bool is_visible_text(const DrawList *list, const DrawItem *item)
{
    return item->kind == DRAW_TEXT && (item->fill & 0xFF) > 0 &&
           chars_of(list, item)[strspn(chars_of(list, item), " ")] != '\0';
}

/* A horizontal line along the whole of a text, in the text's colour or the danger colour, strikes it out on purpose. */
static bool strikes_out(const Checker *checker, const DrawList *list, const DrawItem *line,
                        const DrawItem *text)
{
    Rect stroke = diagram_item_bounds(list, line, checker->metrics);
    Rect box = diagram_item_bounds(list, text, checker->metrics);
    Color harm = theme_get(checker->app->ui.theme)->danger_text;
    return line->count == 2 && stroke.h < 0.5f && stroke.w >= box.w - 1 && line > text &&
           (line->stroke.color == text->fill || line->stroke.color == harm);
}

static void check_surroundings(Checker *checker, const DrawList *list, uint32_t index,
                               uint32_t base)
{
    const DrawItem *text = &list->items.items[index];
    Rect box = rect_inset(diagram_item_bounds(list, text, checker->metrics), 1, 0.5f);
    Point center = rect_center(box);
    Point samples[] = {{box.x + 1, center.y},
                       center,
                       {rect_right(box) - 1, center.y},
                       {center.x, box.y + 1},
                       {center.x, rect_bottom(box) - 1}};
    for (uint32_t i = base; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (i > index && is_visible_text(list, item) &&
            rect_meets(box, diagram_item_bounds(list, item, checker->metrics)))
            report(checker, "\"%s\" overlaps \"%s\"", chars_of(list, text), chars_of(list, item));
        bool is_line = item->kind == DRAW_LINE && (item->stroke.color & 0xFF) > 0x80;
        if (is_line && line_crosses(list, item, box) && !strikes_out(checker, list, item, text))
            report(checker, "a line crosses \"%s\"", chars_of(list, text));
        for (size_t k = 0; i > index && (item->fill & 0xFF) > 0x80 && k < ARRAY_LENGTH(samples);
             k++) {
            if (fills(list, item, samples[k]))
                report(checker, "\"%s\" is covered", chars_of(list, text));
        }
    }
}

/* The label of a menu's row ends in an ellipsis if the row opens another menu. */
static bool opens_menu(const char *text)
{
    return strcmp(text, "More" ELLIPSIS) == 0 || strcmp(text, "Move slots" ELLIPSIS) == 0;
}

void check_texts(Checker *checker, const DrawList *list, Rect room, float least)
{
    Color stage = theme_get(checker->app->ui.theme)->stage;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (!is_visible_text(list, item)) continue;
        const char *text = chars_of(list, item), *cut = strstr(text, ELLIPSIS);
        Rect box = diagram_item_bounds(list, item, checker->metrics);
        if (item->size < least - TOLERANCE) report(checker, "\"%s\" is too small", text);
        if ((cut && strcmp(cut, ELLIPSIS) == 0 && !opens_menu(text)) || box.x < room.x ||
            box.y < room.y || rect_right(box) > rect_right(room) ||
            rect_bottom(box) > rect_bottom(room))
            report(checker, "\"%s\" is clipped", text);
        uint32_t base = UINT32_MAX;
        for (int part = 0; part <= 2; part++) {
            Point at = {box.x + 2 + (box.w - 4) * (float)part / 2, box.y + box.h / 2};
            uint32_t top;
            Color behind = color_at(list, i, at, stage, &top);
            Color ink = color_mix(behind, item->fill, (float)(item->fill & 0xFF) / 255);
            if (top < base) base = top;
            if (color_contrast(ink, behind) < CONTRAST_TEXT - TOLERANCE)
                report(checker, "\"%s\" has too little contrast in theme %d", text,
                       checker->app->ui.theme);
        }
        check_surroundings(checker, list, i, base);
    }
}

/* --- shapes --- */

static float best_contrast(const Diagram *still, const DiagramObject *object, Color stage)
{
    uint32_t top;
    Color behind = color_at(&still->list, object->first, rect_center(object->bounds), stage, &top);
    float best = 1;
    for (uint32_t i = 0; i < object->count; i++) {
        const DrawItem *item = &still->list.items.items[object->first + i];
        if (item->kind == DRAW_TEXT) continue;
        if (item->fill & 0xFF) best = fmaxf(best, color_contrast(item->fill, behind));
        if (item->stroke.color & 0xFF)
            best = fmaxf(best, color_contrast(item->stroke.color, behind));
        if (object->kind == OBJECT_ARROW || item->kind == DRAW_RECT) /* also against the stage */
            best = fmaxf(
                best,
                color_contrast(item->stroke.color & 0xFF ? item->stroke.color : item->fill, stage));
    }
    return best;
}

static bool has_text(const Diagram *still, const DiagramObject *object, const char *text)
{
    for (uint32_t i = 0; i < object->count; i++) {
        const DrawItem *item = &still->list.items.items[object->first + i];
        if (item->kind == DRAW_TEXT && strstr(chars_of(&still->list, item), text)) return true;
    }
    return false;
}

static bool is_joined(const Checker *checker, const Diagram *still, HostId owner)
{
    const char *name = checker->model->state.hosts.items[owner].name;
    const DiagramObject *node = diagram_find(still, OBJECT_NODE, owner, NULL);
    if (diagram_find(still, OBJECT_FUNNEL, owner, NULL)) return true;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *range = &still->objects.items[i];
        if (range->kind != OBJECT_RANGE || range->host != owner) continue;
        bool is_in_lane =
            node && fabsf(rect_center(node->bounds).y - rect_center(range->bounds).y) < 4;
        if (is_in_lane || has_text(still, range, name)) return true;
    }
    return false;
}

void check_shapes(Checker *checker, const Diagram *still)
{
    Color stage = theme_get(checker->app->ui.theme)->stage;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        bool is_served = object->kind == OBJECT_RANGE && object->state == RANGE_OWNED;
        bool matters = is_served || object->kind == OBJECT_NODE || object->kind == OBJECT_CLIENT ||
                       object->kind == OBJECT_PARTITION || object->kind == OBJECT_LINK ||
                       (object->kind == OBJECT_ARROW && object->entrance == ENTRANCE_GROW);
        if (matters && object->in_focus &&
            best_contrast(still, object, stage) < CONTRAST_SHAPE - TOLERANCE)
            report(checker, "object \"%s\" of kind %d has too little contrast in theme %d",
                   object->name, object->kind, checker->app->ui.theme);
        if (is_served && object->in_focus && object->host != HOST_NONE &&
            !is_joined(checker, still, object->host))
            report(checker, "range %s has no funnel, lane or name", object->name);
    }
}
