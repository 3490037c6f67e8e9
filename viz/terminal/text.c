/* text.c -- see text.h. */
#include "viz/terminal/text.h"

#include "sim/base/text/utf8.h"

#include <stdio.h>

#define TAB "        "

void terminal_text_clear(StyledText *text)
{
    text_clear(&text->shown);
    text_clear(&text->full);
    array_clear(&text->spans);
}

void terminal_text_deinit(StyledText *text)
{
    text_deinit(&text->shown);
    text_deinit(&text->full);
    array_deinit(NULL, &text->spans);
}

TerminalSpan *terminal_text_substitute(StyledText *text, TerminalStyle style, Slice shown,
                                       Slice full)
{
    TerminalSpan span = {style,           text->shown.size, shown.size,
                         text->full.size, full.size,        {.host = HOST_NONE}};
    text_append_bytes(&text->shown, shown.chars, shown.size);
    text_append_bytes(&text->full, full.chars, full.size);
    array_push(NULL, &text->spans, span);
    return &text->spans.items[text->spans.count - 1];
}

/* Appends text that needs no escaping. It extends the last piece of text if that has this style and is not abridged. */
static void add_printable(StyledText *text, TerminalStyle style, Slice chars)
{
    if (chars.size == 0) return;
    TerminalSpan *added = terminal_text_substitute(text, style, chars, chars);
    if (text->spans.count == 1) return;
    TerminalSpan *previous = added - 1;
    if (previous->style != style || previous->size != previous->full_size) return;
    previous->size += chars.size;
    previous->full_size += chars.size;
    text->spans.count--;
}

/* Control characters, line separators, and marks that have no width or change the direction of text. */
static bool is_invisible(uint32_t code)
{
    return code < ' ' || (code >= 0x7F && code <= 0x9F) || code == 0x61C || code == 0x200B ||
           code == 0x200E || code == 0x200F || (code >= 0x2028 && code <= 0x202E) ||
           (code >= 0x2060 && code <= 0x2069) || code == 0xFEFF;
}

static void add_invisible(StyledText *text, TerminalStyle style, char byte)
{
    if (byte == '\t') {
        uint32_t column = utf8_length((Slice){text_chars(&text->shown), text->shown.size});
        terminal_text_substitute(text, style, slice_of(&TAB[column % strlen(TAB)]), slice_of("\t"));
        return;
    }
    char escape[8];
    snprintf(escape, sizeof(escape), "\\x%02x", (unsigned char)byte);
    add_printable(text, TERMINAL_ESCAPE, slice_of(escape));
}

void terminal_text_add(StyledText *text, TerminalStyle style, Slice bytes)
{
    uint32_t from = 0;
    for (uint32_t at = 0; at < bytes.size;) {
        uint32_t code = 0, size = utf8_decode(bytes, at, &code);
        if (size > 0 && !is_invisible(code)) {
            at += size;
            continue;
        }
        add_printable(text, style, (Slice){bytes.chars + from, at - from});
        add_invisible(text, style, bytes.chars[at]);
        from = ++at;
    }
    if (from < bytes.size)
        add_printable(text, style, (Slice){bytes.chars + from, bytes.size - from});
}

Slice terminal_text_selected(const StyledText *text, uint32_t from, uint32_t to)
{
    uint32_t first = UINT32_MAX, end = 0;
    for (uint32_t i = 0; i < text->spans.count && from < to; i++) {
        const TerminalSpan *span = &text->spans.items[i];
        if (span->first + span->size <= from || span->first >= to) continue;
        bool is_literal = span->size == span->full_size;
        if (first == UINT32_MAX) first = span->full_first + (is_literal ? from - span->first : 0);
        end = span->full_first +
              (is_literal && to - span->first < span->size ? to - span->first : span->full_size);
    }
    return first < end ? (Slice){text->full.chars + first, end - first} : slice_of("");
}

void terminal_printable(Slice bytes, char *out, uint32_t capacity)
{
    StyledText text = {0};
    terminal_text_add(&text, TERMINAL_OUTPUT, (Slice){bytes.chars, utf8_prefix(bytes, capacity)});
    Slice shown = {text_chars(&text.shown), text.shown.size};
    snprintf(out, capacity, "%.*s", (int)utf8_prefix(shown, capacity - 1), shown.chars);
    terminal_text_deinit(&text);
}
