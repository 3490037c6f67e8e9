/* part.h -- A Part is the range of a lesson's beats that an entry of a course file selects (docs/howto/site.md).
 *
 * The entry names its first and last beat by their opening words, and not by number, so that it stays right when the
 * lesson gets a new beat. The released words of a beat that has changed keep working (aliases.def). */
#ifndef COURSE_PART_H
#define COURSE_PART_H

#include "sim/base/array.h"
#include "sim/trace/narration/beat_scan.h"

/* To find a part, set `from` and `to`, leave the rest zero, and call part_read. */
typedef struct Part {
    const char *from, *to; /* "" stands for the first or the last beat; borrowed */
    uint32_t first, last;  /* its beats, from 0 */
    uint64_t begin,
        end; /* its records, without `end`; that is 0 while the part is not known to have ended */
    bool has_begun, has_last;
    BeatScan scan;
    uint64_t seq; /* the last record that has been read */
} Part;

bool part_is_whole(const Part *part); /* it names no beat, and so is the whole lesson */
/* Reads the new records of the lesson's trace, and returns true once the part is known to have ended. */
bool part_read(Part *part, const Trace *trace);
/* Reads the trace of a lesson that has ended. Returns false and sets *err if a beat that the part names is missing. */
[[nodiscard]] bool part_finish(Part *part, const Trace *trace, Error *err);
bool part_has_record(const Part *part, uint64_t seq);

typedef ARRAY_OF(Part) Parts;

/* Whether one of the Parts has the record. The signature is that which work_questions_keep takes. */
bool parts_have_record(const void *parts, uint64_t seq);

#endif
