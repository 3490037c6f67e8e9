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

bool losses_count(const Sim *sim, uint64_t *lost)
{
    uint32_t clients = sim_workload_count(sim);
    for (uint32_t i = 1; i <= clients; i++)
        if (sim_workload_weight(sim, i) > 1) return false; /* single writes cannot be followed */
    if (clients == 0) return false;
    Ledger *ledger = ledger_create(NULL, LOSSES_MARGIN);
    losses_judge(ledger, sim, NULL);
    *lost = ledger_lost_count(ledger);
    bool has_writes = ledger_acked(ledger) > 0;
    ledger_destroy(ledger);
    return has_writes;
}
