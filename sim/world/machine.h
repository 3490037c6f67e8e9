/* machine.h -- what the machine of a node can do, and what it costs (docs/reference/machines.md).
 *
 * A machine of which nothing is said has cores of the usual speed, as many as redis-server can use,
 * and memory and network without a limit. */
#ifndef WORLD_MACHINE_H
#define WORLD_MACHINE_H

#include "sim/base/time.h"

#include <stdbool.h>
#include <stdint.h>

#define CORE_USUAL         1000 /* core_permille of a core that answers 130,000 GETs a second */
#define CORE_PERMILLE_MAX  100000
#define MACHINE_CORES_MAX  1024
#define MACHINE_PRICE_MAX  UINT64_C(1000000000000) /* a million an hour */
#define MACHINE_MEMORY_MIN (UINT64_C(1) << 20)
#define MACHINE_RATE_MIN   1000
#define MACHINE_FORK_MAX   (10 * SIM_SEC)
#define MACHINE_FSYNC_MAX  (10 * SIM_SEC)

typedef struct Machine {
    uint32_t core_permille; /* speed of a core: CORE_USUAL is usual */
    uint16_t cores;         /* 0: as many as redis-server can use */
    uint64_t memory;        /* bytes; 0: no limit */
    uint64_t bytes_per_s;   /* what it sends, on all its connections together; 0: no limit */
    SimSpan boot_time;      /* from its power until its process starts */
    uint64_t price;         /* of an hour, in millionths */
    SimSpan fork_time;      /* of a process, for each GB of its data; 0: FORK_MIB */
    SimSpan fsync_time;     /* 0: SimConfig.fsync */
} Machine;

static inline SimSpan machine_fsync_time(const Machine *machine, SimSpan usual)
{
    return machine->fsync_time > 0 ? machine->fsync_time : usual;
}

/* The bill of a machine: it is paid for as long as it has power. */
typedef struct MachineBill {
    uint64_t spent; /* millionths, until `since` */
    SimTime since;
    bool runs; /* it has been started, and has power */
} MachineBill;

#endif
