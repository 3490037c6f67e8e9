/* sha.h -- This module has the code that SHA-1 and SHA-256 share: the division into blocks, the padding of the last
 * block, and hexadecimal output (FIPS 180-4 §5). */
#ifndef BASE_SHA_H
#define BASE_SHA_H

#include "sim/base/slice.h"

#include <stdint.h>

#define SHA_BLOCK_WORDS 16

typedef void ShaAddBlock(uint32_t *state, const uint32_t words[SHA_BLOCK_WORDS]);

/* Passes all bytes, followed by the standard's padding, to add_block, one block at a time. */
void sha_add(uint32_t *state, Slice bytes, ShaAddBlock *add_block);
/* Writes the first `size` hexadecimal digits of the hash value in `state`, and a NUL. */
void sha_hex(const uint32_t *state, uint32_t size, char *hex);

#endif
