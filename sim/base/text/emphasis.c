/* emphasis.c -- This file reads the markup of narration, and escapes plain text (emphasis.h). */
#include "sim/base/text/emphasis.h"

#include "sim/base/text/utf8.h"

#include <string.h>

void emphasis_escape(Slice plain, Text *out)
{
    for (uint32_t i = 0; i < plain.size; i++) {
        char c = plain.chars[i];
        text_append(out, c == '*' || c == '`' || c == '\\' ? "\\%c" : "%c", c);
    }
}

static bool is_letter(char c)
{
    return (c | 32) >= 'a' && (c | 32) <= 'z';
}

static bool is_alphanumeric(char c)
{
    return is_letter(c) || (c >= '0' && c <= '9');
}

/* Returns whether the character belongs to a script whose words can touch their neighbours: Thai, Lao, Tibetan,
 * Burmese, Khmer, Chinese, Japanese or Korean. */
static bool is_unspaced(const char *at)
{
    uint32_t code = 0, size = 0;
    while (size < 4 && at[size] != '\0') size++;
    if (size == 0 || utf8_decode((Slice){at, size}, 0, &code) == 0) return false;
    return (code >= 0xE00 && code < 0x10A0) || (code >= 0x1780 && code < 0x1800) ||
           (code >= 0x2E80 && code < 0xD800) || (code >= 0xFF00 && code < 0xFFF0) ||
           code >= 0x20000;
}

/* Returns true for an asterisk that cannot begin an emphasis: one directly after an operand, as in N*(N-1) or 2**14, or
 * the wildcard of a pattern, as in user:*:cart or *.lua. Before a script without spaces, a Latin word is no operand. */
static bool is_literal(const char *start, const char *at)
{
    const char *first = at > start && at[-1] == '*' ? at - 1 : at;
    const char *after = at + 1 + (at[1] == '*'), *before = first > start ? first - 1 : " ";
    const char *word = first;
    while (word > start && is_alphanumeric(word[-1])) word--;
    if (is_unspaced(after) && (at[1] == '*' || (first - word > 1 && is_letter(*word))))
        return false;
    if (word < first || *before == ')' || *after == '\0' || strchr(" \n.,;/?)]}", *after))
        return true;
    if (*after == ':') return after[1] != ':'; /* not the IPv6 address ::1 */
    bool begins_word = strchr(" \n(", *before) || (first - start >= 3 && is_unspaced(first - 3));
    return strchr("-_\"'|@=", *after) && !begins_word;
}

/* Returns the mark that closes the one at `open` in the same paragraph, or NULL. */
static const char *find_close(const char *open, uint32_t size)
{
    const char *at = open + size;
    if (*at == ' ' || *at == '\n' || *at == *open) return NULL;
    for (; *at != '\0' && strncmp(at, "\n\n", 2) != 0; at++) {
        if (*at == '\\' && at[1] != '\0') at++;
        else if (strncmp(at, open, size) == 0 && (*at == '`' || !strchr(" \n", at[-1]))) return at;
    }
    return NULL;
}

uint32_t emphasis_read_mark(EmphasisReader *reader, const char *at)
{
    if (at == reader->close) {
        reader->close = NULL;
        reader->start = at + reader->size;
        return reader->size;
    }
    if (reader->close || (*at != '`' && (*at != '*' || is_literal(reader->start, at)))) return 0;
    reader->size = at[0] == '*' && at[1] == '*' ? 2 : 1;
    reader->close = find_close(at, reader->size);
    return reader->close ? reader->size : 0;
}

void emphasis_strip(Text *text)
{
    uint32_t size = 0;
    for (uint32_t i = 0; i < text->size; i++) {
        if (text->chars[i] == '*') continue;
        if (text->chars[i] == '\\') i++;
        text->chars[size++] = text->chars[i];
    }
    text_cut(text, size);
}
