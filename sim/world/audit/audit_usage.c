/* audit_usage.c -- see audit_usage.h. */
#include "sim/world/audit/audit_usage.h"

#include "sim/world/audit/audit_internal.h"

#define SAMPLE_PERIOD (10 * SIM_MS)
#define SAMPLES_MAX   64 /* the most requests that are sampled in one SAMPLE_PERIOD */
#define VISIT_SPAN                                                                                 \
    (100 * SIM_MS) /* requests within this time, such as GET and SET, are one visit */
#define REVISIT_WITHIN (5 * SIM_SEC)

struct AuditUsage {
    SimTime last[SLOT_ACCESS_COUNT][SLOT_COUNT]; /* when each slot was last used; 0: never */
    SimTime visited[SLOT_COUNT];                 /* when the last visit of each slot began */
    SimTime period_end;
    uint32_t samples;
};

static AuditUsage *state_of(Sim *sim)
{
    if (!sim->audit->usage) sim->audit->usage = mem_alloc(sim->mem, sizeof(AuditUsage));
    return sim->audit->usage;
}

bool audit_samples_usage(Sim *sim)
{
    AuditUsage *usage = state_of(sim);
    if (sim->now >= usage->period_end) {
        usage->period_end = sim->now + SAMPLE_PERIOD;
        usage->samples = 0;
    }
    return usage->samples++ < SAMPLES_MAX;
}

void audit_note_usage(Sim *sim, uint32_t slot, SlotAccess access)
{
    AuditUsage *usage = state_of(sim);
    if (slot == SLOT_COUNT) return;
    usage->last[access][slot] = sim->now;
    if (access == SLOT_ACCESS_ASK) return;
    usage->last[SLOT_ACCESS_ANY][slot] = sim->now;
    SimTime visited = usage->visited[slot];
    if (visited > 0 && sim->now - visited < VISIT_SPAN) return;
    if (visited > 0 && sim->now - visited <= REVISIT_WITHIN)
        usage->last[SLOT_ACCESS_REVISIT][slot] = sim->now;
    usage->visited[slot] = sim->now;
}

SimTime audit_last_usage(const Sim *sim, uint32_t slot, SlotAccess access)
{
    return sim->audit && sim->audit->usage ? sim->audit->usage->last[access][slot] : 0;
}

uint32_t sim_audit_used_slot(const Sim *sim, uint32_t from, SlotAccess access, SimTime since)
{
    if (!sim->audit || !sim->audit->usage) return SLOT_COUNT;
    for (uint32_t i = 0; i < SLOT_COUNT; i++) {
        uint32_t slot = (from + i) % SLOT_COUNT;
        if (audit_last_usage(sim, slot, access) > since) return slot;
    }
    return SLOT_COUNT;
}
