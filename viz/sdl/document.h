/* document.h -- A Document exports frames as vector graphics: as the pages of a PDF, or one frame as an SVG.
 *
 * A PDF has tagged text with embedded fonts. An SVG has the outlines of its letters, so neither needs installed
 * fonts. */
#ifndef SDL_DOCUMENT_H
#define SDL_DOCUMENT_H

#include "viz/sdl/painter.h"

typedef struct Document Document;

/* Pages have the size of the painter's frame, at 96 px per inch. The painter is borrowed. */
Document *document_create_pdf(Painter *painter);
Document *document_create_svg(Painter *painter);
void document_destroy(Document *document); /* NULL is allowed */

void document_set_title(Document *pdf, const char *title);
/* `description` is the text alternative of the list's figure, or "". */
void document_add_page(Document *document, const DrawList *list, Color background,
                       const char *description);
/* Ends the document, and writes it. */
[[nodiscard]] bool document_save(Document *document, const char *path, Error *err);

#endif
