/* client_errors.h -- This function lists the recent errors of a run's workloads, as text for the user. */
#ifndef WORLD_CLIENT_ERRORS_H
#define WORLD_CLIENT_ERRORS_H

#include "sim/world/sim.h"

/* Appends a line for the last error reply and the last connection error of each workload, unless it is
 * older than `since` or is listed already. */
void sim_append_client_errors(const Sim *sim, SimTime since, Text *out);

#endif
