/* keyslot.c -- from key to slot (protocol.md §1). Redis: keyHashSlot(), crc16(). */
#include "sim/base/keyslot.h"

#include "sim/base/hash/crc_row.h"
#include "sim/base/ids.h"

#include <stddef.h>
#include <string.h>

/* REMAINDERS[k][b] is the remainder of byte b, followed by k + 2 zero bytes, by x^16 + x^12 + x^5 + 1. The unit test
 * compares the sums with those computed bit by bit. */
static const uint16_t REMAINDERS[4][256] = {
    {CRC_ROW(0x1021, 0x2042, 0x4084, 0x8108, 0x1231, 0x2462, 0x48C4, 0x9188)},
    {CRC_ROW(0x3331, 0x6662, 0xCCC4, 0x89A9, 0x0373, 0x06E6, 0x0DCC, 0x1B98)},
    {CRC_ROW(0x3730, 0x6E60, 0xDCC0, 0xA9A1, 0x4363, 0x86C6, 0x1DAD, 0x3B5A)},
    {CRC_ROW(0x76B4, 0xED68, 0xCAF1, 0x85C3, 0x1BA7, 0x374E, 0x6E9C, 0xDD38)},
};

uint16_t keyslot_crc16(const void *bytes, uint32_t size)
{
    const uint8_t *at = bytes;
    uint16_t crc = 0;
    for (; size >= 4; size -= 4, at += 4) {
        crc = REMAINDERS[3][(crc >> 8) ^ at[0]] ^ REMAINDERS[2][(crc & 0xFF) ^ at[1]] ^
              REMAINDERS[1][at[2]] ^ REMAINDERS[0][at[3]];
    }
    for (; size > 0; size--, at++) crc = (uint16_t)((crc << 8) ^ REMAINDERS[0][(crc >> 8) ^ *at]);
    return crc;
}

KeyPart keyslot_part(const char *key, uint32_t size)
{
    KeyPart whole = {0, size};
    if (size == 0) return whole;
    const char *open = memchr(key, '{', size);
    if (!open) return whole;
    uint32_t start = (uint32_t)(open - key) + 1;
    if (start == size) return whole;
    const char *close = memchr(key + start, '}', size - start);
    if (!close || close == key + start) return whole;
    return (KeyPart){start, (uint32_t)(close - key) - start};
}

uint16_t keyslot_of(const char *key, uint32_t size)
{
    KeyPart part = keyslot_part(key, size);
    return keyslot_crc16(size ? key + part.start : key, part.size) & (SLOT_COUNT - 1);
}

int32_t keyslot_of_pattern(const char *pattern, uint32_t size)
{
    KeyPart part = keyslot_part(pattern, size);
    for (uint32_t i = 0; i < part.start + part.size; i++) {
        if (pattern[i] != '\0' && strchr("*?[\\", pattern[i])) return -1;
    }
    return keyslot_of(pattern, size);
}

/* Texts are tried by length, then in the order of their characters. Three characters reach every slot. */
SlotTag keyslot_tag(uint16_t slot)
{
    static const char digits[] = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    const uint32_t base = sizeof(digits) - 1;
    SlotTag tag = {{0}};
    for (uint32_t size = 1, count = base; size < sizeof(tag.chars); size++, count *= base) {
        for (uint32_t number = 0; number < count; number++) {
            for (uint32_t i = size, rest = number; i-- > 0; rest /= base)
                tag.chars[i] = digits[rest % base];
            if (keyslot_crc16(tag.chars, size) % SLOT_COUNT == slot) return tag;
        }
    }
    return tag;
}
