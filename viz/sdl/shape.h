/* shape.h -- These functions paint the rects, discs, arcs, lines and polygons of a draw list on a Canvas, each by the
 * fastest method.
 *
 * Small discs and rounded rects without dashes are copied from cached masks. Thin lines and curves without dashes are
 * painted by thin.h. Everything else is a cairo path, as is everything on a vector canvas. */
#ifndef SDL_SHAPE_H
#define SDL_SHAPE_H

#include "viz/sdl/canvas.h"

typedef struct ShapeCache ShapeCache; /* caches bitmaps of small shapes and of fill patterns */

ShapeCache *shape_cache_create(void);
void shape_cache_destroy(ShapeCache *cache); /* NULL is allowed */
void shape_cache_begin_frame(ShapeCache *cache);

void shape_rect(Canvas *canvas, ShapeCache *cache, const DrawItem *item);
void shape_disc(Canvas *canvas, ShapeCache *cache, const DrawItem *item);
void shape_pie(Canvas *canvas, const DrawItem *item);
void shape_arc(Canvas *canvas, ShapeCache *cache, const DrawItem *item);
void shape_line(Canvas *canvas, ShapeCache *cache, const DrawItem *item, const Point *points);
void shape_curve(Canvas *canvas, ShapeCache *cache, const DrawItem *item, const Point *points);
void shape_polygon(Canvas *canvas, const DrawItem *item, const Point *points);

#endif
