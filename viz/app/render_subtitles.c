/* render_subtitles.c -- see render_subtitles.h. */
#include "viz/app/render_subtitles.h"

#include "viz/draw/letters.h"
#include "viz/scene/markup.h"
#include "viz/screens/surface/content.h"

#include <string.h>

#define HEADER        "WEBVTT - written by slotscope render\n"
#define GLANCE_MS     1000u
#define MS_PER_COLUMN 50u /* the reading time per character: 20 characters a second */

static void append_time(Text *out, uint32_t ms)
{
    text_append(out, "%02u:%02u:%02u.%03u", ms / 3600000, ms / 60000 % 60, ms / 1000 % 60,
                ms % 1000);
}

/* Appends the text of one subtitle, escaped for WebVTT: an empty line would end it, and "-->" would start another. */
static void append_cue_text(Text *out, const Text *text)
{
    for (uint32_t at = 0, size, code; at < text->size; at += size) {
        size = letter_next(text->chars + at, text->size - at, &code);
        if (code == '&') text_append(out, "&amp;");
        else if (code == '<') text_append(out, "&lt;");
        else if (code == '>') text_append(out, "&gt;");
        else if (code == 0xFFFD) text_append(out, "\xEF\xBF\xBD");
        else if (code >= ' ') text_append_bytes(out, text->chars + at, size);
        else if (out->chars[out->size - 1] != '\n') text_append(out, code == '\n' ? "\n" : " ");
    }
    if (out->chars[out->size - 1] != '\n') text_append(out, "\n");
}

void subtitles_show(Subtitles *subtitles, const char *text, uint32_t ms)
{
    Text *vtt = &subtitles->vtt;
    if (vtt->size == 0) text_append(vtt, HEADER);
    if (strcmp(text, text_chars(&subtitles->shown)) == 0) return;
    if (subtitles->shown.size > 0 && ms > subtitles->since) {
        text_append(vtt, "\n");
        append_time(vtt, subtitles->since);
        text_append(vtt, " --> ");
        append_time(vtt, ms);
        text_append(vtt, "\n");
        append_cue_text(vtt, &subtitles->shown);
    }
    text_clear(&subtitles->shown);
    text_append(&subtitles->shown, "%s", text);
    subtitles->since = ms;
}

void subtitles_deinit(Subtitles *subtitles)
{
    text_deinit(&subtitles->vtt);
    text_deinit(&subtitles->shown);
}

bool subtitles_are_own(const char *head)
{
    return strncmp(head, HEADER, strlen(HEADER)) == 0;
}

static void append_plain(const Text *text, Text *out)
{
    markup_plain((TraceText){text_chars(text), text->size}, out);
}

static bool is_option(const ContentItem *item)
{
    return item->kind == CONTENT_CHOICE || item->kind == CONTENT_MOVE;
}

/* Appends a text of the lesson screen to a subtitle, on a new line. Consecutive answer options share one line. */
static void append_item(const ContentItem *item, bool follows_option, Text *out)
{
    if (out->size > 0) text_append(out, is_option(item) && follows_option ? " \xC2\xB7 " : "\n");
    if (item->mark == CONTENT_RIGHT) text_append(out, "Answer: ");
    else if (is_option(item) && item->number > 0) text_append(out, "%u. ", item->number);
    append_plain(&item->text, out);
    if (item->value.size > 0) text_append(out, " ");
    append_plain(&item->value, out);
}

static bool is_control(const ContentItem *item)
{
    return item->kind == CONTENT_BUTTON || item->kind == CONTENT_GOAL ||
           item->kind == CONTENT_BACK || item->kind == CONTENT_NEXT ||
           (item->kind == CONTENT_FIELD && item->value.size == 0);
}

/* Should the current subtitle omit this text of the lesson screen, because an earlier or later subtitle has it? */
static bool is_repeated(LessonScreen *screen, const ContentItem *item)
{
    const TurnScreen *turn = &screen->turn;
    bool is_turn = lesson_screen_has_turn(screen), is_solution = is_turn && turn->is_solution;
    if (item->kind == CONTENT_PREMISE) return true;
    if (item->kind == CONTENT_QUESTION && is_turn)
        return is_solution || turn->answers[0] > 0 ||
               (turn->turn.kind == TURN_EXERCISE && turn->message.size > 0);
    if (is_solution && !lesson_screen_has_ended(screen)) return item->kind != CONTENT_TEXT;
    return is_option(item) && item->mark == CONTENT_UNMARKED && (is_solution || !item->action);
}

void subtitles_of_lesson(LessonScreen *screen, const LabScreen *lab, Text *out)
{
    Content content = {0};
    bool follows_option = false;
    if (lab) lab_screen_content(lab, &content);
    else lesson_screen_content(screen, &content);
    for (uint32_t i = 0; i < content.items.count; i++) {
        const ContentItem *item = &content.items.items[i];
        if (is_control(item) || is_repeated(screen, item) ||
            item->text.size + item->value.size == 0)
            continue;
        append_item(item, follows_option, out);
        follows_option = is_option(item);
    }
    content_deinit(&content);
}

uint32_t subtitles_reading_ms(const Text *text)
{
    uint32_t ms = GLANCE_MS, columns;
    for (uint32_t at = 0; at < text->size; ms += columns * MS_PER_COLUMN)
        at += letters_character(text->chars + at, text->size - at, &columns);
    return ms;
}
