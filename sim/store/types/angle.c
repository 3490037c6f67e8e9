/* angle.c -- see angle.h; geohash.c and geo_area.c call it.
 *
 * A Wide is the sum of two doubles, of which the second holds what the first has lost by rounding. */
#include "sim/store/types/angle.h"

#include <math.h>

typedef struct Wide {
    double high, low;
} Wide;

#define PI           3.14159265358979323846
#define PI_REST      1.2246467991473532e-16 /* what PI has lost by rounding */
#define PI_WIDE      ((Wide){PI, PI_REST})
#define PI_HALF_WIDE ((Wide){PI / 2, PI_REST / 2})

/* --- wide numbers --- */

/* The sum with what it has lost (Knuth, The Art of Computer Programming, 4.2.2). */
static Wide sum_of(double a, double b)
{
    double sum = a + b, part = sum - a;
    return (Wide){sum, (a - (sum - part)) + (b - part)};
}

/* The upper half of the bits. */
static double upper(double a)
{
    double scaled = a * 134217729; /* 2^27 + 1 */
    return scaled - (scaled - a);
}

/* The product with what it has lost (Dekker 1971). */
static Wide product_of(double a, double b)
{
    double a1 = upper(a), b1 = upper(b), a2 = a - a1, b2 = b - b1, product = a * b;
    return (Wide){product, ((a1 * b1 - product) + a1 * b2 + a2 * b1) + a2 * b2};
}

static Wide wide_add(Wide a, Wide b)
{
    Wide sum = sum_of(a.high, b.high);
    return sum_of(sum.high, sum.low + (a.low + b.low));
}

static Wide wide_times(Wide a, Wide b)
{
    Wide product = product_of(a.high, b.high);
    return sum_of(product.high, product.low + (a.high * b.low + a.low * b.high));
}

static Wide wide_minus(Wide a, Wide b)
{
    return wide_add(a, (Wide){-b.high, -b.low});
}

/* --- series --- */

/* Taylor's series 1 - x/(n(n+1)) (1 - x/((n+2)(n+3)) (1 - ...)), from its last term on, for x up to 0.62.
 * The later terms are so small that a double is enough for them. */
static Wide series(Wide x, int n)
{
    double rest = 1;
    for (int i = n + 16; i > n + 2; i -= 2) rest = 1 - x.high / (i * (i + 1)) * rest;
    Wide sum = {rest, 0};
    for (int i = n + 2; i >= n; i -= 2) {
        double divisor = i * (i + 1);
        Wide part = wide_times(x, sum);
        double quotient = part.high / divisor;
        Wide back = product_of(quotient, divisor);
        double lost = ((part.high - back.high) - back.low + part.low) / divisor;
        sum = wide_minus((Wide){1, 0}, (Wide){quotient, lost});
    }
    return sum;
}

/* Up to a quarter of PI, on either side of 0. */
static Wide small_sine(Wide angle)
{
    return wide_times(angle, series(wide_times(angle, angle), 2));
}

static Wide small_cosine(Wide angle)
{
    return series(wide_times(angle, angle), 1);
}

/* --- functions --- */

double angle_sine(double angle)
{
    Wide wide = {angle, 0};
    if (angle <= PI / 4) return small_sine(wide).high;
    if (angle <= PI * 3 / 4) return small_cosine(wide_minus(PI_HALF_WIDE, wide)).high;
    return small_sine(wide_minus(PI_WIDE, wide)).high;
}

double angle_cosine(double angle)
{
    Wide wide = {fabs(angle), 0};
    if (wide.high <= PI / 4) return small_cosine(wide).high;
    return small_sine(wide_minus(PI_HALF_WIDE, wide)).high;
}

/* Halved until the series needs few terms: exact but for the last digit or two. */
static double rough_angle_of(double sine)
{
    double sum = 1;
    int parts = 1;
    for (; sine > 0.05; parts *= 2) sine /= sqrt(2 + 2 * sqrt((1 - sine) * (1 + sine)));
    for (int i = 14; i > 0; i -= 2)
        sum = 1 + sine * sine * ((i - 1) * (i - 1)) / (i * (i + 1)) * sum;
    return parts * sine * sum;
}

/* For sines up to 0.71: one step of Newton's method mends the rough angle. */
static Wide small_angle_of(Wide sine)
{
    double rough = rough_angle_of(sine.high);
    Wide missing = wide_minus(sine, small_sine((Wide){rough, 0}));
    return sum_of(rough, missing.high / small_cosine((Wide){rough, 0}).high);
}

double angle_of_sine(double sine)
{
    if (sine > 1) return PI / 2; /* rounded up, for places on opposite sides of the earth */
    if (sine <= 0.7) return small_angle_of((Wide){sine, 0}).high;
    /* Near 1 the angle changes much with the sine. The half of what is missing to a right angle does not. */
    double square = (1 - sine) / 2, root = sqrt(square);
    Wide back = product_of(root, root);
    double lost = root > 0 ? ((square - back.high) - back.low) / (2 * root) : 0;
    Wide half = small_angle_of((Wide){root, lost});
    return wide_minus(PI_HALF_WIDE, (Wide){2 * half.high, 2 * half.low}).high;
}
