/* elementary.c -- see elementary.h. Both Lua interpreters use it (lua/host/arithmetic.c, lua/eval/eval.mk).
 *
 * Each function reduces its argument to a small range and sums a Taylor series there. Of the C library
 * it uses only exact functions: sqrt, floor, fmod, frexp and ldexp. */
#include "sim/base/elementary.h"

#include "sim/base/wide.h"
#include "sim/base/array.h"

#include <stdint.h>

#define ONE          ((Wide){1, 0})
#define LN_2         ((Wide){0x1.62e42fefa39efp-1, 0x1.abc9e3b39803fp-56})
#define LN_10        ((Wide){0x1.26bb1bbb55516p+1, -0x1.f48ad494ea3e9p-53})
#define HALF_PI      ((Wide){0x1.921fb54442d18p+0, 0x1.1a62633145c07p-54})
#define PI           ((Wide){0x1.921fb54442d18p+1, 0x1.1a62633145c07p-53})
#define NOT_A_NUMBER copysign((double)NAN, -1.0)
#define INFINITE     ((double)INFINITY)
#define TINY         0x1p-30 /* below this value, sin x and similar functions round to x */
#define SERIES_MAX   0.78    /* just below PI / 4, up to which the series of sin and cos are used */
#define EXP_MAX      760.0   /* beyond this magnitude, exp is infinite or 0 */

/* --- series --- */

/* How many leading terms of a Taylor series are summed in double-double precision; their coefficients are scaled to be
 * exact. The later terms are so small that doubles are enough for them. */
#define WIDE_TERMS 4u

static Wide sum_series(Wide x, const double *coefficients, size_t count)
{
    double tail = 0;
    while (count > WIDE_TERMS) tail = tail * x.high + coefficients[--count];
    Wide sum = wide_of(tail);
    while (count > 0) sum = wide_add(wide_multiply(sum, x), wide_of(coefficients[--count]));
    return wide_divide(sum, wide_of(coefficients[0]));
}

/* Returns sin(x) / x for z = -x^2, or sinh(x) / x for z = x^2. The coefficients are 7! / (2n + 1)!. */
static Wide odd_factorial_series(Wide z)
{
    /* clang-format off */
    static const double terms[] = {
        5040, 840, 42, 1, 1 / 72., 1 / 7920., 1 / 1235520., 1 / 259459200., 1 / 70572902400.,
        1 / 24135932620800., 1 / 10137091700736000.};
    /* clang-format on */
    return sum_series(z, terms, ARRAY_LENGTH(terms));
}

/* Returns cos(x) for z = -x^2, or cosh(x) for z = x^2. The coefficients are 6! / (2n)!. */
static Wide even_factorial_series(Wide z)
{
    /* clang-format off */
    static const double terms[] = {
        720, 360, 30, 1, 1 / 56., 1 / 5040., 1 / 665280., 1 / 121080960., 1 / 29059430400.,
        1 / 8892185702400., 1 / 3379030566912000.};
    /* clang-format on */
    return sum_series(z, terms, ARRAY_LENGTH(terms));
}

/* Returns atan(x) / x for z = -x^2, or atanh(x) / x for z = x^2, if |x| < 0.2. The coefficients are 105 / (2n + 1). */
static Wide odd_reciprocal_series(Wide z)
{
    static const double terms[] = {105,       35,        21,        15,        105 / 9.,
                                   105 / 11., 105 / 13., 105 / 15., 105 / 17., 105 / 19.,
                                   105 / 21., 105 / 23., 105 / 25., 105 / 27., 105 / 29.};
    return sum_series(z, terms, ARRAY_LENGTH(terms));
}

/* --- exponentials and logarithms --- */

