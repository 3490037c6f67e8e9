/* meter.c -- see meter.h. */
#include "viz/ui/meter.h"

static float clamp01(float value)
{
    if (value < 0) return 0;
    return value > 1 ? 1 : value;
}
