/* vector.h -- These functions paint on a vector canvas (canvas.h), for the export of PDF and SVG files. */
#ifndef SDL_VECTOR_H
#define SDL_VECTOR_H

#include "viz/sdl/canvas.h"
#include "viz/sdl/page_tags.h"
#include "viz/sdl/painter.h"

/* Paints a draw list as vector paths and glyphs instead of pixels. One unit of `cairo` is one px of the frame.
 * `tags` may be NULL. */
void painter_paint_vector(Painter *painter, const DrawList *list, Color background, cairo_t *cairo,
                          PageTags *tags);

/* Paints a grid of coloured squares (DRAW_CELLS) as vector paths. */
void vector_cells(const Canvas *canvas, const DrawItem *item, const Color *colors);

#endif
