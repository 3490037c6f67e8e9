/* shaper.h -- texts in any script, by Pango: it finds a font of the machine for each letter, joins
 * and places letters as their script wants, and puts words of both directions in order.
 *
 * For texts with letters that our own fonts lack (font.c decides), and all texts of a
 * vector canvas. A letter that no font of the
 * machine has is drawn as a box with its number. */
#ifndef SDL_SHAPER_H
#define SDL_SHAPER_H

#include "viz/draw/draw.h"
#include "viz/sdl/mask.h"

#include <cairo.h>

typedef struct Shaper Shaper; /* opaque; shaper.c */

/* Takes the family that was found for each face; a face with NULL is drawn by stroke_font.h. */
Shaper *shaper_create(const char *const families[FONT_FACE_COUNT]);
void shaper_destroy(Shaper *shaper); /* NULL is allowed */

/* Looks for a few more fonts, which takes some milliseconds. Called once a frame, it spares a later
 * frame from looking for all of them. */
void shaper_prepare(Shaper *shaper);

/* Width in em: proportional to size at every scale. */
float shaper_width(Shaper *shaper, FontFace face, const char *chars);
/* Fills an empty mask of the cache: the text at `size` device px, its origin on the baseline. */
void shaper_mask(Shaper *shaper, FontFace face, float size, const char *chars, MaskCache *masks,
                 Mask *mask);
/* Shows the text in cairo's source, from the origin of its baseline. A PDF gets the characters
 * together with the glyphs, so that ligatures can be copied. */
void shaper_show(Shaper *shaper, FontFace face, float size, const char *chars, cairo_t *cairo);

/* For TextMetrics. */
void shaper_marks(const char *chars, uint32_t count, uint8_t *marks);
void shaper_levels(const char *chars, uint32_t count, bool is_leftward, uint8_t *levels);

#endif
