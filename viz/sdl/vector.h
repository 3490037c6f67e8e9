/* vector.h -- what only a vector canvas (canvas.h) needs. */
#ifndef SDL_VECTOR_H
#define SDL_VECTOR_H

#include "viz/sdl/canvas.h"
#include "viz/sdl/painter.h"

/* painter.c: as painter_paint, but as paths and glyphs. One unit of `cairo` is one px of the frame. */
void painter_paint_vector(Painter *painter, const DrawList *list, Color background, cairo_t *cairo);

/* A picture of cells (DRAW_CELLS). */
void vector_cells(const Canvas *canvas, const DrawItem *item, const Color *colors);

#endif
