/* moment.h -- a point of a run. */
#ifndef TRACE_MOMENT_H
#define TRACE_MOMENT_H

#include <stdint.h>

#include "sim/base/time.h"

/* After record `seq`, and at its time or later. */
typedef struct Moment {
    uint64_t seq;
    SimTime time;
} Moment;

#endif
