/* autocorrect_quotes.c -- texts in quotes of any kind, made strings of Lua. */
#include "lua/syntax/autocorrect_reader.h"

#include <string.h>

/* Does every plain quote from here to the end of the line have its partner? */
static bool is_balanced(const char *at, const char *end)
{
    const char *stop = autocorrect_line_end(at, end);
    while (at < stop) {
        if (at + 1 < stop && at[0] == '-' && at[1] == '-') return true;
        if (*at != '"' && *at != '\'') {
            at++;
            continue;
        }
        at = autocorrect_string_end(at, end);
        if (!at) return false;
    }
    return true;
}

/* The quote that closes a text opened before `at`: one of the kind, curly ones first; for single
 * ones not an apostrophe. *size is its length; NULL when there is none on the line. */
static const char *find_close(const char *at, const char *end, Meaning kind, bool takes_plain,
                              uint32_t *size)
{
    char plain = kind == MEANS_DOUBLE ? '"' : '\'';
    const char *from = at, *stop = autocorrect_line_end(at, end);
    for (uint32_t used; at < stop; at += used) {
        const Sign *sign = autocorrect_sign_at(at, stop, &used);
        bool closes = sign ? sign->meaning == kind : takes_plain && *at == plain;
        if (*at == '\\' && at + 1 < stop) used = 2;
        bool in_word = at > from && autocorrect_is_in_word(at[-1]) && at + used < stop &&
                       autocorrect_is_name(at[used]);
        if (!closes || (kind == MEANS_SINGLE && in_word)) continue;
        *size = used;
        return at;
    }
    return NULL;
}

static bool is_blank(const char *at, const char *end, uint32_t *used)
{
    const Sign *sign = autocorrect_sign_at(at, end, used);
    return *at == ' ' || (sign && sign->meaning == MEANS_TEXT && strcmp(sign->text, " ") == 0);
}

/* The text from `at` to `stop` as a string of Lua. */
void autocorrect_put_string(Reader *r, const char *at, const char *stop)
{
    Text text = {0};
    text_append(&text, "\"");
    for (; at < stop; at++) {
        if (*at == '\\' && at + 1 < stop) text_append_bytes(&text, at++, 1);
        else if (*at == '"') text_append(&text, "\\");
        text_append_bytes(&text, at, 1);
    }
    text_append(&text, "\"");
    autocorrect_put_token(r, text_chars(&text), text.size, BEFORE_VALUE);
    text_deinit(&text);
}

/* A text in quotes that are not Lua's; `size` is that of the opening one. */
bool autocorrect_read_curly(Reader *r, Meaning kind, uint32_t size, int32_t letter)
{
    uint32_t used = 0;
    const char *at = r->at + size;
    const char *close = find_close(at, r->end, kind, false, &used);
    if (!close) close = find_close(at, r->end, kind, true, &used);
    if (!close)
        return autocorrect_refuse(r,
                                  "the string opened by %.*s (U+%04X) is not closed on this line; "
                                  "write strings as \"...\"",
                                  (int)size, r->at, (unsigned)letter);
    r->at = close + used;
    if (letter == 0xAB || letter == 0xBB) { /* French: blanks inside belong to the quotes */
        const char *last = at;
        while (at < close && is_blank(at, close, &used)) at += used;
        for (const char *c = at; c < close; c += used) {
            if (!is_blank(c, close, &used)) last = c + used;
        }
        close = last > at ? last : at;
    }
    autocorrect_put_string(r, at, close);
    return true;
}

/* A string that begins with a plain quote; a curly one may close it. */
void autocorrect_read_plain(Reader *r)
{
    uint32_t used = 0;
    Meaning kind = *r->at == '"' ? MEANS_DOUBLE : MEANS_SINGLE;
    const char *stop = autocorrect_string_end(r->at, r->end);
    if (r->at >= r->balanced_to && is_balanced(r->at, r->end))
        r->balanced_to = autocorrect_line_end(r->at, r->end);
    const char *close =
        r->at < r->balanced_to ? NULL : find_close(r->at + 1, r->end, kind, true, &used);
    if (close) {
        const char *from = r->at + 1;
        r->at = close + used;
        autocorrect_put_string(r, from, close);
        return;
    }
    if (!stop) stop = autocorrect_line_end(r->at, r->end); /* Lua tells */
    autocorrect_put_token(r, r->at, (size_t)(stop - r->at), BEFORE_VALUE);
    r->at = stop;
}

/* `...` of JavaScript and of chats, and ``` around a script that is copied from one. */
bool autocorrect_read_backtick(Reader *r)
{
    if (r->fresh && r->end - r->at > 2 && memcmp(r->at, "```", 3) == 0) {
        autocorrect_put_comment(r);
        return true;
    }
    const char *at = r->at + 1;
    const char *close = at < r->end ? memchr(at, '`', (size_t)(r->end - at)) : NULL;
    if (!close) return autocorrect_refuse(r, "the string opened by ` is not closed; write \"...\"");
    for (const char *c = at; c + 1 < close; c++) {
        if (c[0] == '$' && c[1] == '{')
            return autocorrect_refuse(
                r, "`${...}` is not Lua; format a value as in say(\"n is %%s\", n)");
    }
    r->at = close + 1;
    if (memchr(at, '\n', (size_t)(close - at))) {
        Text text = {0};
        text_append(&text, "[====[");
        text_append_bytes(&text, at, (uint32_t)(close - at));
        text_append(&text, "]====]");
        autocorrect_put_token(r, text_chars(&text), text.size, BEFORE_VALUE);
        text_deinit(&text);
    } else {
        autocorrect_put_string(r, at, close);
    }
    return true;
}
