/* xxh3.c -- xxHash is compiled in from its header, so that the browser build has it too. */
#include "sim/base/hash/xxh3.h"

#define XXH_INLINE_ALL
#define XXH_VECTOR 0 /* selects xxHash's scalar code, which compiles on every target */
#include <xxhash.h>

uint64_t xxh3_of(Slice bytes)
{
    return XXH3_64bits(bytes.chars, bytes.size);
}
