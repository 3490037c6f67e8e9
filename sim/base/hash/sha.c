/* sha.c -- see sha.h. */
#include "sim/base/hash/sha.h"

#include <string.h>

#define BLOCK_BYTES (4 * SHA_BLOCK_WORDS)

static void add_bytes(uint32_t *state, const uint8_t *block, ShaAddBlock *add_block)
{
    uint32_t words[SHA_BLOCK_WORDS];
    for (unsigned i = 0; i < SHA_BLOCK_WORDS; i++) {
        words[i] = (uint32_t)block[4 * i] << 24 | (uint32_t)block[4 * i + 1] << 16 |
                   (uint32_t)block[4 * i + 2] << 8 | block[4 * i + 3];
    }
    add_block(state, words);
}

void sha_add(uint32_t *state, Slice bytes, ShaAddBlock *add_block)
{
    const uint8_t *at = (const uint8_t *)bytes.chars;
    uint32_t left = bytes.size;
    for (; left >= BLOCK_BYTES; at += BLOCK_BYTES, left -= BLOCK_BYTES)
        add_bytes(state, at, add_block);
    /* the rest of the bytes, a bit 1, zeros, and the number of bits */
    uint8_t end[2 * BLOCK_BYTES] = {0};
    uint32_t size = left < BLOCK_BYTES - 8 ? BLOCK_BYTES : 2 * BLOCK_BYTES;
    uint64_t bits = (uint64_t)bytes.size * 8;
    if (left) memcpy(end, at, left);
    end[left] = 0x80;
    for (unsigned i = 0; i < 8; i++) end[size - 1 - i] = (uint8_t)(bits >> (8 * i));
    for (uint32_t i = 0; i < size; i += BLOCK_BYTES) add_bytes(state, end + i, add_block);
}

void sha_hex(const uint32_t *state, uint32_t size, char *hex)
{
    static const char digits[] = "0123456789abcdef";
    for (uint32_t i = 0; i < size; i++) hex[i] = digits[state[i / 8] >> (28 - 4 * (i % 8)) & 15];
    hex[size] = '\0';
}
