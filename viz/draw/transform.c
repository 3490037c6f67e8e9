/* transform.c -- see transform.h. */
#include "viz/draw/transform.h"

#include <math.h>

Transform transform_fit(Rect from, Rect into)
{
    float scale = fminf(into.w / from.w, into.h / from.h);
    return (Transform){scale,
                       {into.x + (into.w - from.w * scale) / 2 - from.x * scale,
                        into.y + (into.h - from.h * scale) / 2 - from.y * scale}};
}

Point transform_point(Transform transform, Point point)
{
    return (Point){point.x * transform.scale + transform.offset.x,
                   point.y * transform.scale + transform.offset.y};
}

Point transform_invert(Transform transform, Point point)
{
    return (Point){(point.x - transform.offset.x) / transform.scale,
                   (point.y - transform.offset.y) / transform.scale};
}

Transform transform_then(Transform first, Transform second)
{
    return (Transform){first.scale * second.scale, transform_point(second, first.offset)};
}

Rect transform_rect(Transform transform, Rect rect)
{
    Point at = transform_point(transform, (Point){rect.x, rect.y});
    return (Rect){at.x, at.y, rect.w * transform.scale, rect.h * transform.scale};
}

bool draw_item_has_points(const DrawItem *item)
{
    return item->kind == DRAW_LINE || item->kind == DRAW_CURVE || item->kind == DRAW_POLYGON;
}

static Color faded(Color color, float alpha)
{
    return color_alpha(color, (float)(color & 0xFF) / 255 * alpha);
}

/* Copies the points, characters or colours of an item; returns where they begin in `list`. */
static uint32_t copy_data(DrawList *list, const DrawList *from, const DrawItem *item,
                          Transform transform)
{
    uint32_t first = 0;
    if (draw_item_has_points(item)) {
        first = list->points.count;
        for (uint32_t i = 0; i < item->count; i++)
            array_push(NULL, &list->points,
                       transform_point(transform, from->points.items[item->first + i]));
    } else if (item->kind == DRAW_TEXT) {
        first = list->chars.count;
        for (uint32_t i = 0; i <= item->count; i++)
            array_push(NULL, &list->chars, from->chars.items[item->first + i]);
    } else if (item->kind == DRAW_CELLS) {
        first = list->colors.count;
        for (uint32_t i = 0; i < item->count; i++)
            array_push(NULL, &list->colors, from->colors.items[item->first + i]);
    }
    return first;
}

void draw_copy(DrawList *list, const DrawList *from, uint32_t first, uint32_t count,
               Transform transform, float alpha)
{
    if (alpha <= 0) return;
    float scale = transform.scale;
    for (uint32_t i = first; i < first + count; i++) {
        DrawItem item = from->items.items[i];
        item.first = copy_data(list, from, &item, transform);
        if (!draw_item_has_points(&item)) item.rect = transform_rect(transform, item.rect);
        item.radius *= scale;
        item.period *= scale;
        item.weight *= scale;
        item.size *= scale;
        item.cell *= scale;
        item.stroke.width *= scale;
        item.stroke.dash.on *= scale;
        item.stroke.dash.off *= scale;
        item.stroke.dash.phase *= scale;
        item.fill = faded(item.fill, alpha);
        item.stroke.color = faded(item.stroke.color, alpha);
        array_push(NULL, &list->items, item);
    }
}

void draw_copy_figure(DrawList *list, const DrawList *figure, Transform transform)
{
    list->figure_first = list->items.count;
    draw_copy(list, figure, 0, figure->items.count, transform, 1);
    list->figure_end = list->items.count;
}
