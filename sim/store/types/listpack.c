/* listpack.c -- see listpack.h. */
#include "sim/store/types/listpack.h"

#include <string.h>

#define END       0xFF
#define COUNT_MAX 0xFFFFu /* it has more elements, or nobody has counted them */

/* --- sizes --- */

/* An element is followed by its own size, so that one can walk backwards: seven bits a byte. */
uint32_t listpack_size_bytes(uint32_t size)
{
    return size <= 127 ? 1 : size < 16383 ? 2 : size < 2097151 ? 3 : size < 268435455 ? 4 : 5;
}

/* Without that size. */
static uint32_t integer_bytes(int64_t value)
{
    if (value >= 0 && value <= 127) return 1;
    if (value >= -4096 && value <= 4095) return 2;
    if (value >= INT16_MIN && value <= INT16_MAX) return 3;
    if (value >= -8388608 && value <= 8388607) return 4;
    return value >= INT32_MIN && value <= INT32_MAX ? 5 : 9;
}

uint32_t listpack_integer_size(int64_t value)
{
    uint32_t size = integer_bytes(value);
    return size + listpack_size_bytes(size);
}

uint32_t listpack_word_size(Slice word)
{
    int64_t value;
    if (slice_integer(word, &value)) return listpack_integer_size(value);
    uint32_t size = word.size + (word.size < 64 ? 1 : word.size < 4096 ? 2 : 5);
    return size + listpack_size_bytes(size);
}

/* --- writing --- */

static void put_number(ByteWriter *out, uint64_t bits, int bytes)
{
    for (int i = 0; i < bytes; i++) bytes_put_u8(out, (uint8_t)(bits >> (8 * i)));
}

/* The highest part first; a mark on every byte but that one. */
static void put_size(ByteWriter *out, uint32_t size)
{
    uint32_t bytes = listpack_size_bytes(size);
    for (uint32_t i = bytes; i-- > 0;)
        bytes_put_u8(out, (uint8_t)((size >> (7 * i) & 127) | (i + 1 < bytes ? 128 : 0)));
}

size_t listpack_begin(ByteWriter *out)
{
    size_t start = out->size;
    put_number(out, 0, LISTPACK_FRAME - 1);
    return start;
}

void listpack_add_integer(ByteWriter *out, int64_t value)
{
    uint64_t bits = (uint64_t)value;
    uint32_t size = integer_bytes(value);
    if (size == 1) {
        bytes_put_u8(out, (uint8_t)bits);
    } else if (size == 2) {
        bytes_put_u8(out, (uint8_t)(0xC0 | (bits >> 8 & 31)));
        bytes_put_u8(out, (uint8_t)bits);
    } else {
        bytes_put_u8(out, (uint8_t)(size == 9 ? 0xF4 : 0xF1 + (size - 3)));
        put_number(out, bits, (int)size - 1);
    }
    put_size(out, size);
}

void listpack_add(ByteWriter *out, Slice word)
{
    int64_t value;
    size_t start = out->size;
    if (slice_integer(word, &value)) {
        listpack_add_integer(out, value);
        return;
    }
    if (word.size < 64) {
        bytes_put_u8(out, (uint8_t)(0x80 | word.size));
    } else if (word.size < 4096) {
        bytes_put_u8(out, (uint8_t)(0xE0 | word.size >> 8));
        bytes_put_u8(out, (uint8_t)word.size);
    } else {
        bytes_put_u8(out, 0xF0);
        put_number(out, word.size, 4);
    }
    bytes_put_raw(out, word.chars, word.size);
    put_size(out, (uint32_t)(out->size - start));
}

void listpack_end(ByteWriter *out, size_t start, uint32_t count)
{
    bytes_put_u8(out, END);
    uint32_t size = (uint32_t)(out->size - start);
    uint32_t told = count < COUNT_MAX ? count : COUNT_MAX;
    for (int i = 0; i < 4; i++) out->bytes[start + (size_t)i] = (uint8_t)(size >> (8 * i));
    for (int i = 0; i < 2; i++) out->bytes[start + 4 + (size_t)i] = (uint8_t)(told >> (8 * i));
}
