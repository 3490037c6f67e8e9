/* listpack.h -- small values as redis-server 7.0 keeps them: their elements one behind the other, in one block
 * (listpack.c).
 *
 *     size_t start = listpack_begin(out);
 *     listpack_add(out, word); ...
 *     listpack_end(out, start, count);
 */
#ifndef STORE_LISTPACK_H
#define STORE_LISTPACK_H

#include "sim/base/bytes.h"
#include "sim/base/slice.h"

#define LISTPACK_FRAME 7 /* bytes of its head and end */

size_t listpack_begin(ByteWriter *out);
void listpack_add(ByteWriter *out, Slice word); /* a number is kept as one */
void listpack_add_integer(ByteWriter *out, int64_t value);
void listpack_end(ByteWriter *out, size_t start, uint32_t count);

/* Bytes that an element takes. */
uint32_t listpack_word_size(Slice word);
uint32_t listpack_integer_size(int64_t value);
/* The size of an element follows it: in so many bytes. */
uint32_t listpack_size_bytes(uint32_t size);

#endif
