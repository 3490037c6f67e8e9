/* content.c -- see content.h. */
#include "viz/screens/surface/content.h"

#include <stdarg.h>

ContentItem *content_add(Content *content, ContentKind kind, TraceText text)
{
    array_push(NULL, &content->items, ((ContentItem){.kind = kind}));
    ContentItem *item = &content->items.items[content->items.count - 1];
    text_append_bytes(&item->text, text.chars, text.size);
    return item;
}

ContentItem *content_add_button(Content *content, const char *label, int action, int64_t argument)
{
    ContentItem *item = content_add(content, CONTENT_BUTTON, trace_text(label));
    item->action = action;
    item->argument = argument;
    return item;
}

ContentItem *content_add_switch(Content *content, const char *label, int action, int64_t argument,
                                bool is_on)
{
    ContentItem *item = content_add_button(content, label, action, argument);
    item->kind = CONTENT_SWITCH;
    item->mark = is_on ? CONTENT_CHOSEN : CONTENT_UNMARKED;
    return item;
}

ContentItem *content_format(Content *content, ContentKind kind, const char *format, ...)
{
    ContentItem *item = content_add(content, kind, trace_text(""));
    va_list arguments;
    va_start(arguments, format);
    text_vappend(&item->text, format, arguments);
    va_end(arguments);
    return item;
}

void content_deinit(Content *content)
{
    for (uint32_t i = 0; i < content->items.count; i++) {
        text_deinit(&content->items.items[i].text);
        text_deinit(&content->items.items[i].value);
    }
    array_deinit(NULL, &content->items);
    *content = (Content){0};
}
