/* sha1.c -- SHA-1 over bytes in memory, block by block (FIPS 180-4 §6.1). */
#include "sim/base/hash/sha1.h"

#include "sim/base/hash/sha.h"

#include <string.h>

#define ROUNDS 80

static uint32_t rotate(uint32_t word, unsigned by)
{
    return (word << by) | (word >> (32 - by));
}

/* The function and constant of each group of twenty rounds. */
static uint32_t mix(unsigned round, uint32_t b, uint32_t c, uint32_t d)
{
    if (round < 20) return ((b & c) | (~b & d)) + 0x5A827999u;
    if (round < 40) return (b ^ c ^ d) + 0x6ED9EBA1u;
    if (round < 60) return ((b & c) | (b & d) | (c & d)) + 0x8F1BBCDCu;
    return (b ^ c ^ d) + 0xCA62C1D6u;
}

static void add_block(uint32_t *state, const uint32_t block[SHA_BLOCK_WORDS])
{
    uint32_t words[ROUNDS];
    memcpy(words, block, SHA_BLOCK_WORDS * sizeof(words[0]));
    for (unsigned i = 16; i < ROUNDS; i++) {
        words[i] = rotate(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1);
    }
    uint32_t a = state[0], b = state[1], c = state[2], d = state[3], e = state[4];
    for (unsigned i = 0; i < ROUNDS; i++) {
        uint32_t next = rotate(a, 5) + mix(i, b, c, d) + e + words[i];
        e = d;
        d = c;
        c = rotate(b, 30);
        b = a;
        a = next;
    }
    state[0] += a;
    state[1] += b;
    state[2] += c;
    state[3] += d;
    state[4] += e;
}

static void hash(Slice bytes, uint32_t state[5])
{
    static const uint32_t start[5] = {0x67452301u, 0xEFCDAB89u, 0x98BADCFEu, 0x10325476u,
                                      0xC3D2E1F0u};
    memcpy(state, start, sizeof(start));
    sha_add(state, bytes, add_block);
}

void sha1(Slice bytes, uint8_t digest[SHA1_SIZE])
{
    uint32_t state[5];
    hash(bytes, state);
    for (unsigned i = 0; i < SHA1_SIZE; i++)
        digest[i] = (uint8_t)(state[i / 4] >> (24 - 8 * (i % 4)));
}

void sha1_hex(Slice bytes, char hex[SHA1_HEX_SIZE + 1])
{
    uint32_t state[5];
    hash(bytes, state);
    sha_hex(state, SHA1_HEX_SIZE, hex);
}
