/* sentence.c -- see sentence.h. */
#include "viz/terminal/sentence.h"

#include "sim/base/text/count.h"
#include "sim/base/text/utf8.h"

#define VALUE_SIZE_MAX 64u

static void add_node(const LineSentence *sentence, TerminalBadge badge)
{
    StyledText *text = sentence->text;
    if (badge.host != HOST_NONE) terminal_add_badge(sentence->terminal, badge, text);
    else
        terminal_text_add(text, TERMINAL_PROSE,
                          slice_of(text->shown.size == 0 ? "A node" : "a node"));
}

static void insert(const LineSentence *sentence, char letter, TerminalStyle style)
{
    Slice value = {sentence->value.chars, utf8_prefix(sentence->value, VALUE_SIZE_MAX)};
    CountText count = count_text(sentence->count);
    switch (letter) {
    case 's': add_node(sentence, sentence->speaker); break;
    case 'n': add_node(sentence, sentence->node); break;
    case 'o': add_node(sentence, sentence->other); break;
    case 'v': terminal_text_add(sentence->text, style, value); break;
    case 'c': terminal_text_add(sentence->text, style, slice_of(count.chars)); break;
    default: terminal_text_add(sentence->text, style, slice_of(sentence->count == 1 ? "" : "s"));
    }
}

void terminal_say(const LineSentence *sentence, const char *pattern)
{
    TerminalStyle style = TERMINAL_PROSE;
    for (const char *at = pattern;; at++) {
        uint32_t size = (uint32_t)strcspn(at, "`@");
        terminal_text_add(sentence->text, style, (Slice){at, size});
        at += size;
        if (*at == '\0') return;
        if (*at == '@') insert(sentence, *++at, style);
        else style = style == TERMINAL_PROSE ? TERMINAL_OUTPUT : TERMINAL_PROSE;
    }
}
