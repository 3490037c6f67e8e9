/* page_tags.h -- PageTags gives the texts of a PDF page the structure that screen readers follow.
 *
 * The first text is the heading, and the others form paragraphs. A figure with a description is one element, whose
 * alternative text (pdf_alternatives.h) is read instead of its labels. */
#ifndef SDL_PAGE_TAGS_H
#define SDL_PAGE_TAGS_H

#include "viz/draw/draw.h"

#include <cairo.h>

typedef struct PageTags {
    cairo_t *cairo;
    TextMetrics metrics;
    Color background;
    bool has_figure; /* the list has a figure with a description */

    const char *open; /* the tag of the text being painted; NULL if there is none */
    Point end;        /* where the last text has ended, on its baseline */
    bool has_heading;
} PageTags;

/* Opens and closes tags as item `index` needs. Call it before painting each item, and last with the count of items.
 * It appends to `invisible` what must be painted first: a space between two texts. */
void page_tags_advance(PageTags *self, const DrawList *list, uint32_t index, DrawList *invisible);

#endif
