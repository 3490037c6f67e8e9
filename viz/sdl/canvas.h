/* canvas.h -- A Canvas is the surface being painted, with its clip rectangle. All files of the painter draw on it.
 *
 * Cairo and the painter's own loops write to the same XRGB8888 memory. Device px are integers; a logical length times
 * `scale` is a device length. A vector canvas has no pixels: everything on it is a cairo path, and its device px are so
 * small that rounding to them does not show. */
#ifndef SDL_CANVAS_H
#define SDL_CANVAS_H

#include "viz/draw/draw.h"
#include "viz/sdl/mask.h"

#include <cairo.h>

/* A rectangle in device px. `right` and `bottom` are exclusive. */
typedef struct Box {
    int left, top, right, bottom;
} Box;

typedef struct Canvas {
    uint32_t *pixels; /* NULL for a vector canvas */
    int width, height;
    int stride; /* in pixels */
    float scale;
    Box clip;
    cairo_t *cairo;
} Canvas;

static inline bool canvas_is_vector(const Canvas *canvas)
{
    return canvas->pixels == NULL;
}

/* Converts a length or position from logical px to device px, rounded to an integer. */
int canvas_snap(const Canvas *canvas, float value);
/* Converts a stroke's width to device px. A hairline gets a whole number of them: 1, or 2 on a hi-DPI screen. */
float canvas_stroke_width(const Canvas *canvas, float width);
/* Rounds each edge of a rect to device px, so that adjacent rects meet without a seam. */
Box canvas_box(const Canvas *canvas, Rect rect);
/* Rounds a rect to device px so that its size does not depend on its position, for a rect that may move. */
Box canvas_box_rigid(const Canvas *canvas, Rect rect);
Box box_intersect(Box a, Box b);
bool box_is_empty(Box box);

/* Sets the colour in which cairo fills and strokes. */
void canvas_source(const Canvas *canvas, Color color);

/* Adds the box to cairo's path. */
void canvas_box_path(const Canvas *canvas, Box box);

/* Fills the box with a colour. */
void canvas_fill_box(Canvas *canvas, Box box, Color color);

/* The following functions must not be used on a vector canvas. */

/* Paints a coverage mask, such as a rasterized text, in a colour, with the mask's origin at device px (x, y). */
void canvas_mask(Canvas *canvas, const Mask *mask, int x, int y, Color color);
/* Paints a mask (a bitmap of opacities) enlarged by the width and height of `origins`, by repeating its middle column
 * and row, so that its corners keep their shape. The mask's origin is placed at the top left corner of `origins`. */
void canvas_mask_stretched(Canvas *canvas, const Mask *mask, Box origins, Color color);
/* Paints a grid of coloured squares (DRAW_CELLS); `colors` has a colour for each square. */
void canvas_cells(Canvas *canvas, const DrawItem *item, const Color *colors);

#endif
