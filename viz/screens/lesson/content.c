/* content.c -- lists the texts and controls of a lesson screen for the browser; see content.h. */
#include "viz/screens/lesson/parts.h"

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

void content_add_navigation(const LessonScreen *screen, Content *content, const char *next,
                            bool is_done)
{
    content_add(content, CONTENT_BACK, trace_text("Back"))->action =
        lesson_screen_has_back(screen) ? LESSON_BACK : 0;
    if (!next) return;
    ContentItem *item = content_add(content, CONTENT_NEXT, trace_text(next));
    item->action = LESSON_NEXT;
    item->mark = is_done ? CONTENT_PRIMARY : CONTENT_UNMARKED;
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

void lesson_screen_content(LessonScreen *screen, Content *content)
{
    screen->surface.page.metrics = screen->source.metrics;
    work_notice_content(screen, content);
    banner_content(&screen->surface, content);
    if (screen->beat >= screen->beats.count) {
        end_card_content(screen, content);
        return;
    }
    const Beat *beat = &screen->beats.items[screen->beat];
    bool has_ended = lesson_screen_has_ended(screen);
    header_content(screen, content);
    if (beat->kind == BEAT_TURN) {
        turn_content(screen, content);
    } else if (beat->question) {
        prediction_content(screen, beat, has_ended, content);
    } else {
        content_add(content, CONTENT_SENTENCE, beat_text(screen->source.model->trace, beat));
        content_add_navigation(screen, content, "Next", has_ended);
    }
}
