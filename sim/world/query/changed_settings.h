/* changed_settings.h -- This function lists how the nodes of a run differ from a server with default settings, for the
 * SETTINGS record of a lesson or lab. */
#ifndef WORLD_CHANGED_SETTINGS_H
#define WORLD_CHANGED_SETTINGS_H

#include "sim/world/sim.h"

/* Appends the rows of a SETTINGS record (docs/reference/trace.md). For a stopped node, its redis.conf counts. */
void sim_changed_settings(const Sim *sim, Text *rows);

#endif
