/* duration.c -- This file formats durations for users, in the styles of duration.h. */
#include "sim/base/text/duration.h"

#include <inttypes.h>
#include <stdio.h>

static DurationText decimal(uint64_t scaled, int decimals, const char *unit)
{
    static const uint64_t powers[] = {1, 10, 100, 1000};
    DurationText text;
    /* Without decimals, "%.*d" gets the precision 0 and the value 0, for which printf writes nothing. */
    (void)snprintf(text.chars, sizeof(text.chars), "%" PRIu64 "%s%.*d %s",
                   scaled / powers[decimals], decimals > 0 ? "." : "", decimals,
                   (uint16_t)(scaled % powers[decimals]), unit);
    return text;
}

static uint64_t rounded(SimSpan span, SimSpan step)
{
    return span / step + (span % step >= (step + 1) / 2);
}

static DurationText exact(SimSpan span)
{
    SimSpan unit = span < SIM_MS ? SIM_US : span < SIM_SEC ? SIM_MS : SIM_SEC;
    uint64_t scaled = rounded(span, unit / 1000);
    int decimals = 3;
    for (; decimals > 0 && scaled % 10 == 0; decimals--) scaled /= 10;
    return decimal(scaled, decimals, unit == SIM_US ? "us" : unit == SIM_MS ? "ms" : "s");
}

static DurationText measured(SimSpan span)
{
    SimSpan unit = rounded(span, SIM_MS) < 1000 ? SIM_MS : SIM_SEC, step = unit / 100;
    int decimals = 2;
    for (; decimals > 0 && rounded(span, step) >= 1000; decimals--) step *= 10;
    return decimal(rounded(span, step), decimals, unit == SIM_MS ? "ms" : "s");
}

static DurationText elapsed(uint64_t seconds)
{
    static const char *const units[] = {"s", "min", "h"};
    int unit = seconds >= 600; /* from ten minutes on, seconds are omitted */
    uint64_t count = unit == 1 ? rounded(seconds, 60) : seconds;
    if (count < 60) return decimal(count, 0, units[unit]);
    if (count % 60 == 0) return decimal(count / 60, 0, units[unit + 1]);
    DurationText text;
    (void)snprintf(text.chars, sizeof(text.chars), "%" PRIu64 " %s %" PRIu64 " %s", count / 60,
                   units[unit + 1], count % 60, units[unit]);
    return text;
}

DurationText duration_text(SimSpan span, DurationStyle style)
{
    uint64_t seconds = rounded(span, SIM_SEC);
    switch (style) {
    case DURATION_EXACT: break;
    case DURATION_MEASURED: return measured(span);
    case DURATION_ELAPSED:
        return span < SIM_SEC ? decimal(span / SIM_MS, 0, "ms") : elapsed(seconds);
    case DURATION_ESTIMATE: return elapsed(seconds > 20 ? (seconds + 4) / 5 * 5 : seconds + 1);
    }
    return exact(span);
}
