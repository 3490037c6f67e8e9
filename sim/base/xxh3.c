/* xxh3.c -- see xxh3.h. The algorithm has a separate formula for each range of input sizes. */
#include "sim/base/xxh3.h"

#include <stddef.h>

#define PRIME32_1 UINT64_C(0x9E3779B1)
#define PRIME32_2 UINT64_C(0x85EBCA77)
#define PRIME32_3 UINT64_C(0xC2B2AE3D)
#define PRIME64_1 UINT64_C(0x9E3779B185EBCA87)
#define PRIME64_2 UINT64_C(0xC2B2AE3D27D4EB4F)
#define PRIME64_3 UINT64_C(0x165667B19E3779F9)
#define PRIME64_4 UINT64_C(0x85EBCA77C2B2AE63)
#define PRIME64_5 UINT64_C(0x27D4EB2F165667C5)
#define PRIME_MX1 UINT64_C(0x165667919E3779F9)
#define PRIME_MX2 UINT64_C(0x9FB21C651E98DF25)

#define SECRET_SIZE   192
#define STRIPE_SIZE   64
#define BLOCK_STRIPES 16
#define LANES         8

static const uint8_t secret[SECRET_SIZE] = {
    0xb8, 0xfe, 0x6c, 0x39, 0x23, 0xa4, 0x4b, 0xbe, 0x7c, 0x01, 0x81, 0x2c, 0xf7, 0x21, 0xad, 0x1c,
    0xde, 0xd4, 0x6d, 0xe9, 0x83, 0x90, 0x97, 0xdb, 0x72, 0x40, 0xa4, 0xa4, 0xb7, 0xb3, 0x67, 0x1f,
    0xcb, 0x79, 0xe6, 0x4e, 0xcc, 0xc0, 0xe5, 0x78, 0x82, 0x5a, 0xd0, 0x7d, 0xcc, 0xff, 0x72, 0x21,
    0xb8, 0x08, 0x46, 0x74, 0xf7, 0x43, 0x24, 0x8e, 0xe0, 0x35, 0x90, 0xe6, 0x81, 0x3a, 0x26, 0x4c,
    0x3c, 0x28, 0x52, 0xbb, 0x91, 0xc3, 0x00, 0xcb, 0x88, 0xd0, 0x65, 0x8b, 0x1b, 0x53, 0x2e, 0xa3,
    0x71, 0x64, 0x48, 0x97, 0xa2, 0x0d, 0xf9, 0x4e, 0x38, 0x19, 0xef, 0x46, 0xa9, 0xde, 0xac, 0xd8,
    0xa8, 0xfa, 0x76, 0x3f, 0xe3, 0x9c, 0x34, 0x3f, 0xf9, 0xdc, 0xbb, 0xc7, 0xc7, 0x0b, 0x4f, 0x1d,
    0x8a, 0x51, 0xe0, 0x4b, 0xcd, 0xb4, 0x59, 0x31, 0xc8, 0x9f, 0x7e, 0xc9, 0xd9, 0x78, 0x73, 0x64,
    0xea, 0xc5, 0xac, 0x83, 0x34, 0xd3, 0xeb, 0xc3, 0xc5, 0x81, 0xa0, 0xff, 0xfa, 0x13, 0x63, 0xeb,
    0x17, 0x0d, 0xdd, 0x51, 0xb7, 0xf0, 0xda, 0x49, 0xd3, 0x16, 0x55, 0x26, 0x29, 0xd4, 0x68, 0x9e,
    0x2b, 0x16, 0xbe, 0x58, 0x7d, 0x47, 0xa1, 0xfc, 0x8f, 0xf8, 0xb8, 0xd1, 0x7a, 0xd0, 0x31, 0xce,
    0x45, 0xcb, 0x3a, 0x8f, 0x95, 0x16, 0x04, 0x28, 0xaf, 0xd7, 0xfb, 0xca, 0xbb, 0x4b, 0x40, 0x7e};

/* Reads a little-endian number. */
static uint64_t load(const uint8_t *bytes, int size)
{
    uint64_t value = 0;
    for (int i = 0; i < size; i++) value |= (uint64_t)bytes[i] << (8 * i);
    return value;
}

static uint64_t swap_bytes(uint64_t value)
{
    uint64_t swapped = 0;
    for (int i = 0; i < 8; i++) swapped = swapped << 8 | (value >> (8 * i) & 0xFF);
    return swapped;
}

static uint64_t rotate(uint64_t value, int bits)
{
    return value << bits | value >> (64 - bits);
}

/* The two halves of the 128-bit product, combined by XOR. */
static uint64_t fold(uint64_t a, uint64_t b)
{
    uint64_t a_low = a & UINT32_MAX, a_high = a >> 32, b_low = b & UINT32_MAX, b_high = b >> 32;
    uint64_t middle = (a_low * b_low >> 32) + (a_high * b_low & UINT32_MAX) + a_low * b_high;
    return (a * b) ^ (a_high * b_high + (a_high * b_low >> 32) + (middle >> 32));
}

