/* terminal.h -- This header declares what the terminal of a run (lua/api/terminal) needs beyond sim.h. */
#ifndef WORLD_TERMINAL_H
#define WORLD_TERMINAL_H

#include "sim/world/sim.h"

/* If Command.text2 has this value, the command results from a line typed in the terminal. The simulator ignores that,
 * but lua/codegen writes the typed line instead of the command. */
#define COMMAND_TYPED "typed"

/* The redis.conf on the host's disk; valid until the simulator runs again. */
Slice sim_redis_conf(const Sim *sim, HostId host);

#endif
