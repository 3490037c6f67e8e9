/* audit_usage.h -- This module tracks which slots real clients use, so that `serve --faults` can aim its faults at
 * them. Under load, it looks only at a sample of the requests. */
#ifndef WORLD_AUDIT_USAGE_H
#define WORLD_AUDIT_USAGE_H

#include "sim/world/sim.h"

typedef enum SlotAccess {
    SLOT_ACCESS_ANY, /* a successful request */
    SLOT_ACCESS_WRITE,
    SLOT_ACCESS_REVISIT, /* a successful request a few seconds after an earlier one */
    SLOT_ACCESS_ASK,     /* a request that got the reply ASK */
    SLOT_ACCESS_COUNT
} SlotAccess;

/* Returns the first slot at or after `from`, wrapping around, that had such an access after `since`. Returns
 * SLOT_COUNT if there is none. */
uint32_t sim_audit_used_slot(const Sim *sim, uint32_t from, SlotAccess access, SimTime since);

/* --- inside the audit --- */

typedef struct AuditUsage AuditUsage;

/* Returns whether to sample the request with keys that has just succeeded. If so, pass its slot to audit_note_usage. */
bool audit_samples_usage(Sim *sim);
void audit_note_usage(Sim *sim, uint32_t slot, SlotAccess access);
SimTime audit_last_usage(const Sim *sim, uint32_t slot, SlotAccess access); /* 0: never */

#endif
