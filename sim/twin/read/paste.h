/* paste.h -- A Paste is a pasted text that has been split into lines and cleaned for the parsers. What terminals, mail,
 * logs and chat programs add is removed (markup.h, prefix.h), and node lines that were run together are separated. */
#ifndef TWIN_PASTE_H
#define TWIN_PASTE_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

typedef struct PasteLine {
    uint32_t number, last_number; /* the lines of the input file that it was made from, from 1 */
    uint32_t start, size;
    uint32_t prefix_start; /* the offset in Paste.text of the prefixes removed from the line */
    uint32_t width;        /* the line's length in the file, before anything was removed */
    /* offset and size of the pod, host or file name in the line's prefix */
    uint32_t origin, origin_size;
    bool begins_blank, ends_blank;
} PasteLine;

typedef ARRAY_OF(PasteLine) PasteLines;

typedef struct Paste {
    Text text;
    PasteLines lines; /* blank lines are kept, with size 0 */
} Paste;

void paste_read(Slice text, Paste *paste);
void paste_deinit(Paste *paste);

/* Returns line `i`, or an empty slice past the last line. */
static inline Slice paste_line(const Paste *paste, uint32_t i)
{
    if (i >= paste->lines.count) return (Slice){"", 0};
    return (Slice){text_chars(&paste->text) + paste->lines.items[i].start,
                   paste->lines.items[i].size};
}

/* Returns the prefixes that were removed from the start of line `i`. The line follows them directly in memory. */
static inline Slice paste_prefix(const Paste *paste, uint32_t i)
{
    const PasteLine *line = &paste->lines.items[i];
    return (Slice){text_chars(&paste->text) + line->prefix_start, line->start - line->prefix_start};
}

static inline Slice paste_origin(const Paste *paste, uint32_t i)
{
    return (Slice){text_chars(&paste->text) + paste->lines.items[i].origin,
                   paste->lines.items[i].origin_size};
}

/* Removes the first `size` characters of a line, and the blanks after them. */
void paste_skip(Paste *paste, uint32_t i, uint32_t size);

#endif
