/* fidelity.h -- These are the parts of the report `make fidelity`. Each compares one file of measurements on real
 * servers with simulated runs. */
#ifndef REAL_FIDELITY_FIDELITY_H
#define REAL_FIDELITY_FIDELITY_H

#include "tests/real/fidelity/samples.h"
#include "tests/real/replay/oracle.h"

#include <stdint.h>

/* `file` is a name for oracle_read. Where chance plays a part, at most `seeds` clusters are simulated. */
typedef void FidelityPart(FidelityReport *report, const char *file, uint32_t seeds);

FidelityPart fidelity_keyslot, fidelity_create;
FidelityPart fidelity_errors, fidelity_task_replies, fidelity_slotmove_replies, fidelity_fates;
FidelityPart fidelity_failover, fidelity_double_failure, fidelity_rank, fidelity_partition,
    fidelity_manual_failover;
FidelityPart fidelity_gossip, fidelity_bus, fidelity_moves, fidelity_classic;

#endif
