/* shaper.h -- A Shaper lays out text in any script with Pango, which finds a font for each character, joins and
 * positions the glyphs, and orders bidirectional text.
 *
 * A character that no installed font has is drawn as a box with its code point. */
#ifndef SDL_SHAPER_H
#define SDL_SHAPER_H

#include "viz/draw/draw.h"
#include "viz/sdl/mask.h"

#include <cairo.h>

typedef struct Shaper Shaper;

/* Creates a text shaper with a font family for each FontFace. A NULL family selects cairo's built-in font. */
Shaper *shaper_create(const char *const families[FONT_FACE_COUNT]);
void shaper_destroy(Shaper *shaper); /* NULL is allowed */

/* Loads a few more fallback fonts, which takes some milliseconds. Call it once per frame, so that no later frame has to
 * load them all. */
void shaper_prepare(Shaper *shaper);

/* Returns a copy of a text that cairo accepts, to be freed with g_free. U+FFFD replaces invalid bytes, and
 * noncharacters such as U+FFFF. */
char *shaper_make_valid(const char *chars);

/* Returns the width of a text in em; multiply it by the font size to get px. */
float shaper_width(Shaper *shaper, FontFace face, const char *chars);
/* Rasterizes a text at `size` device px into an empty mask of the cache, with the mask's origin on the baseline. */
void shaper_mask(Shaper *shaper, FontFace face, float size, const char *chars, MaskCache *masks,
                 Mask *mask);
/* Draws a text in cairo's current colour, with its baseline starting at cairo's origin. A PDF gets the characters
 * together with the glyphs, so that ligatures can be copied. */
void shaper_show(Shaper *shaper, FontFace face, float size, const char *chars, cairo_t *cairo);

/* Sets flags in `marks` for each byte of a text: whether a character begins there, and whether a line can break. */
void shaper_marks(const char *chars, uint32_t count, uint8_t *marks);
/* Computes the bidirectional level (of the Unicode algorithm) for each byte of a text. */
void shaper_levels(const char *chars, uint32_t count, bool is_leftward, uint8_t *levels);

#endif
