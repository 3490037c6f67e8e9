/* beat_scan.h -- A BeatScan finds the records at which the beats (the narrated steps) of a lesson begin and end, so
 * that all readers number the beats alike (docs/reference/lua-lessons.md#lessons). */
#ifndef TRACE_BEAT_SCAN_H
#define TRACE_BEAT_SCAN_H

#include "sim/trace/trace.h"

typedef struct BeatScan {
    uint64_t open;  /* the first record of the current beat; 0 between beats */
    uint32_t count; /* the number of beats that have begun */
    bool is_in_try; /* inside a try of a knob or challenge, where no beats are counted */
} BeatScan;

/* Takes the next record, and returns whether it ends the present beat or begins another. */
bool beat_scan_take(BeatScan *scan, const Trace *trace, const TraceRecord *record);

#endif
