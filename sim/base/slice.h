/* slice.h -- A Slice is a pointer and a length that refer to bytes owned elsewhere. It replaces C strings for keys,
 * values and arguments, which may contain any bytes. */
#ifndef BASE_SLICE_H
#define BASE_SLICE_H

#include <stdint.h>
#include <string.h>

typedef struct Slice {
    const char *chars; /* not NUL-terminated; NULL only with size 0 */
    uint32_t size;
} Slice;

/* Returns the slice of a NUL-terminated string. It is inline so that the size of a literal is a constant. */
static inline Slice slice_of(const char *chars)
{
    return (Slice){chars, (uint32_t)strlen(chars)};
}

bool slice_equal(Slice a, Slice b);
int slice_compare(Slice a, Slice b); /* like memcmp; a prefix sorts first */
/* Compares the slice with a lower-case word, ignoring the case of the slice. */
bool slice_is(Slice slice, const char *lower_word);
/* Parses an integer as redis-server does (string2ll): no sign but '-', no leading zeros, no blanks, no overflow. */
bool slice_integer(Slice slice, int64_t *value);
/* Parses an IPv4 address as inet_pton does: "a.b.c.d" in decimal, without leading zeros. */
bool slice_ip(Slice slice, uint32_t *ip);

#endif