/* Computes e^x as (result * 2^*exponent). Requires |x| <= EXP_MAX. */
static Wide scaled_exp(Wide x, int *exponent)
{
    double k = floor(x.high / LN_2.high + 0.5);
    Wide rest = wide_add(x, wide_multiply(wide_of(-k), LN_2));
    Wide z = wide_multiply(rest, rest);
    *exponent = (int)k;
    return wide_add(even_factorial_series(z), wide_multiply(rest, odd_factorial_series(z)));
}

static double rounded_exp(Wide x)
{
    int exponent;
    if (fabs(x.high) > EXP_MAX) return x.high > 0 ? INFINITE : 0;
    double scaled = scaled_exp(x, &exponent).high;
    return ldexp(scaled, exponent);
}

double elementary_exp(double x)
{
    return isnan(x) ? NOT_A_NUMBER : rounded_exp(wide_of(x));
}

/* Computes ln x for a positive, finite x, using ln m = 2 atanh((m - 1) / (m + 1)) for its mantissa m. */
static Wide wide_log(double x)
{
    int exponent;
    double m = frexp(x, &exponent);
    if (m < 0.7071) m *= 2, exponent--;
    Wide s = wide_divide(wide_of(m - 1), wide_sum(m, 1));
    Wide half = wide_multiply(s, odd_reciprocal_series(wide_multiply(s, s)));
    return wide_add(wide_multiply(wide_of(exponent), LN_2), (Wide){2 * half.high, 2 * half.low});
}

static double logarithm(double x, Wide ln_base)
{
    if (isnan(x) || x < 0) return NOT_A_NUMBER;
    if (x == 0) return -INFINITE;
    return isinf(x) ? x : wide_divide(wide_log(x), ln_base).high;
}

double elementary_log(double x)
{
    return logarithm(x, ONE);
}

double elementary_log2(double x)
{
    return logarithm(x, LN_2);
}

double elementary_log10(double x)
{
    return logarithm(x, LN_10);
}

/* Computes x^n by multiplication, so that a power such as 10^23, halfway between two doubles, rounds to even. */
static double whole_power(double x, int n)
{
    int exponent;
    Wide factor = wide_of(frexp(x, &exponent)), power = ONE;
    for (int bits = n < 0 ? -n : n; bits > 0; bits /= 2) {
        if (bits % 2) power = wide_multiply(power, factor);
        factor = wide_multiply(factor, factor);
    }
    return ldexp(n < 0 ? wide_divide(ONE, power).high : power.high, exponent * n);
}

/* Computes x^y for x >= 0 and y != 0. */
static double positive_power(double x, double y)
{
    if (x == 1) return 1;
    if (x == 0 || isinf(x) || fabs(y) > 0x1p70) return (x > 1) == (y > 0) ? INFINITE : 0;
    if (y == 0.5) return sqrt(x);
    if (fabs(y) <= 64 && y == floor(y)) return whole_power(x, (int)y);
    return rounded_exp(wide_multiply(wide_log(x), wide_of(y)));
}

double elementary_pow(double x, double y)
{
    if (y == 0 || x == 1) return 1;
    if (isnan(x) || isnan(y)) return NOT_A_NUMBER;
    if (x < 0 && !isinf(x) && y != floor(y)) return NOT_A_NUMBER;
    bool is_negative = signbit(x) && fabs(y) < 0x1p53 && fabs(fmod(y, 2)) == 1;
    double power = positive_power(fabs(x), y);
    return is_negative ? -power : power;
}

/* Computes (e^x + sign * e^-x) / 2 as (result * 2^*exponent). Requires SERIES_MAX < x <= EXP_MAX. */
static Wide scaled_hyperbolic(double x, double sign, int *exponent)
{
    Wide power = scaled_exp(wide_of(x), exponent);
    double scale = *exponent < 64 ? ldexp(sign, -2 * *exponent) : 0;
    --*exponent;
    return wide_add(power, wide_divide(wide_of(scale), power));
}

static double hyperbolic(double x, double sign)
{
    int exponent;
    if (x > EXP_MAX) return INFINITE;
    double scaled = scaled_hyperbolic(x, sign, &exponent).high;
    return ldexp(scaled, exponent);
}

