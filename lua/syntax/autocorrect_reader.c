/* autocorrect_reader.c -- what goes to the result of autocorrect_characters(), and how letters make words. */
#include "lua/syntax/autocorrect_reader.h"

#include <stdarg.h>
#include <string.h>

bool autocorrect_refuse(Reader *r, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    error_vset(&r->problem->what, format, args);
    va_end(args);
    r->problem->line = r->line;
    return false;
}

bool autocorrect_is_in_word(char c)
{
    return autocorrect_is_name(c) || (unsigned char)c >= 0x80;
}

bool autocorrect_is_one_of(const char *const *words, size_t count, const char *word, size_t size)
{
    for (size_t i = 0; i < count; i++) {
        if (strlen(words[i]) == size && memcmp(words[i], word, size) == 0) return true;
    }
    return false;
}

const char *autocorrect_line_end(const char *at, const char *end)
{
    const char *stop = at < end ? memchr(at, '\n', (size_t)(end - at)) : NULL;
    return stop ? stop : end;
}

void autocorrect_put(Reader *r, const char *chars, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        text_append_bytes(r->out, &chars[i], 1);
        if (chars[i] != '\n') continue;
        r->line++;
        if (!r->fresh) r->said_from = r->line_from;
        r->line_from = r->out->size;
        r->fresh = true;
    }
}

void autocorrect_put_token(Reader *r, const char *chars, size_t size, Before before)
{
    r->fresh = false;
    autocorrect_put(r, chars, size);
    r->fresh = r->out->size == r->line_from;
    r->before = before;
}

void autocorrect_put_comment(Reader *r)
{
    const char *stop = autocorrect_line_end(r->at, r->end);
    text_append(r->out, "-- ");
    text_append_bytes(r->out, r->at, (uint32_t)(stop - r->at));
    r->at = stop;
}
