/* grisu.h -- This module converts a double to decimal digits that read back as the same double, with the algorithm
 * Grisu2 (Loitsch, "Printing Floating-Point Numbers Quickly and Accurately with Integers", 2010).
 *
 * Redis 7.2 and Valkey print scores this way. The digits are nearly always the shortest ones, but not always: 1e23 gets
 * sixteen nines. So the C library cannot replace the algorithm. */
#ifndef STORE_GRISU_H
#define STORE_GRISU_H

#include <stdint.h>

/* The decimal number digits * 10^exponent. */
typedef struct Decimal {
    char digits[24]; /* terminated by NUL */
    int count, exponent;
} Decimal;

/* The value must be finite and not zero. Its sign is ignored. */
Decimal grisu_digits(double value);

#endif
