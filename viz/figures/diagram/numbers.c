/* numbers.c -- rounds numbers and durations for the labels of figures; see numbers.h. */
#include "viz/figures/diagram/numbers.h"

#include <math.h>
#include <stdio.h>

#define VALUE_MAX 1e18

CountText rounded_text(double value)
{
    CountText text;
    if (value < 3) {
        double scale = value < 0.095 ? 100 : 10;
        snprintf(text.chars, sizeof(text.chars), "%g", round(fmax(value, 0) * scale) / scale);
        return text;
    }
    double unit = 1;
    value = fmin(value, VALUE_MAX);
    while (value >= 100 * unit) unit *= 10;
    return count_text((uint64_t)(round(value / unit) * unit));
}

CountText rounded_span_text(SimSpan span)
{
    SimSpan unit = span < 995 * SIM_MS ? SIM_MS : span < 115 * SIM_SEC ? SIM_SEC : 60 * SIM_SEC;
    CountText text;
    snprintf(text.chars, sizeof(text.chars), "%.20s %s",
             rounded_text((double)span / (double)unit).chars,
             unit == SIM_MS    ? "ms"
             : unit == SIM_SEC ? "s"
                               : "min");
    return text;
}