static Wide small_sinh(double x)
{
    return wide_multiply(wide_of(x), odd_factorial_series(wide_product(x, x)));
}

double elementary_sinh(double x)
{
    if (isnan(x)) return NOT_A_NUMBER;
    if (fabs(x) < TINY) return x;
    return fabs(x) <= SERIES_MAX ? small_sinh(x).high : copysign(hyperbolic(fabs(x), -1), x);
}

double elementary_cosh(double x)
{
    return isnan(x) ? NOT_A_NUMBER : hyperbolic(fabs(x), 1);
}

double elementary_tanh(double x)
{
    int exponent;
    if (isnan(x)) return NOT_A_NUMBER;
    if (fabs(x) < TINY) return x;
    if (fabs(x) > 22) return copysign(1, x);
    if (fabs(x) <= SERIES_MAX)
        return wide_divide(small_sinh(x), even_factorial_series(wide_product(x, x))).high;
    Wide above = scaled_hyperbolic(fabs(x), -1, &exponent);
    return copysign(wide_divide(above, scaled_hyperbolic(fabs(x), 1, &exponent)).high, x);
}

/* --- sine, cosine and tangent --- */

/* Returns 32 consecutive bits of the binary expansion of 2 / PI, ending with the bit of weight 2^-last. */
static uint32_t two_over_pi_bits(int last)
{
    static const uint32_t words[] = {
        0xA2F9836E, 0x4E441529, 0xFC2757D1, 0xF534DDC0, 0xDB629599, 0x3C439041, 0xFE5163AB,
        0xDEBBC561, 0xB7246E3A, 0x424DD2E0, 0x06492EEA, 0x09D1921C, 0xFE1DEB1C, 0xB129A73E,
        0xE88235F5, 0x2EBB4484, 0xE99C7026, 0xB45F7E41, 0x3991D639, 0x835339F4, 0x9C845F8B,
        0xBDF9283B, 0x1FF897FF, 0xDE05980F, 0xEF2F118B, 0x5A0A6D1F, 0x6D367ECF, 0x27CB09B7,
        0x4F463F66, 0x9E5FEA2D, 0x7527BAC7, 0xEBE5F17B, 0x3D0739F7, 0x8A5292EA, 0x6BFB5FB1,
        0x1F8D5D08, 0x56033046};
    if (last <= 0) return 0;
    int index = (last - 1) / 32;
    uint64_t pair = (index > 0 ? (uint64_t)words[index - 1] << 32 : 0) | words[index];
    return (uint32_t)(pair >> (32 * (index + 1) - last));
}

/* x = *quadrant * PI / 2 + the result, modulo 2 PI; x is finite and not negative. The product of x and
 * 2 / PI is computed modulo 4, in integers, with 190 bits after the point (Payne and Hanek, 1983). */
static Wide reduce_angle(double x, uint32_t *quadrant)
{
    enum { WORDS = 6 };
    int exponent;
    uint32_t product[WORDS] = {0};
    *quadrant = 0;
    if (x <= SERIES_MAX) return wide_of(x);
    uint64_t mantissa = (uint64_t)ldexp(frexp(x, &exponent), 53);
    for (int half = 0; half < 2; half++) {
        uint64_t factor = (uint32_t)(mantissa >> (32 * half)), carry = 0;
        for (int i = 0; i + half < WORDS; i++) {
            carry += factor * two_over_pi_bits(exponent - 53 + 190 - 32 * i) + product[i + half];
            product[i + half] = (uint32_t)carry;
            carry >>= 32;
        }
    }
    uint64_t top = product[WORDS - 1], nearest = (top + (1u << 29)) >> 30;
    Wide turns = wide_of(ldexp((double)top, -30) - (double)nearest);
    for (int i = WORDS - 2; i >= 0; i--)
        turns = wide_add(turns, wide_of(ldexp(product[i], 32 * i - 190)));
    *quadrant = (uint32_t)nearest;
    return wide_multiply(turns, HALF_PI);
}

