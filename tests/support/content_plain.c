/* content_plain.c -- turns the content of a screen into plain text (content_plain.h). */
#include "tests/support/content_plain.h"

#include "viz/scene/markup.h"

void content_append_plain(const Content *content, Text *out)
{
    for (uint32_t i = 0; i < content->items.count; i++) {
        const ContentItem *item = &content->items.items[i];
        if (item->kind == CONTENT_PREMISE || item->kind >= CONTENT_BACK) continue;
        markup_plain(trace_text(text_chars(&item->text)), out);
        if (item->value.size > 0) text_append(out, " ");
        markup_plain(trace_text(text_chars(&item->value)), out);
        text_append(out, "\n");
    }
}
