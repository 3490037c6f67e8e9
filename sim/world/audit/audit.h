/* audit.h -- The audit records what real clients get from the nodes: replies, errors, outages, and whether their writes
 * survive. The report of `slotscope serve` is made from it (docs/reference/serve-report.md).
 *
 * The audit only observes. A command starts it, so a replay repeats it, and older traces replay without it. Counts go
 * into the trace as REAL_* records, by client program and node. Writes are kept in a Provenance
 * (sim/store/provenance/provenance.h). */
#ifndef WORLD_AUDIT_H
#define WORLD_AUDIT_H

#include "sim/base/array.h"
#include "sim/world/sim.h"

/* The values of Command.u.number for CMD_AUDIT. Traces store them, so add new ones only at the end. */
typedef enum AuditStep {
    AUDIT_BEGIN_1_0, /* counts outages and lost replies as release 1.0 did, to replay its traces */
    AUDIT_FLUSH,     /* writes all counts that are not yet in the trace */
    /* The program named in Command.text finds its connection to the host closed. */
    AUDIT_DISCONNECT,
    AUDIT_END, /* waiting requests count as failed, and all outages end */
    /* As AUDIT_DISCONNECT, but the program has sent a request on that connection. */
    AUDIT_LATE_REQUEST,
    AUDIT_CONTROL, /* a client sends SLOTSCOPE */
    AUDIT_BEGIN,
    AUDIT_STEP_COUNT
} AuditStep;

/* Each of these functions submits the matching CMD_AUDIT, unless that would have no effect. */
void sim_audit_begin(Sim *sim);
void sim_audit_flush(Sim *sim);
void sim_audit_note_disconnect(Sim *sim, HostId host, const char *program);
void sim_audit_note_late_request(Sim *sim, HostId host, const char *program);
void sim_audit_note_control(Sim *sim);
void sim_audit_end(Sim *sim);

typedef enum AuditVerdict {
    AUDIT_LOST,
    AUDIT_OBSOLETE, /* lost, but the key was replaced or removed later, or would be gone anyway */
    AUDIT_UNAVAILABLE, /* no running node serves the key, but some copy of the data has the write */
    AUDIT_AT_RISK      /* whether the write survives depends on a failover that may follow */
} AuditVerdict;

/* Acknowledged writes of one program to one key. The strings are valid until the simulator runs again. */
typedef struct AuditLoss {
    Slice key;
    const char *program;
    uint64_t number; /* a sequence number among all writes of the run */
    uint64_t count, unconfirmed;
    SimTime first, last; /* the writes were executed between these times */
    uint16_t slot;
    /* `by` executed the last write. `owner` serves the key now, or is HOST_NONE. */
    HostId by, owner;
    AuditVerdict verdict;
} AuditLoss;
typedef ARRAY_OF(AuditLoss) AuditLosses;

/* In the functions below, the bit set `hosts` selects the writes that those nodes executed. NULL selects all. */

/* Appends the acknowledged writes to which an AuditVerdict applies, oldest first. `losses` uses the plain heap. */
void sim_audit_losses(const Sim *sim, const uint64_t *hosts, AuditLosses *losses);
/* Returns the number of acknowledged writes of this program, or of all programs if `program` is NULL. */
uint64_t sim_audit_acked(const Sim *sim, const uint64_t *hosts, const char *program);

#endif
