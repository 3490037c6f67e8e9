/* font.h -- the fonts: how wide a text is and what it looks like at a size.
 *
 * font_search.h chooses a font for each face. Sizes are px of em, fractions allowed. A text with a
 * letter that its face lacks is laid out by shaper.h. */
#ifndef SDL_FONT_H
#define SDL_FONT_H

#include "sim/base/error.h"
#include "viz/draw/draw.h"
#include "viz/sdl/mask.h"

#include <cairo.h>

typedef struct FontSet FontSet; /* opaque; font.c */

/* NULL and *err if SDL_ttf does not start. A machine without fonts only gets a warning. */
FontSet *font_set_create(Error *err);
void font_set_destroy(FontSet *fonts); /* NULL is allowed */
void font_set_begin_frame(FontSet *fonts);

/* Width in the unit of `size`, from an unhinted measurement at 1,000 px: proportional to size at
 * every scale, so that a layout is the same on every screen. */
float font_width(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count);
/* Coverage of the text at `size` device px; its baseline is painted from a whole px on. */
const Mask *font_mask(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count);
/* The same as glyphs in cairo's source, from the origin of its coordinates. */
void font_show(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count,
               cairo_t *cairo);

#endif
