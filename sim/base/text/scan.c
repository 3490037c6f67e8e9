/* scan.c -- the functions of scan.h that pass over long texts. */
#include "sim/base/text/scan.h"

#include <limits.h>

/* Returns the first index from `at` on whose character is in the set if `is_wanted`, and not in it otherwise. */
static uint32_t find_member(Slice text, uint32_t at, const char *set, bool is_wanted)
{
    if (at >= text.size || scan_is_in(text.chars[at], set) == is_wanted) return at;
    bool is_member[UCHAR_MAX + 1] = {};
    for (; *set != '\0'; set++) is_member[(unsigned char)*set] = true;
    while (at < text.size && is_member[(unsigned char)text.chars[at]] != is_wanted) at++;
    return at;
}

uint32_t scan_over(Slice text, uint32_t at, const char *set)
{
    return find_member(text, at, set, false);
}

uint32_t scan_until(Slice text, uint32_t at, const char *set)
{
    return find_member(text, at, set, true);
}

uint32_t scan_find(Slice text, uint32_t at, const char *part)
{
    for (; at < text.size; at++) {
        const char *first = memchr(text.chars + at, *part, text.size - at);
        if (!first) return text.size;
        at = (uint32_t)(first - text.chars);
        if (scan_starts(scan_from(text, at), part)) break;
    }
    return at;
}
