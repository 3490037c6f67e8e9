/* calls.h -- This header reports the commands of a script that a client's retries may have applied more than once. The
 * trace has only the start and the end of such a call. */
#ifndef WORLD_WORKLOAD_CALLS_H
#define WORLD_WORKLOAD_CALLS_H

#include "sim/world/sim.h"

typedef struct RepeatedCalls {
    uint32_t count;    /* excludes commands such as SET, whose repetition changes nothing */
    const char *first; /* the name of the first one's command, in lower case */
    SimTime first_end;
} RepeatedCalls;

RepeatedCalls sim_repeated_calls(const Sim *sim);

#endif
