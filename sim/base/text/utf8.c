/* utf8.c -- This file decodes and measures UTF-8, as strictly as RFC 3629 requires (utf8.h). */
#include "sim/base/text/utf8.h"

uint32_t utf8_decode(Slice text, uint32_t at, uint32_t *code_point)
{
    /* By length in bytes: the least code point whose encoding is not overlong. */
    static const uint32_t smallest[] = {0, 0, 0x80, 0x800, 0x10000};
    const unsigned char *bytes = (const unsigned char *)text.chars + at;
    *code_point = bytes[0];
    if (bytes[0] < 0x80) return 1;
    if (bytes[0] < 0xC2 || bytes[0] > 0xF4) return 0;

    uint32_t size = bytes[0] < 0xE0 ? 2 : bytes[0] < 0xF0 ? 3 : 4;
    if (size > text.size - at) return 0;
    uint32_t value = bytes[0] & (0xFFu >> (size + 1));
    for (uint32_t i = 1; i < size; i++) {
        if ((bytes[i] & 0xC0) != 0x80) return 0;
        value = value << 6 | (bytes[i] & 0x3Fu);
    }
    bool is_surrogate = value >= 0xD800 && value <= 0xDFFF;
    if (value < smallest[size] || value > 0x10FFFF || is_surrogate) return 0;
    *code_point = value;
    return size;
}

uint32_t utf8_size_at(Slice text, uint32_t at)
{
    uint32_t code_point, size = utf8_decode(text, at, &code_point);
    return size > 0 ? size : 1;
}

uint32_t utf8_prefix(Slice text, uint32_t size_max)
{
    if (text.size <= size_max) return text.size;
    for (uint32_t back = 1; back <= 3 && back <= size_max; back++) {
        if (utf8_size_at(text, size_max - back) > back) return size_max - back;
    }
    return size_max;
}

uint32_t utf8_length(Slice text)
{
    uint32_t length = 0;
    for (uint32_t at = 0; at < text.size; at += utf8_size_at(text, at)) length++;
    return length;
}
