/* angle.h -- These are the trigonometric functions of the geo commands. C libraries differ in the last digit of a sine,
 * and GEOSEARCHSTORE shows every digit of a distance. So these functions use sim/base/elementary.h, which gives the
 * same result on every machine. */
#ifndef STORE_ANGLE_H
#define STORE_ANGLE_H

#include "sim/base/elementary.h"

static inline double angle_sine(double angle)
{
    return elementary_sin(angle);
}

static inline double angle_cosine(double angle)
{
    return elementary_cos(angle);
}

/* Returns the arcsine. The argument is clamped, because rounding can exceed 1 for opposite points of the earth. */
static inline double angle_of_sine(double sine)
{
    return elementary_asin(sine > 1 ? 1 : sine);
}

#endif
