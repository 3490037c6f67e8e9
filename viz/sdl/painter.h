/* painter.h -- A Painter turns a draw list into pixels. viz/sdl is the only folder that includes SDL, Pango and
 * cairo.
 *
 * cairo paints the shapes and Pango the text, onto the same SDL surface. So a window, a hi-DPI window and a PNG
 * written without a display show exactly the same frame. */
#ifndef SDL_PAINTER_H
#define SDL_PAINTER_H

#include "sim/base/error.h"
#include "viz/draw/draw.h"

typedef struct Painter Painter;

/* Creates a painter for frames of width x height device px, at `scale` device px per logical px, and loads the fonts
 * (font.h). */
Painter *painter_create(int width, int height, float scale);
void painter_destroy(Painter *painter);
void painter_resize(Painter *painter, int width, int height, float scale);

/* Returns callbacks that measure text in the painter's fonts, in logical px. They are valid as long as the painter. */
TextMetrics painter_metrics(Painter *painter);

void painter_paint(Painter *painter, const DrawList *list, Color background);

/* The pixels last painted: XRGB8888 rows of `pitch` bytes. */
const uint32_t *painter_pixels(const Painter *painter, int *width, int *height, int *pitch);
/* Writes the last painted frame as a PNG file. */
[[nodiscard]] bool painter_save_png(const Painter *painter, const char *path, Error *err);

#endif
