/* audit_repeats.h -- the writes of real clients that were executed and answered several times after an outage.
 *
 * A library that reports a timeout may keep the request, and send it after the outage together with the retries of its
 * application. No node sees that timeout. The evidence is a write that is new at the end of an outage and is repeated
 * soon, although the program hardly repeats a request with this command at other times. */
#ifndef WORLD_AUDIT_REPEATS_H
#define WORLD_AUDIT_REPEATS_H

#include "sim/world/sim.h"

typedef struct RepeatedWrites {
    uint64_t count; /* further executions with an effect that the cluster still has */
    /* The first of them, and its outage. The text is valid until the run goes on. */
    const char *request;
    HostId node;
    SimTime began;
} RepeatedWrites;

RepeatedWrites sim_audit_repeats(const Sim *sim, const char *program);

#endif
