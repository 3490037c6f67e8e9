/* key_range.c -- parses and hashes key patterns such as "order:{1..10000}"; see key_range.h. */
#include "viz/figures/slots/key_range.h"

#include "sim/base/keyslot.h"
#include "sim/base/mem.h"
#include "sim/base/text/scan.h"

#include <string.h>

#define DIGITS_MAX 18u

/* Reads a number and the text that must follow it. */
static bool take_number(TraceText text, uint32_t *at, const char *suffix, uint64_t *number)
{
    uint32_t first = *at;
    if (!scan_number(text, at, UINT64_MAX, number) || *at - first > DIGITS_MAX ||
        !scan_starts(scan_from(text, *at), suffix))
        return false;
    *at += (uint32_t)strlen(suffix);
    return true;
}

bool key_range_read(KeyRange *range, TraceText text)
{
    for (uint32_t brace = 0; brace < text.size; brace++) {
        uint32_t at = brace + 1;
        uint64_t low, high;
        if (text.chars[brace] != '{' || !take_number(text, &at, "..", &low) ||
            !take_number(text, &at, "}", &high) || high < low)
            continue;
        *range =
            (KeyRange){{text.chars, brace},
                       {text.chars + at, text.size - at},
                       low,
                       high - low < KEY_RANGE_MAX ? (uint32_t)(high - low) + 1 : KEY_RANGE_MAX};
        return true;
    }
    return false;
}

uint16_t key_crc16(TraceText key)
{
    KeyPart part = keyslot_part(key.chars, key.size);
    return keyslot_crc16(key.chars + part.start, part.size);
}

/* Writes a number in decimal. snprintf would cost more than the hash, for thousands of keys in each frame. */
static uint32_t write_number(char *out, uint64_t number)
{
    uint32_t size = 1;
    for (uint64_t rest = number; rest >= 10; rest /= 10) size++;
    for (uint32_t i = size; i-- > 0; number /= 10) out[i] = (char)('0' + number % 10);
    return size;
}

void key_range_hashes(const KeyRange *range, uint16_t *hashes, uint32_t count)
{
    size_t room = (size_t)range->before.size + DIGITS_MAX + range->after.size;
    char *key = mem_alloc(NULL, room);
    memcpy(key, range->before.chars, range->before.size);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t size = range->before.size + write_number(key + range->before.size, range->low + i);
        memcpy(key + size, range->after.chars, range->after.size);
        hashes[i] = key_crc16((TraceText){key, size + range->after.size});
    }
    mem_free(NULL, key, room);
}
