/* audit_usage.c -- see audit_usage.h. */
#include "sim/world/audit/audit_usage.h"

#include "sim/world/audit/audit_internal.h"

#define SAMPLE_PERIOD (10 * SIM_MS)
#define SAMPLES_MAX   64 /* the most requests that are sampled in one SAMPLE_PERIOD */

struct AuditUsage {
    SimTime last[SLOT_ACCESS_COUNT][SLOT_COUNT]; /* when each slot was last used; 0: never */
    SimTime period_end;
    uint32_t samples;
};

bool audit_samples_usage(Sim *sim)
{
    if (!sim->audit->usage) sim->audit->usage = mem_alloc(sim->mem, sizeof(AuditUsage));
    AuditUsage *usage = sim->audit->usage;
    if (sim->now >= usage->period_end) {
        usage->period_end = sim->now + SAMPLE_PERIOD;
        usage->samples = 0;
    }
    return usage->samples++ < SAMPLES_MAX;
}

void audit_note_usage(Sim *sim, uint32_t slot, SlotAccess access)
{
    AuditUsage *usage = sim->audit->usage;
    if (slot == SLOT_COUNT) return;
    usage->last[SLOT_ACCESS_ANY][slot] = sim->now;
    usage->last[access][slot] = sim->now;
}

uint32_t sim_audit_used_slot(const Sim *sim, uint32_t from, SlotAccess access, SimTime since)
{
    const AuditUsage *usage = sim->audit ? sim->audit->usage : NULL;
    for (uint32_t i = 0; usage && i < SLOT_COUNT; i++) {
        uint32_t slot = (from + i) % SLOT_COUNT;
        if (usage->last[access][slot] > since) return slot;
    }
    return SLOT_COUNT;
}
