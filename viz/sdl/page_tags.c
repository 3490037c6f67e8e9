/* page_tags.c -- see page_tags.h. */
#include "viz/sdl/page_tags.h"

#include <math.h>

#define PARAGRAPH_GAP                                                                              \
    1.8F               /* in font sizes: a text that is farther from the last begins a paragraph */
#define WORD_GAP 0.15F /* likewise, between two words */

static void change_tag(PageTags *self, const char *tag)
{
    if (self->open) cairo_tag_end(self->cairo, self->open);
    if (tag) cairo_tag_begin(self->cairo, tag, "");
    self->open = tag;
}

static void tag_text(PageTags *self, const DrawItem *item, const char *text, DrawList *invisible)
{
    float width = text_width(&self->metrics, item->face, item->size, text);
    float before = item->align == ALIGN_LEFT ? 0 : item->align == ALIGN_CENTER ? width / 2 : width;
    Point start = {item->rect.x - before, item->rect.y};
    if (!self->open || fabsf(start.y - self->end.y) > PARAGRAPH_GAP * item->size)
        change_tag(self, self->has_heading ? "P" : "H1");
    else if (hypotf(start.x - self->end.x, start.y - self->end.y) > WORD_GAP * item->size)
        draw_text(invisible, self->end, ALIGN_LEFT, item->face, item->size, self->background, " ");
    self->has_heading = true;
    self->end = (Point){start.x + width, start.y};
}

void page_tags_advance(PageTags *self, const DrawList *list, uint32_t index, DrawList *invisible)
{
    if (self->has_figure && index >= list->figure_first && index < list->figure_end) {
        if (index == list->figure_first) change_tag(self, "Figure");
        return;
    }
    if (index == list->items.count || (self->has_figure && index == list->figure_end))
        change_tag(self, NULL);
    if (index < list->items.count && list->items.items[index].kind == DRAW_TEXT)
        tag_text(self, &list->items.items[index],
                 list->chars.items + list->items.items[index].first, invisible);
}
