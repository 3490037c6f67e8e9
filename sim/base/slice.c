/* slice.c -- borrowed bytes. */
#include "sim/base/slice.h"

#include "sim/base/text/scan.h"

#include <string.h>

bool slice_equal(Slice a, Slice b)
{
    return a.size == b.size && (a.size == 0 || memcmp(a.chars, b.chars, a.size) == 0);
}

int slice_compare(Slice a, Slice b)
{
    uint32_t shared = a.size < b.size ? a.size : b.size;
    int order = shared == 0 ? 0 : memcmp(a.chars, b.chars, shared);
    if (order != 0) return order;
    return a.size < b.size ? -1 : a.size > b.size;
}

bool slice_is(Slice slice, const char *lower_word)
{
    for (uint32_t i = 0; i < slice.size; i++) {
        char c = slice.chars[i], wanted = lower_word[i];
        if (wanted == '\0') return false;
        if (c != wanted && (c < 'A' || c > 'Z' || c + ('a' - 'A') != wanted)) return false;
    }
    return lower_word[slice.size] == '\0';
}

bool slice_integer(Slice slice, int64_t *value)
{
    bool negative = slice.size > 0 && slice.chars[0] == '-';
    uint32_t at = negative ? 1 : 0;
    uint64_t sum;
    if (at == slice.size || (slice.chars[at] == '0' && slice.size > 1)) return false; /* -0, 007 */
    if (!scan_number(slice, &at, (uint64_t)INT64_MAX + negative, &sum) || at < slice.size)
        return false;
    *value = negative ? (int64_t)(0 - sum) : (int64_t)sum;
    return true;
}

bool slice_ip(Slice slice, uint32_t *ip)
{
    uint32_t at = 0;
    *ip = 0;
    for (uint32_t part = 0; part < 4; part++) {
        if (part > 0 && (at == slice.size || slice.chars[at++] != '.')) return false;
        uint32_t first = at;
        uint64_t value;
        if (!scan_number(slice, &at, 255, &value) || (slice.chars[first] == '0' && at > first + 1))
            return false;
        *ip = *ip << 8 | (uint32_t)value;
    }
    return at == slice.size;
}
