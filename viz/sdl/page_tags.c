/* page_tags.c -- see page_tags.h. */
#include "viz/sdl/page_tags.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PARAGRAPH_GAP                                                                              \
    1.8F /* in font sizes: a text that is farther from the last begins a paragraph */
#define WORD_GAP     0.15F /* likewise, between two words */
#define HIDDEN_SIZE  1.0F
#define HIDDEN_BYTES 120U /* the most in one piece of hidden text */

static void change_tag(PageTags *self, const char *tag)
{
    if (self->open) cairo_tag_end(self->cairo, self->open);
    if (tag) cairo_tag_begin(self->cairo, tag, "");
    self->open = tag;
}

/* Returns the size of the next piece of a text. It ends after a space, or else before a whole character. */
static size_t piece_size(const char *text)
{
    size_t size = strnlen(text, HIDDEN_BYTES);
    if (text[size] == '\0') return size;
    for (size_t end = size; end > 0; end--) {
        if (text[end - 1] == ' ') return end;
    }
    while (size > 1 && (text[size] & 0xC0) == 0x80) size--;
    return size;
}

static void add_description(PageTags *self, DrawList *invisible)
{
    const float step = HIDDEN_BYTES * HIDDEN_SIZE;
    Point at = {HIDDEN_SIZE, 2 * HIDDEN_SIZE};
    change_tag(self, "P");
    for (const char *text = self->description; *text; text += piece_size(text)) {
        char piece[HIDDEN_BYTES + 1];
        snprintf(piece, sizeof(piece), "%.*s", (int)piece_size(text), text);
        draw_text(invisible, at, ALIGN_LEFT, FONT_SANS_MEDIUM, HIDDEN_SIZE, self->background,
                  piece);
        at.x += step;
        if (at.x + step > self->width) at = (Point){HIDDEN_SIZE, at.y + 1.5F * HIDDEN_SIZE};
    }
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
    bool is_described =
        self->description[0] && index >= list->figure_first && index < list->figure_end;
    if (is_described && index == list->figure_first) add_description(self, invisible);
    else if (is_described || index == list->items.count) change_tag(self, NULL);
    else if (list->items.items[index].kind == DRAW_TEXT)
        tag_text(self, &list->items.items[index],
                 list->chars.items + list->items.items[index].first, invisible);
}
