/* stretches.h -- A Stretches is a sorted list of time intervals that do not touch each other, such as the outages of a
 * client. Intervals must be added in the order of their ends; a new one may begin before earlier ones. */
#ifndef ANALYSIS_FACTS_STRETCHES_H
#define ANALYSIS_FACTS_STRETCHES_H

#include "sim/base/array.h"
#include "sim/base/time.h"

typedef struct Stretch {
    SimTime from, to;
} Stretch;
typedef ARRAY_OF(Stretch) Stretches;

/* The maximum number of intervals. Beyond it, the neighbours with the smallest gaps between them are merged. */
#define STRETCHES_MAX 1024u

void stretches_add(Stretches *stretches, SimTime from, SimTime to);
/* Returns the total time that the intervals cover between `from` and `to`. */
SimSpan stretches_within(const Stretches *stretches, SimTime from, SimTime to);

#endif
