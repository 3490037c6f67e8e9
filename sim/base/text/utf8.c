/* utf8.c -- This file decodes and measures UTF-8, as strictly as RFC 3629 requires (utf8.h). */
#include "sim/base/text/utf8.h"

#include <utf8proc.h>

uint32_t utf8_decode(Slice text, uint32_t at, uint32_t *code_point)
{
    utf8proc_int32_t value = (unsigned char)text.chars[at];
    *code_point = (uint32_t)value;
    if (value < 0x80) return 1;
    utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)text.chars + at,
                                             (utf8proc_ssize_t)(text.size - at), &value);
    if (size <= 0) return 0;
    *code_point = (uint32_t)value;
    return (uint32_t)size;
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
