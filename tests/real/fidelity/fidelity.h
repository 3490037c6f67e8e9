/* fidelity.h -- the parts of the report `make fidelity`: each compares one measured file with our runs. */
#ifndef REAL_FIDELITY_FIDELITY_H
#define REAL_FIDELITY_FIDELITY_H

#include "tests/real/fidelity/samples.h"
#include "tests/real/replay/oracle.h"

#include <stdint.h>

/* `file`: as oracle_read wants it. `seeds`: so many clusters are simulated at most, where chance has a part. */
typedef void FidelityPart(FidelityReport *report, const char *file, uint32_t seeds);

FidelityPart fidelity_keyslot, fidelity_create; /* facts.c */
FidelityPart fidelity_errors, fidelity_task_replies, fidelity_slotmove_replies,
    fidelity_fates; /* replies.c */
FidelityPart fidelity_failover, fidelity_double_failure, fidelity_rank, fidelity_partition,
    fidelity_manual_failover; /* failover.c */
FidelityPart fidelity_gossip, fidelity_bus, fidelity_moves, fidelity_classic;

#endif
