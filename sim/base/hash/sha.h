/* sha.h -- what SHA-1 and SHA-256 share: blocks, how the last one is filled, and words as text (FIPS 180-4 §5). */
#ifndef BASE_SHA_H
#define BASE_SHA_H

#include "sim/base/slice.h"

#include <stdint.h>

#define SHA_BLOCK_WORDS 16

typedef void ShaAddBlock(uint32_t *state, const uint32_t words[SHA_BLOCK_WORDS]);

/* All bytes, and the end that the standard puts behind them. */
void sha_add(uint32_t *state, Slice bytes, ShaAddBlock *add_block);
/* The first `size` hexadecimal digits of the state, and a zero byte. */
void sha_hex(const uint32_t *state, uint32_t size, char *hex);

#endif
