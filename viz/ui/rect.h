/* rect.h -- These functions divide rectangles into smaller ones. The view has no other layout engine.
 *
 * A panel starts with its rect and takes strips off its sides. No size becomes negative: a strip is never larger than
 * the rect that it is taken from. */
#ifndef UI_RECT_H
#define UI_RECT_H

#include "viz/draw/draw.h"

static inline float rect_right(Rect rect)
{
    return rect.x + rect.w;
}

static inline float rect_bottom(Rect rect)
{
    return rect.y + rect.h;
}

static inline Point rect_center(Rect rect)
{
    return (Point){rect.x + rect.w / 2, rect.y + rect.h / 2};
}

float point_distance(Point a, Point b);
Point point_between(Point a, Point b, float part); /* `part` is 0 at a and 1 at b */

/* Left and top edge belong to the rect, right and bottom edge do not. */
bool rect_contains(Rect rect, Point at);
/* Shrinks a rect by dx on the left and right, and by dy at the top and bottom. */
Rect rect_inset(Rect rect, float dx, float dy);
/* Each removes a strip of `size` px from one side of *rect, and returns the strip. */
Rect rect_take_left(Rect *rect, float size);
Rect rect_take_right(Rect *rect, float size);
Rect rect_take_top(Rect *rect, float size);
Rect rect_take_bottom(Rect *rect, float size);
/* Column `index` of `count` equal columns with `gap` px between them. */
Rect rect_column(Rect rect, uint32_t index, uint32_t count, float gap);

static inline bool rect_meets(Rect a, Rect b)
{
    return a.x < rect_right(b) && b.x < rect_right(a) && a.y < rect_bottom(b) &&
           b.y < rect_bottom(a);
}

static inline bool rect_meets_any(Rect rect, const Rect *others, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (rect_meets(rect, others[i])) return true;
    }
    return false;
}

#endif
