/* extended.h -- An Extended is a floating-point number with a 64-bit mantissa, like the x86 `long double` with which
 * redis-server computes INCRBYFLOAT and HINCRBYFLOAT. It is implemented with integers, so that every machine gives the
 * same digits. Parsing and addition round to nearest, with ties to even; printing is exact. */
#ifndef STORE_EXTENDED_H
#define STORE_EXTENDED_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* The number mantissa * 2^exponent. The highest bit of the mantissa is set, unless the number is 0. */
typedef struct Extended {
    bool negative;
    uint64_t mantissa;
    int32_t exponent;
} Extended;

#define EXTENDED_DIGITS 320 /* the most digits that extended_read accepts */
#define EXTENDED_POWERS 320 /* the largest power of ten in an exponent or a result */

/* Parses a number such as "-12.5e3", like strtold but without hexadecimal, infinities and NaN. Returns false if the
 * text is invalid, or has more than EXTENDED_DIGITS digits or a power of ten beyond EXTENDED_POWERS. */
bool extended_read(Slice text, Extended *value);
Extended extended_add(Extended a, Extended b);
/* Appends the value with 17 decimal places, without trailing zeros (Redis: ld2string with LD_STR_HUMAN). */
void extended_append(Extended value, Text *out);

#endif
