/* time.h -- This header defines virtual time, which the simulator uses instead of a real clock. It is counted in
 * nanoseconds since the start of the run. */
#ifndef BASE_TIME_H
#define BASE_TIME_H

#include "sim/base/assert.h"

#include <stdint.h>

typedef uint64_t SimTime; /* a point in time, in ns since the start of the run */
typedef uint64_t SimSpan; /* a duration in ns */

#define SIM_US         ((SimSpan)1000)
#define SIM_MS         ((SimSpan)1000000)
#define SIM_SEC        ((SimSpan)1000000000)
#define SIM_TIME_NEVER UINT64_MAX
/* The longest run. A count of nanoseconds is exact as a JSON number (a double) for 104 days. */
#define SIM_TIME_MAX ((SimTime)104 * 86400 * SIM_SEC)

/* Returns the time from `earlier` to `now`. `now` must not be before `earlier`. */
static inline SimSpan sim_time_since(SimTime now, SimTime earlier)
{
    SIM_ASSERT(now >= earlier);
    return now - earlier;
}

/* Returns now - then for two readings of a machine's wall clock, or 0 if the clock was set back to before `then`. Redis
 * gets a negative difference in that case, which exceeds no timeout either. */
static inline uint64_t clock_since(uint64_t now, uint64_t then)
{
    return now > then ? now - then : 0;
}

#endif