static uint64_t avalanche(uint64_t hash)
{
    hash = (hash ^ hash >> 37) * PRIME_MX1;
    return hash ^ hash >> 32;
}

static uint64_t avalanche_xxh64(uint64_t hash)
{
    hash = (hash ^ hash >> 33) * PRIME64_2;
    hash = (hash ^ hash >> 29) * PRIME64_3;
    return hash ^ hash >> 32;
}

static uint64_t hash_up_to_3(const uint8_t *in, size_t size)
{
    if (size == 0) return avalanche_xxh64(load(secret + 56, 8) ^ load(secret + 64, 8));
    uint64_t combined =
        in[size - 1] | size << 8 | (uint64_t)in[0] << 16 | (uint64_t)in[size / 2] << 24;
    return avalanche_xxh64(combined ^ load(secret, 4) ^ load(secret + 4, 4));
}

static uint64_t hash_up_to_8(const uint8_t *in, size_t size)
{
    uint64_t combined = load(in + size - 4, 4) | load(in, 4) << 32;
    uint64_t hash = combined ^ load(secret + 8, 8) ^ load(secret + 16, 8);
    hash = (hash ^ rotate(hash, 49) ^ rotate(hash, 24)) * PRIME_MX2;
    hash = (hash ^ ((hash >> 35) + size)) * PRIME_MX2;
    return hash ^ hash >> 28;
}

static uint64_t hash_up_to_16(const uint8_t *in, size_t size)
{
    uint64_t low = load(in, 8) ^ load(secret + 24, 8) ^ load(secret + 32, 8);
    uint64_t high = load(in + size - 8, 8) ^ load(secret + 40, 8) ^ load(secret + 48, 8);
    return avalanche(size + swap_bytes(low) + high + fold(low, high));
}

/* Mixes 16 bytes of input with 16 bytes of the secret. */
static uint64_t mix(const uint8_t *in, size_t offset)
{
    return fold(load(in, 8) ^ load(secret + offset, 8),
                load(in + 8, 8) ^ load(secret + offset + 8, 8));
}

static uint64_t hash_up_to_128(const uint8_t *in, size_t size)
{
    uint64_t sum = size * PRIME64_1;
    for (size_t i = 0; i <= (size - 1) / 32; i++)
        sum += mix(in + 16 * i, 32 * i) + mix(in + size - 16 * (i + 1), 32 * i + 16);
    return avalanche(sum);
}

static uint64_t hash_up_to_240(const uint8_t *in, size_t size)
{
    uint64_t sum = size * PRIME64_1;
    for (size_t i = 0; i < 8; i++) sum += mix(in + 16 * i, 16 * i);
    sum = avalanche(sum);
    for (size_t i = 8; i < size / 16; i++) sum += mix(in + 16 * i, 16 * (i - 8) + 3);
    return avalanche(sum + mix(in + size - 16, 119));
}

static void accumulate(uint64_t lanes[LANES], const uint8_t *stripe, size_t offset)
{
    for (size_t i = 0; i < LANES; i++) {
        uint64_t word = load(stripe + 8 * i, 8), keyed = word ^ load(secret + offset + 8 * i, 8);
        lanes[i ^ 1] += word;
        lanes[i] += (keyed & UINT32_MAX) * (keyed >> 32);
    }
}

static void scramble(uint64_t lanes[LANES])
{
    for (size_t i = 0; i < LANES; i++) {
        uint64_t key = load(secret + SECRET_SIZE - STRIPE_SIZE + 8 * i, 8);
        lanes[i] = (lanes[i] ^ lanes[i] >> 47 ^ key) * PRIME32_1;
    }
}

static uint64_t hash_long(const uint8_t *in, size_t size)
{
    uint64_t lanes[LANES] = {PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3,
                             PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1};
    for (size_t stripe = 0; stripe < (size - 1) / STRIPE_SIZE; stripe++) {
        accumulate(lanes, in + stripe * STRIPE_SIZE, 8 * (stripe % BLOCK_STRIPES));
        if (stripe % BLOCK_STRIPES == BLOCK_STRIPES - 1) scramble(lanes);
    }
    accumulate(lanes, in + size - STRIPE_SIZE, SECRET_SIZE - STRIPE_SIZE - 7);
    uint64_t sum = size * PRIME64_1;
    for (size_t i = 0; i < LANES; i += 2)
        sum += fold(lanes[i] ^ load(secret + 11 + 8 * i, 8),
                    lanes[i + 1] ^ load(secret + 19 + 8 * i, 8));
    return avalanche(sum);
}

uint64_t xxh3_of(Slice bytes)
{
    const uint8_t *in = (const uint8_t *)bytes.chars;
    if (bytes.size <= 3) return hash_up_to_3(in, bytes.size);
    if (bytes.size <= 8) return hash_up_to_8(in, bytes.size);
    if (bytes.size <= 16) return hash_up_to_16(in, bytes.size);
    if (bytes.size <= 128) return hash_up_to_128(in, bytes.size);
    return bytes.size <= 240 ? hash_up_to_240(in, bytes.size) : hash_long(in, bytes.size);
}
