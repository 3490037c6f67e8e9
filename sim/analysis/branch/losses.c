/* losses.c -- see losses.h. */
#include "sim/analysis/branch/losses.h"

#include <stdlib.h>

/* What the owners of the slots hold now, for every key that was written. */
static void set_finals(const Sim *sim, const uint64_t *hosts, Ledger *ledger)
{
    Text value = {0};
    for (uint32_t i = 0; i < ledger_key_count(ledger); i++) {
        uint16_t slot;
        text_clear(&value);
        bool exists = sim_value(sim, ledger_key(ledger, i), hosts, &slot, &value);
        ledger_set_final(ledger, i, slot, exists, strtoull(text_chars(&value), NULL, 10));
    }
    text_deinit(&value);
}

void losses_judge(Ledger *ledger, const Sim *sim, const uint64_t *hosts)
{
    ledger_read(ledger, sim_trace(sim));
    set_finals(sim, hosts, ledger);
    ledger_judge(ledger, sim_trace(sim));
}

/* --- real clients --- */

#define STEP_SHARED    (20 * SIM_MS) /* writes of one node within this time are followed as one */
#define STEPS_SEARCHED 8u

static bool is_decided(const AuditLoss *write)
{
    return write->verdict == AUDIT_LOST || write->verdict == AUDIT_OBSOLETE;
}

/* Until it is explained, a step has the present owner in `client`. */
static uint32_t find_step(RealLosses *losses, const AuditLoss *write)
{
    uint32_t count = losses->steps.count;
    for (uint32_t i = count; i-- > 0 && count - i <= STEPS_SEARCHED;) {
        const LostWrite *step = &losses->steps.items[i];
        if (step->by == write->by && step->client == write->owner &&
            write->last - step->acked < STEP_SHARED)
            return i;
    }
    array_push(NULL, &losses->steps,
               (LostWrite){.key = write->slot,
                           .client = write->owner,
                           .by = write->by,
                           .sent = write->last,
                           .acked = write->last});
    return count;
}

void losses_judge_real(RealLosses *losses, const Sim *sim, const uint64_t *hosts, SimSpan margin)
{
    sim_audit_losses(sim, hosts, &losses->writes);
    for (uint32_t i = 0; i < losses->writes.count; i++) {
        const AuditLoss *write = &losses->writes.items[i];
        uint32_t step = is_decided(write) ? find_step(losses, write) : 0;
        array_push(NULL, &losses->step_of, step);
    }
    ledger_explain(sim_trace(sim), margin, losses->steps.items, losses->steps.count);
}

void losses_deinit_real(RealLosses *losses)
{
    array_deinit(NULL, &losses->writes);
    array_deinit(NULL, &losses->steps);
    array_deinit(NULL, &losses->step_of);
}

const LostWrite *losses_step(const RealLosses *losses, uint32_t write)
{
    return is_decided(&losses->writes.items[write])
               ? &losses->steps.items[losses->step_of.items[write]]
               : NULL;
}

bool losses_is_missing(const AuditLoss *write)
{
    return write->verdict == AUDIT_LOST || write->verdict == AUDIT_UNAVAILABLE;
}

static uint64_t count_real(const Sim *sim)
{
    AuditLosses writes = {0};
    uint64_t count = 0;
    sim_audit_losses(sim, NULL, &writes);
    for (uint32_t i = 0; i < writes.count; i++)
        if (losses_is_missing(&writes.items[i])) count += writes.items[i].count;
    array_deinit(NULL, &writes);
    return count;
}

/* --- all clients --- */

bool losses_count(const Sim *sim, uint64_t *lost)
{
    uint32_t clients = sim_workload_count(sim);
    bool has_real_writes = sim_audit_acked(sim, NULL, NULL) > 0;
    for (uint32_t i = 1; i <= clients; i++)
        if (sim_workload_weight(sim, i) > 1) return false; /* single writes cannot be followed */
    if (clients == 0 && !has_real_writes) return false;
    Ledger *ledger = ledger_create(LOSSES_MARGIN);
    losses_judge(ledger, sim, NULL);
    *lost = ledger_lost_count(ledger) + count_real(sim);
    bool has_writes = ledger_acked(ledger) > 0 || has_real_writes;
    ledger_destroy(ledger);
    return has_writes;
}
