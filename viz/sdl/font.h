/* font.h -- A FontSet measures and rasterizes text for the painter.
 *
 * font_search.h chooses a font for each face. Sizes are px per em, and may be fractional. shaper.h lays out
 * the texts. */
#ifndef SDL_FONT_H
#define SDL_FONT_H

#include "viz/draw/draw.h"
#include "viz/sdl/mask.h"

#include <cairo.h>

typedef struct FontSet FontSet;

/* If the machine has no fonts, this prints a warning. */
FontSet *font_set_create(void);
void font_set_destroy(FontSet *fonts); /* NULL is allowed */
void font_set_begin_frame(FontSet *fonts);

/* Returns the width of a text, in the unit of `size`. It is measured without hinting at one size and then scaled, so
 * that a layout is the same on every screen. */
float font_width(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count);
/* Returns the coverage mask of the text at `size` device px. The start of its baseline must be painted at a whole
 * px. */
const Mask *font_mask(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count);
/* Draws the text as vector glyphs in cairo's current colour, starting at the origin of cairo's coordinates. */
void font_show(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count,
               cairo_t *cairo);

#endif
