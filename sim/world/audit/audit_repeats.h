/* audit_repeats.h -- This module finds the writes of real clients that were executed and answered several times after
 * an outage. audit_unanswered.h cannot find them, because every attempt got a reply.
 *
 * A library that reports a timeout may keep the request, and send it after the outage together with the retries of its
 * application. No node sees that timeout. The evidence is a write that is new at the end of an outage and is repeated
 * soon, although the program hardly repeats a request with this command at other times. */
#ifndef WORLD_AUDIT_REPEATS_H
#define WORLD_AUDIT_REPEATS_H

#include "sim/world/sim.h"

typedef struct RepeatedWrites {
    /* the repeated executions that changed the data again, and that the cluster has kept */
    uint64_t count;
    /* The first repeated request (valid until the simulator runs again), and the preceding outage's node and start. */
    const char *request;
    HostId node;
    SimTime began;
} RepeatedWrites;

RepeatedWrites sim_audit_repeats(const Sim *sim, const char *program);

#endif
