/* idempotence.h -- These functions decide whether executing a request a second time has a further effect. The audit of
 * retried requests needs that (sim/world/audit/audit_unanswered.h). A script or a transaction is judged by those of its
 * commands that have changed data. */
#ifndef SERVER_IDEMPOTENCE_H
#define SERVER_IDEMPOTENCE_H

#include "sim/commands/command.h"

/* A summary of the changes made by one execution of a request. Initialize it to zero. */
typedef struct RequestEffect {
    uint64_t assignments;  /* a Bloom filter of a script's writes, for comparison with a retry */
    uint32_t replaced_key; /* a hash of the last key that the request has deleted or overwritten */
    bool is_cumulative;    /* a write such as INCR built on the old value, so a retry adds to it */
} RequestEffect;

/* These record a write, to judge if a retry is harmless. Call idempotence_note_assignment only inside a script. */
void idempotence_note_change(RequestEffect *effect, const CommandRow *row, const Slice *argv,
                             uint32_t argc);
void idempotence_note_assignment(RequestEffect *effect, const CommandRow *row, const Slice *argv,
                                 uint32_t argc);
void idempotence_note_replacement(RequestEffect *effect, Slice key);

static inline bool idempotence_holds(RequestEffect first, RequestEffect second)
{
    return !second.is_cumulative && (second.assignments & ~first.assignments) == 0;
}

#endif
