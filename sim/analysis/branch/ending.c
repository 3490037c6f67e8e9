/* ending.c -- see ending.h. */
#include "sim/analysis/branch/ending.h"

#include "sim/analysis/branch/losses.h"
#include "sim/analysis/check/check.h"

RunEnd ending_read(const Sim *sim)
{
    RunEnd end = {.events = sim_event_count(sim), .bus_bytes = sim_bus_bytes(sim)};
    Check *check = check_create();
    end.broken = check_trace(check, sim_trace(sim));
    check_destroy(check);
    end.has_lost = losses_count(sim, &end.lost);
    return end;
}

void ending_numbers(const Sim *sim, RunNumbers *numbers)
{
    RunEnd end = ending_read(sim);
    numbers_read(numbers, sim_trace(sim), &end);
}
