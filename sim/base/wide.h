/* wide.h -- A Wide represents a number as the sum of two doubles (double-double arithmetic), which gives about 100 bits
 * of precision.
 *
 * For elementary.c. Magnitudes must stay between 2^-900 and 2^900, or be 0. The compiler must not fuse
 * multiplications and additions (-ffp-contract=off). */
#ifndef BASE_WIDE_H
#define BASE_WIDE_H

#include <math.h>

typedef struct Wide {
    double high; /* the number, rounded */
    double low;  /* the rounding error */
} Wide;

static inline Wide wide_of(double a)
{
    return (Wide){a, 0};
}

static inline Wide wide_negated(Wide a)
{
    return (Wide){-a.high, -a.low};
}

/* Returns the exact sum (Knuth, The Art of Computer Programming, 4.2.2). */
static inline Wide wide_sum(double a, double b)
{
    double sum = a + b, part = sum - a;
    return (Wide){sum, (a - (sum - part)) + (b - part)};
}

/* Returns the exact sum of two doubles with |a| >= |b|, in fewer operations than wide_sum. */
static inline Wide wide_ordered_sum(double a, double b)
{
    double sum = a + b;
    return (Wide){sum, b - (sum - a)};
}

static inline double wide_upper_half(double a)
{
    double scaled = a * 134217729; /* 2^27 + 1, which splits the mantissa into two halves */
    return scaled - (scaled - a);
}

/* Returns the exact product (Dekker, 1971). */
static inline Wide wide_product(double a, double b)
{
    double a1 = wide_upper_half(a), a2 = a - a1, b1 = wide_upper_half(b), b2 = b - b1;
    double product = a * b;
    return (Wide){product, ((a1 * b1 - product) + a1 * b2 + a2 * b1) + a2 * b2};
}

static inline Wide wide_add(Wide a, Wide b)
{
    Wide sum = wide_sum(a.high, b.high);
    return wide_sum(sum.high, sum.low + (a.low + b.low));
}

static inline Wide wide_multiply(Wide a, Wide b)
{
    Wide product = wide_product(a.high, b.high);
    return wide_ordered_sum(product.high, product.low + (a.high * b.low + a.low * b.high));
}

static inline Wide wide_divide(Wide a, Wide b)
{
    double quotient = a.high / b.high;
    Wide back = wide_product(quotient, b.high);
    double rest = ((a.high - back.high) - back.low + a.low) - quotient * b.low;
    return wide_ordered_sum(quotient, rest / b.high);
}

static inline Wide wide_sqrt(Wide a)
{
    double root = sqrt(a.high);
    if (root == 0) return a;
    Wide square = wide_product(root, root);
    return wide_ordered_sum(root, ((a.high - square.high) - square.low + a.low) / (2 * root));
}

#endif