/* Returns sin(quadrant * PI / 2 + rest). */
static Wide wide_sin(uint32_t quadrant, Wide rest)
{
    Wide z = wide_negated(wide_multiply(rest, rest));
    Wide value =
        quadrant & 1 ? even_factorial_series(z) : wide_multiply(rest, odd_factorial_series(z));
    return quadrant & 2 ? wide_negated(value) : value;
}

double elementary_sin(double x)
{
    uint32_t quadrant;
    if (!isfinite(x)) return NOT_A_NUMBER;
    if (fabs(x) < TINY) return x;
    Wide rest = reduce_angle(fabs(x), &quadrant);
    return wide_sin(quadrant + (x < 0 ? 2 : 0), rest).high;
}

double elementary_cos(double x)
{
    uint32_t quadrant;
    if (!isfinite(x)) return NOT_A_NUMBER;
    Wide rest = reduce_angle(fabs(x), &quadrant);
    return wide_sin(quadrant + 1, rest).high;
}

double elementary_tan(double x)
{
    uint32_t quadrant;
    if (!isfinite(x)) return NOT_A_NUMBER;
    if (fabs(x) < TINY) return x;
    Wide rest = reduce_angle(fabs(x), &quadrant);
    return wide_divide(wide_sin(quadrant + (x < 0 ? 2 : 0), rest), wide_sin(quadrant + 1, rest))
        .high;
}

/* --- their inverses --- */

/* Returns the angle of the point (x, y), or of (-x, y) if is_mirrored. x and y are not negative, and not both 0. */
static double angle_of(Wide y, Wide x, bool is_mirrored)
{
    bool is_steep = y.high > x.high;
    Wide t = is_steep ? wide_divide(x, y) : wide_divide(y, x);
    for (int i = 0; i < 2; i++) /* halves the angle whose tangent is t, twice */
        t = wide_divide(t, wide_add(ONE, wide_sqrt(wide_add(ONE, wide_multiply(t, t)))));
    Wide quarter = wide_multiply(t, odd_reciprocal_series(wide_negated(wide_multiply(t, t))));
    Wide angle = {4 * quarter.high, 4 * quarter.low};
    if (is_steep) angle = wide_add(HALF_PI, wide_negated(angle));
    return is_mirrored ? wide_add(PI, wide_negated(angle)).high : angle.high;
}

/* Returns sqrt(1 - x^2), the other leg of a right triangle with hypotenuse 1. */
static Wide other_side(double x)
{
    return wide_sqrt(wide_multiply(wide_sum(1, -x), wide_sum(1, x)));
}

double elementary_asin(double x)
{
    if (!(fabs(x) <= 1)) return NOT_A_NUMBER;
    return fabs(x) < TINY ? x : copysign(angle_of(wide_of(fabs(x)), other_side(x), false), x);
}

double elementary_acos(double x)
{
    return fabs(x) <= 1 ? angle_of(other_side(x), wide_of(fabs(x)), x < 0) : NOT_A_NUMBER;
}

double elementary_atan(double x)
{
    return elementary_atan2(x, 1);
}

double elementary_atan2(double y, double x)
{
    int exponent;
    double a = fabs(y), b = fabs(x);
    if (isnan(x) || isnan(y)) return NOT_A_NUMBER;
    if (isinf(a) || isinf(b)) a = isinf(a) ? 1 : 0, b = isinf(b) ? 1 : 0;
    if (a == 0) b = 1;
    if (!signbit(x) && a < b * TINY) return copysign(a / b, y);
    frexp(a > b ? a : b, &exponent);
    return copysign(
        angle_of(wide_of(ldexp(a, -exponent)), wide_of(ldexp(b, -exponent)), signbit(x)), y);
}
