/* audit_recovery.h -- how a real client has coped with failures: the requests that it abandoned, and the outages that
 * went on after the cluster had recovered (docs/reference/serve-report.md). */
#ifndef WORLD_AUDIT_RECOVERY_H
#define WORLD_AUDIT_RECOVERY_H

#include "sim/world/sim.h"

typedef enum StallReason {
    STALL_UNKNOWN,
    STALL_STALE_MAP, /* another node served the slots, and the client did not ask for the topology */
    STALL_IGNORES_MOVED, /* it was redirected again and again, and sent nothing to the target */
    STALL_WAITS          /* a request was waiting for the failed node */
} StallReason;

/* An outage that went on although its slots were served. */
typedef struct Stall {
    SimSpan excess; /* for so long; 0: there is no stall */
    SimTime began;
    HostId node, owner; /* the second has served the slots */
    StallReason reason;
    bool has_recovered;
} Stall;

/* Failed requests that never succeeded, although the client went on. */
typedef struct Abandoned {
    uint64_t count;
    SimTime time; /* this and the next: the last failure of the earliest one */
    HostId node;
} Abandoned;

typedef struct Recovery {
    Stall stall; /* the most serious one */
    Abandoned not_retried, given_up;
    bool uses_keys;
} Recovery;

/* Complete after sim_audit_end. All zero for an unknown program. */
Recovery sim_audit_recovery(const Sim *sim, const char *program);
/* When the audit ended, or SIM_TIME_NEVER. */
SimTime sim_audit_ended(const Sim *sim);

#endif
