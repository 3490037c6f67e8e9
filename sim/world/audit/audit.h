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

/* What a CMD_AUDIT does (Command.u.number). Traces store these values, so add new ones only at the end. */
typedef enum AuditStep {
    AUDIT_BEGIN_1_0, /* begins an audit by the rules of Slotscope 1.0, to replay its traces */
    AUDIT_FLUSH,     /* writes all counts that are not yet in the trace */
    /* The real client program that Command.text names has found its connection to the host closed. */
    AUDIT_DISCONNECT,
    AUDIT_END, /* ends the audit: waiting requests count as failed, and all outages end */
    /* A real client program has sent a request on a connection that the host had already closed. */
    AUDIT_LATE_REQUEST,
    AUDIT_CONTROL, /* a real client sends the command SLOTSCOPE, which can inject faults */
    AUDIT_BEGIN,
    AUDIT_STEP_COUNT
} AuditStep;

/* The next functions start, flush and end the audit of real clients, or report their events, as a CMD_AUDIT. */
void sim_audit_begin(Sim *sim);
void sim_audit_flush(Sim *sim);
void sim_audit_note_disconnect(Sim *sim, HostId host, const char *program);
void sim_audit_note_late_request(Sim *sim, HostId host, const char *program);
void sim_audit_note_control(Sim *sim);
void sim_audit_end(Sim *sim);

typedef enum AuditVerdict {
    AUDIT_LOST,
    AUDIT_OBSOLETE, /* the write is lost, but its key was later replaced or removed, or would be gone anyway */
    AUDIT_UNAVAILABLE, /* no running node serves the key, but some copy of the data has the write */
    AUDIT_AT_RISK      /* whether the write survives depends on a failover that may follow */
} AuditVerdict;

/* Lost or endangered acknowledged writes of one program to one key. Strings are valid until the simulator runs on. */
typedef struct AuditLoss {
    Slice key;
    const char *program;
    uint64_t number; /* the position of the last of these writes among all writes of the run */
    uint64_t count, unconfirmed;
    SimTime first, last; /* the writes were executed between these times */
    uint16_t slot;
    /* `by` is the host that executed the last of the writes. `owner` serves the key now, or is HOST_NONE. */
    HostId by, owner;
    AuditVerdict verdict;
} AuditLoss;
typedef ARRAY_OF(AuditLoss) AuditLosses;

/* In the sim_audit_* queries, the bit set `hosts` selects the writes that those nodes executed. NULL selects all. */

/* Appends the acknowledged writes that are lost, unavailable or at risk, oldest first (with a NULL Mem). */
void sim_audit_losses(const Sim *sim, const uint64_t *hosts, AuditLosses *losses);
/* Returns the number of acknowledged writes of this program, or of all programs if `program` is NULL. */
uint64_t sim_audit_acked(const Sim *sim, const uint64_t *hosts, const char *program);

#endif
