/* ending.c -- see ending.h. */
#include "sim/analysis/branch/ending.h"

#include "sim/analysis/branch/losses.h"
#include "sim/analysis/branch/outages.h"
#include "sim/analysis/check/check.h"

#include <string.h>

#define UNSERVED "unserved_s"

RunEnd ending_read(const Sim *sim)
{
    RunEnd end = {.events = sim_event_count(sim), .bus_bytes = sim_bus_bytes(sim)};
    Check *check = check_create(NULL);
    end.broken = check_trace(check, sim_trace(sim));
    check_destroy(check);
    end.has_lost = losses_count(sim, &end.lost);
    return end;
}

void ending_numbers(const Sim *sim, RunNumbers *numbers)
{
    RunEnd end = ending_read(sim);
    Outages outages = {0};
    numbers_read(numbers, sim_trace(sim), &end);
    outages_read(&outages, sim_trace(sim));
    RunNumber unserved = {.name =
                              memcpy(mem_alloc(NULL, sizeof(UNSERVED)), UNSERVED, sizeof(UNSERVED)),
                          .value = (double)(outages_total(&outages) / SIM_US) / 1e6};
    array_push(NULL, &numbers->items, unserved);
    outages_deinit(&outages);
}
