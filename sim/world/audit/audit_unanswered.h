/* audit_unanswered.h -- This module determines whether a write of a real client that got no reply was executed, and
 * whether a retry executed it again. The client itself cannot know either.
 *
 * A write is one request here, or one transaction. Its retry is the next equal request of the same program within a
 * minute that the node does not refuse. EVAL equals the EVALSHA of its script. See also audit_repeats.h. */
#ifndef WORLD_AUDIT_UNANSWERED_H
#define WORLD_AUDIT_UNANSWERED_H

#include "sim/base/array.h"
#include "sim/world/sim.h"

typedef enum UnansweredResult {
    UNANSWERED_NOT_EXECUTED, /* the node has not read the write, or has refused it */
    UNANSWERED_NO_CHANGE,    /* executed, but it changed no key */
    UNANSWERED_DISCARDED,    /* executed, but the cluster no longer has the change */
    UNANSWERED_APPLIED,      /* executed, and the cluster has kept exactly one execution */
    UNANSWERED_IDEMPOTENT,   /* executed again without a further effect, as SET or SADD */
    UNANSWERED_DUPLICATED,   /* executed again with a further effect, as INCR or LPUSH */
    UNANSWERED_RESULT_COUNT
} UnansweredResult;

/* A write that got no reply. The strings are valid until the simulator runs again. */
typedef struct UnansweredWrite {
    const char *program;
    const char *request; /* the command and its first key: "INCR hits", "EXEC hits" */
    /* The error under which the trace counts this write, such as "timeout" or REAL_LOST_REPLY. */
    const char *kind;
    SimTime sent, failed;
    SimTime retried; /* when the write was sent again; SIM_TIME_NEVER if it was not */
    HostId node;
    UnansweredResult result;
    /* The program also sends this request when none has failed, so the retry may have been a new request. */
    bool is_ambiguous;
    /* The program gives each request with this command its own values, so an equal request is certainly a retry. */
    bool is_unique;
} UnansweredWrite;
typedef ARRAY_OF(UnansweredWrite) UnansweredWrites;

#define UNANSWERED_MAX 100000u

/* Appends the first UNANSWERED_MAX unanswered writes of the run, in the order of their failures. `writes` grows with a
 * NULL Mem. Returns the number of further writes, whose results are unknown. */
uint64_t sim_audit_unanswered(const Sim *sim, UnansweredWrites *writes);

#endif
