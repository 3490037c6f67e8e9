/* transform.h -- These functions copy items from one draw list to another, and move, scale and fade them. So a figure
 * can be drawn once in its own coordinates, and then fitted into a panel or animated. */
#ifndef DRAW_TRANSFORM_H
#define DRAW_TRANSFORM_H

#include "viz/draw/draw.h"

typedef struct Transform { /* p becomes p * scale + offset */
    float scale;
    Point offset;
} Transform;

#define TRANSFORM_NONE ((Transform){1, {0, 0}})

/* Scales `from` uniformly to the largest size that fits into `into`, and centres it there. */
Transform transform_fit(Rect from, Rect into);
Point transform_point(Transform transform, Point point);
/* Returns the point that the transform maps to `point`. */
Point transform_invert(Transform transform, Point point);
Transform transform_then(Transform first, Transform second);
Rect transform_rect(Transform transform, Rect rect);

/* Returns whether the item is a line, curve or polygon, whose `first` and `count` index DrawList.points. */
bool draw_item_has_points(const DrawItem *item);
/* Appends a whole list, transformed, and notes its items as the figure of the frame. */
void draw_copy_figure(DrawList *list, const DrawList *figure, Transform transform);
/* Appends `count` items of another list, transformed and with their opacity multiplied by `alpha`. */
void draw_copy(DrawList *list, const DrawList *from, uint32_t first, uint32_t count,
               Transform transform, float alpha);

#endif
