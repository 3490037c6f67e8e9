/* stroke_font.h -- This module draws text in cairo's built-in font, the last resort on a machine without a usable font.
 *
 * The font has only ASCII. The symbols that the view uses are replaced by similar ASCII, and other characters by
 * "?". */
#ifndef SDL_STROKE_FONT_H
#define SDL_STROKE_FONT_H

#include "viz/draw/draw.h"

#include <cairo.h>

/* Returns the width of a text in em; multiply it by the font size to get px. */
double stroke_font_width(FontFace face, const char *chars);
/* Draws a text at `size` px in cairo's current colour, with its baseline starting at cairo's origin. */
void stroke_font_show(FontFace face, double size, const char *chars, cairo_t *cairo);

#endif
