/* terminal.h -- what the terminal of a run (lua/api/terminal) needs beyond sim.h. */
#ifndef WORLD_TERMINAL_H
#define WORLD_TERMINAL_H

#include "sim/world/sim.h"

/* text2 of a command that a typed line has caused. The simulator ignores it; lua/codegen writes the line instead. */
#define COMMAND_TYPED "typed"

/* The redis.conf on the host's disk; valid until the simulator runs again. */
Slice sim_redis_conf(const Sim *sim, HostId host);

#endif
