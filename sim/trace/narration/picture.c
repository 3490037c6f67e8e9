/* picture.c -- see picture.h. */
#include "sim/trace/narration/picture.h"

#include "sim/base/text/scan.h"

#include <string.h>

/* What stands before the next `end`, which is taken off, too. */
static TraceText take(TraceText *text, char end)
{
    const char *stop = text->size > 0 ? memchr(text->chars, end, text->size) : NULL;
    uint32_t size = stop ? (uint32_t)(stop - text->chars) : text->size;
    TraceText taken = {text->chars, size};
    uint32_t used = stop ? size + 1 : size;
    *text = (TraceText){text->chars + used, text->size - used};
    return taken;
}

bool picture_row(TraceText rows, uint32_t index, PictureRow *row)
{
    TraceText line = {"", 0};
    row->count = 0;
    for (uint32_t i = 0; i <= index; i++) {
        if (rows.size == 0) return false;
        line = take(&rows, '\n');
    }
    while (row->count < PICTURE_CELLS_MAX) {
        bool is_last = line.size == 0 || !memchr(line.chars, '\t', line.size);
        row->cells[row->count++] = take(&line, '\t');
        if (is_last) break;
    }
    return true;
}

static uint64_t number_of(TraceText text, uint64_t most)
{
    uint64_t number;
    return scan_whole_number(text, most, &number) ? number : 0;
}

uint64_t picture_number(const PictureRow *row, uint32_t cell, uint64_t most)
{
    return cell < row->count ? number_of(row->cells[cell], most) : 0;
}

bool picture_has(TraceText ranges, uint32_t number)
{
    while (ranges.size > 0) {
        TraceText last = take(&ranges, ' ');
        TraceText first = take(&last, '-');
        uint64_t low = number_of(first, UINT32_MAX);
        if (low <= number && number <= (last.size > 0 ? number_of(last, UINT32_MAX) : low))
            return true;
    }
    return false;
}
