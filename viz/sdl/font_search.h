/* font_search.h -- This module asks fontconfig which of the machine's fonts can be used for a FontFace.
 *
 * Text is set in Inter, else DejaVu Sans, else any sans-serif font; numbers and server output in JetBrains Mono, else
 * DejaVu Sans Mono, else any monospaced font. The last resort is any outline font that has all of ASCII. */
#ifndef SDL_FONT_SEARCH_H
#define SDL_FONT_SEARCH_H

#include "sim/base/text/text.h"
#include "viz/draw/draw.h"

/* Appends the family of the best font for the face. Returns false if there is none. */
bool font_search(FontFace face, Text *family);

/* The preferred families of a face, separated by commas. */
const char *font_search_families(FontFace face);
/* Returns the weight of a face as in CSS: 400 is regular, 700 bold. */
int font_search_weight(FontFace face);

#endif
