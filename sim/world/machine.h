/* machine.h -- A Machine describes the hardware of a node and its price, so that a scenario can compare capacities and
 * costs (docs/reference/lua.md).
 *
 * By default a machine has cores of the usual speed, as many as redis-server can use, and unlimited memory and
 * bandwidth. */
#ifndef WORLD_MACHINE_H
#define WORLD_MACHINE_H

#include "sim/base/time.h"

#include <stdint.h>

#define CORE_USUAL         1000 /* the default speed of a core: 130,000 GETs a second */
#define CORE_PERMILLE_MAX  100000
#define MACHINE_CORES_MAX  1024
#define MACHINE_PRICE_MAX  UINT64_C(1000000000000) /* a million currency units an hour */
#define MACHINE_MEMORY_MIN (UINT64_C(1) << 20)
#define MACHINE_RATE_MIN   1000
#define MACHINE_FORK_MAX   (10 * SIM_SEC)
#define MACHINE_FSYNC_MAX  (10 * SIM_SEC)

typedef struct Machine {
    uint32_t core_permille; /* the speed of a core, in thousandths of the default speed */
    uint16_t cores;         /* 0: as many as redis-server can use */
    uint64_t memory;        /* bytes; 0: no limit */
    uint64_t bytes_per_s;   /* outgoing bandwidth of all connections together; 0: no limit */
    SimSpan boot_time;      /* from power-on until the process starts */
    uint64_t price;         /* per hour, in millionths of a currency unit */
    SimSpan fork_time;      /* the duration of fork() per GB of data; 0 for the default */
    SimSpan fsync_time;     /* the duration of one fsync; 0 to use SimConfig.fsync */
} Machine;

static inline SimSpan machine_fsync_time(const Machine *machine, SimSpan usual)
{
    return machine->fsync_time > 0 ? machine->fsync_time : usual;
}

/* What a machine has cost. It is billed for as long as it has power. */
typedef struct MachineBill {
    uint64_t spent; /* the cost up to the time `since`, in millionths of a currency unit */
    SimTime since;
    bool runs; /* the machine has been started, and has power */
} MachineBill;

#endif
