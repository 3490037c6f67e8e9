/* idempotence.h -- whether the second execution of a request has a further effect (sim/world/audit/audit_unanswered.h).
 *
 * A script or a transaction is judged by the commands in it that have changed data. */
#ifndef SERVER_IDEMPOTENCE_H
#define SERVER_IDEMPOTENCE_H

#include "sim/commands/command.h"

/* Of one execution of a request; it starts all zero. */
typedef struct RequestEffect {
    uint64_t assignments;  /* a Bloom filter of the commands by which a script has stored values */
    uint32_t replaced_key; /* a hash of the last key that it has deleted or overwritten */
    bool is_cumulative;    /* a change depends on the value from before the request */
} RequestEffect;

/* The command has changed data; idempotence_note_assignment is for those of scripts. */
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
