/* audit_recovery.h -- These types describe how a real client coped with failures: the requests that it abandoned, and
 * the outages that continued after the cluster had recovered. The report lists them as problems of the client
 * (docs/reference/serve-report.md). */
#ifndef WORLD_AUDIT_RECOVERY_H
#define WORLD_AUDIT_RECOVERY_H

#include "sim/world/sim.h"

typedef enum StallReason {
    STALL_UNKNOWN,
    STALL_STALE_MAP, /* another node served the slots, and the client did not ask for the topology */
    STALL_IGNORES_MOVED, /* the client kept getting redirected, and sent nothing to the target */
    STALL_WAITS          /* a request was waiting for the failed node */
} StallReason;

/* A client's outage that continued although the cluster served its slots again. */
typedef struct Stall {
    SimSpan excess; /* how long the client's outage outlasted that of the cluster; 0: it did not */
    SimTime began;
    HostId node, owner; /* the failed node; the node that served the slots meanwhile */
    StallReason reason;
    bool has_recovered;
    /* Its requests still failed or waited long after the cluster had recovered. Otherwise it may have been idle. */
    bool is_certain;
} Stall;

/* Failed requests that never succeeded, although the client continued to work. */
typedef struct Abandoned {
    uint64_t count;
    uint64_t
        certain; /* those that were safe to repeat, and whose slot got no similar request afterwards */
    SimTime
        time; /* when the earliest of the certain ones last failed; without any, the earliest of all */
    HostId node;
} Abandoned;

/* Requests that followed an ASK to another node, which sent them back with MOVED because no ASKING preceded them. */
typedef struct Bounces {
    uint64_t count; /* 0 if the client has ever sent ASKING */
    SimTime time;   /* when the first one was sent back */
    HostId node;    /* the node that had replied ASK */
} Bounces;

typedef struct Recovery {
    Stall stall; /* the worst outage of the client that continued after the cluster had recovered */
    Abandoned not_retried, given_up;
    Bounces bounces;
    bool uses_keys;
} Recovery;

/* Returns how a client program coped with failures; all zero if it is unknown. Complete only after sim_audit_end. */
Recovery sim_audit_recovery(const Sim *sim, const char *program);
/* When the audit ended, or SIM_TIME_NEVER. */
SimTime sim_audit_ended(const Sim *sim);

#endif
