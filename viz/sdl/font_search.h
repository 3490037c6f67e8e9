/* font_search.h -- This module asks fontconfig which of the machine's fonts can be used for a FontFace.
 *
 * Text is set in Inter, else DejaVu Sans, else any sans-serif font; numbers and server output in JetBrains Mono, else
 * DejaVu Sans Mono, else any monospaced font. The last resort is any outline font that has all of ASCII. */
#ifndef SDL_FONT_SEARCH_H
#define SDL_FONT_SEARCH_H

#include "viz/draw/draw.h"

typedef struct FontCandidate {
    const char *path, *family;
    int index; /* the font's index in its file, as in FT_New_Face; it also selects a weight of a variable font */
} FontCandidate;

/* A callback that returns true to accept a font and end the search. The candidate is valid only during the call. */
typedef bool FontAcceptor(void *state, const FontCandidate *candidate);

/* Offers fonts for the face, the best first, until one is accepted; false if none is. */
bool font_search(FontFace face, FontAcceptor *accept, void *state);

/* The preferred families of a face, separated by commas. */
const char *font_search_families(FontFace face);
/* Returns the weight of a face as in CSS: 400 is regular, 700 bold. */
int font_search_weight(FontFace face);

#endif
