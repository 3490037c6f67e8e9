/* injection.h -- This module says which commands inject faults, and finds the command behind each fault of a run
 * (sim/trace/fault.h). A shutdown or a delayed message begins some time after its command, so code that omits, moves or
 * blames a fault must use its FaultInjection, and not the time of its record. */
#ifndef WORLD_INJECTION_H
#define WORLD_INJECTION_H

#include "sim/trace/fault.h"
#include "sim/world/sim.h"

/* What a command does to faults. */
typedef struct FaultEffect {
    FaultKind kind; /* FAULT_NONE if the command has nothing to do with faults */
    bool starts;    /* otherwise the command ends such a fault, or needs it */
} FaultEffect;

/* Returns the effect that the command would have if it were submitted now. */
FaultEffect injection_effect(const Sim *sim, const Command *command);

/* A fault, and the command that injected it. */
typedef struct FaultInjection {
    const Fault *fault;
    uint32_t command; /* the index for command_read */
    CommandKind kind;
    HostId host;  /* HOST_NONE for a request on an open connection, or for a network fault */
    SimTime time; /* at or before fault->from */
} FaultInjection;
typedef ARRAY_OF(FaultInjection) FaultInjections;

/* Returns the injections of `faults`, which must have been read from `trace`, in the order of the list. A planned exit
 * has none, and neither has an exit with an error or at the request of a real client. The result points into `faults`,
 * and the caller frees it with array_deinit. */
FaultInjections injections_find(const FaultList *faults, const Trace *trace);
/* Returns the injection of the fault that record `seq` starts, or NULL. */
const FaultInjection *injections_of_record(const FaultInjections *injections, uint64_t seq);

#endif
