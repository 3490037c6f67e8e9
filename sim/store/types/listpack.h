/* listpack.h -- These functions write and measure listpacks, the blocks in which redis-server 7.0 stores the elements
 * of a small value one after another (listpack.c). RDB encoding and the memory estimates need them.
 *
 *   size_t start = listpack_begin(out);
 *   listpack_add(out, word); ...
 *   listpack_end(out, start, count); */
#ifndef STORE_LISTPACK_H
#define STORE_LISTPACK_H

#include "sim/base/bytes.h"
#include "sim/base/slice.h"

#define LISTPACK_FRAME 7 /* the bytes of a listpack's header and terminator */

size_t listpack_begin(ByteWriter *out);
void listpack_add(ByteWriter *out, Slice word); /* stores a numeric word as an integer */
void listpack_add_integer(ByteWriter *out, int64_t value);
void listpack_end(ByteWriter *out, size_t start, uint32_t count);

/* These return the bytes that an element takes in a listpack. */
uint32_t listpack_word_size(Slice word);
uint32_t listpack_integer_size(int64_t value);
/* Returns the size of the back-length field that follows an element of `size` bytes. */
uint32_t listpack_size_bytes(uint32_t size);

#endif
