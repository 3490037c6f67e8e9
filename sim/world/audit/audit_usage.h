/* audit_usage.h -- the slots that real clients use, so that `serve --faults` can hit them. Under load, requests are
 * sampled. */
#ifndef WORLD_AUDIT_USAGE_H
#define WORLD_AUDIT_USAGE_H

#include "sim/world/sim.h"

typedef enum SlotAccess { SLOT_ACCESS_ANY, SLOT_ACCESS_WRITE, SLOT_ACCESS_COUNT } SlotAccess;

/* The first slot at or after `from`, wrapping around, with a successful request after `since`; else SLOT_COUNT. */
uint32_t sim_audit_used_slot(const Sim *sim, uint32_t from, SlotAccess access, SimTime since);

/* --- inside the audit --- */

typedef struct AuditUsage AuditUsage;

/* A request with keys has succeeded. True: audit_note_usage is to get its slot. */
bool audit_samples_usage(Sim *sim);
void audit_note_usage(Sim *sim, uint32_t slot, SlotAccess access);

#endif
