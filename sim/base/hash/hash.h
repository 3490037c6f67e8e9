/* hash.h -- These functions compute a 64-bit hash that is the same on every machine. It is used for interning, for
 * checksums, and for comparing runs. */
#ifndef BASE_HASH_H
#define BASE_HASH_H

#include <stddef.h>
#include <stdint.h>

#define HASH_START UINT64_C(0x9E3779B97F4A7C15)

/* Continues `hash` with `size` bytes; begin with HASH_START. */
uint64_t hash_bytes(uint64_t hash, const void *bytes, size_t size);
uint64_t hash_u64(uint64_t hash, uint64_t value);

#endif
