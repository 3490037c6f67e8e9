/* beat_scan.h -- the records at which the beats of a lesson begin and end (docs/reference/lua.md#lessons). */
#ifndef TRACE_BEAT_SCAN_H
#define TRACE_BEAT_SCAN_H

#include "sim/trace/trace.h"

typedef struct BeatScan {
    uint64_t open;  /* the first record of the present beat; 0: backstage */
    uint32_t count; /* of the beats that have begun */
    bool is_in_try; /* the scenes of a try are no beats of the lesson */
} BeatScan;

/* Takes the next record, and returns whether it ends the present beat or begins another. */
bool beat_scan_take(BeatScan *scan, const Trace *trace, const TraceRecord *record);

#endif
