/* moment.h -- A Moment is a position in a run. It has both a record number and a time, because many records can have
 * the same time, and time also passes between records. */
#ifndef TRACE_MOMENT_H
#define TRACE_MOMENT_H

#include <stdint.h>

#include "sim/base/time.h"

/* The position after record `seq`. `time` is not before the time of that record. */
typedef struct Moment {
    uint64_t seq;
    SimTime time;
} Moment;

#endif
