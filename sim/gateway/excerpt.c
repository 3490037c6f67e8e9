/* excerpt.c -- see excerpt.h. */
#include "sim/gateway/excerpt.h"

#include "sim/base/resp/resp.h"

#include <string.h>

static bool is_plain(Slice word)
{
    for (uint32_t i = 0; i < word.size; i++)
        if (word.chars[i] <= ' ' || word.chars[i] > '~' || word.chars[i] == '"') return false;
    return word.size > 0;
}

/* Up to the end of the line, which is taken, too. */
static Slice take_line(Slice *bytes)
{
    const char *end = memchr(bytes->chars, '\n', bytes->size);
    uint32_t used = end ? (uint32_t)(end - bytes->chars) + 1 : bytes->size;
    Slice line = {bytes->chars, end ? used - 1 : used};
    if (line.size > 0 && line.chars[line.size - 1] == '\r') line.size--;
    *bytes = (Slice){bytes->chars + used, bytes->size - used};
    return line;
}

/* The word behind its size, "$3"; false: nothing of it is there. */
static bool take_word(Slice *bytes, Slice *word, bool *is_cut)
{
    int64_t size = -1;
    if (bytes->size == 0) return false;
    Slice head = take_line(bytes);
    if (head.size > 1 && head.chars[0] == '$')
        slice_integer((Slice){head.chars + 1, head.size - 1}, &size);
    if (size < 0 || (bytes->size == 0 && size > 0)) return false;
    *is_cut = size > bytes->size;
    *word = (Slice){bytes->chars, *is_cut ? bytes->size : (uint32_t)size};
    uint32_t used = bytes->size - word->size < 2 ? bytes->size : word->size + 2;
    *bytes = (Slice){bytes->chars + used, bytes->size - used};
    return true;
}

void excerpt_request(Slice bytes, Text *out)
{
    Slice word;
    int64_t count = 0;
    bool is_cut = false;
    if (bytes.size == 0) return;
    Slice head = take_line(&bytes);
    if (head.size == 0 || head.chars[0] != '*') { /* typed by hand */
        excerpt_reply(head, out);
        return;
    }
    slice_integer((Slice){head.chars + 1, head.size - 1}, &count);
    for (int64_t i = 0; i < count && !is_cut; i++) {
        bool is_there = take_word(&bytes, &word, &is_cut);
        if (i > 0) text_append(out, " ");
        if (is_there && is_plain(word)) text_append_bytes(out, word.chars, word.size);
        else if (is_there) resp_append_quoted(out, word);
        is_cut = is_cut || !is_there;
    }
    if (is_cut) text_append(out, "…");
}

void excerpt_reply(Slice first, Text *out)
{
    for (uint32_t i = 0; i < first.size; i++) {
        unsigned char letter = (unsigned char)first.chars[i];
        if (letter >= ' ' && letter != 127) text_append_bytes(out, &first.chars[i], 1);
    }
}
