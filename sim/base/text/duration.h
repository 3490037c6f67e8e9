/* duration.h -- This function formats a duration for users, so that all outputs use the same few styles. text.h parses
 * durations. */
#ifndef BASE_DURATION_H
#define BASE_DURATION_H

#include "sim/base/time.h"

typedef enum DurationStyle {
    DURATION_EXACT,    /* settings, delays; up to three decimals: "250 us", "5 s", "1.234 s" */
    DURATION_MEASURED, /* latencies, ages; three digits: "0.25 ms", "12.3 ms", "612 ms", "1.23 s" */
    DURATION_ELAPSED,  /* long operations: "612 ms", "45 s", "2 min 5 s", "14 min", "1 h 20 min" */
    DURATION_ESTIMATE, /* like DURATION_ELAPSED, but rounded up to seconds, above 20 s to a multiple of 5 s */
} DurationStyle;

typedef struct DurationText {
    char chars[32];
} DurationText;

/* The result can be an argument: printf("%s", duration_text(span, DURATION_EXACT).chars). */
DurationText duration_text(SimSpan span, DurationStyle style);

#endif
