/* audit.h -- what real clients get from the nodes: replies, errors, outages, and the fate of their writes
 * (docs/reference/serve-report.md).
 *
 * The audit only observes. It starts with a command, so a replay repeats it, and older traces replay without it. Counts
 * go into the trace as REAL_* records, by program and node. Writes stay in a Provenance (sim/store/provenance/provenance.h).
 *
 *   audit.c             commands and the tick
 *   audit_conns.c       pairs the requests of a connection with the receipts of its server, and with replies
 *   audit_counts.c      counts them, and finds repeated requests
 *   audit_ends.c        requests that are overdue, or whose connection ends
 *   audit_outages.c     time without service
 *   audit_unanswered.c  writes without a reply (audit_unanswered.h)
 *   audit_recovery.c    abandoned requests, and outages that outlast their faults
 *   audit_writes.c      acknowledged writes that the cluster lacks */
#ifndef WORLD_AUDIT_H
#define WORLD_AUDIT_H

#include "sim/base/array.h"
#include "sim/world/sim.h"

/* Command.u.number of CMD_AUDIT. Append only. */
typedef enum AuditStep {
    AUDIT_BEGIN_1_0,    /* with the outages and lost replies of release 1.0, for its traces */
    AUDIT_FLUSH,        /* all that has been counted is recorded now */
    AUDIT_DISCONNECT,   /* text: a program, that finds its connection to the host closed */
    AUDIT_END,          /* requests that still wait have failed, and outages end */
    AUDIT_LATE_REQUEST, /* as AUDIT_DISCONNECT, but it has sent a request on that connection */
    AUDIT_CONTROL,      /* a client sends SLOTSCOPE */
    AUDIT_BEGIN,
    AUDIT_STEP_COUNT
} AuditStep;

/* Each submits its command, if that has any effect. */
void sim_audit_begin(Sim *sim);
void sim_audit_flush(Sim *sim);
void sim_audit_note_disconnect(Sim *sim, HostId host, const char *program);
void sim_audit_note_late_request(Sim *sim, HostId host, const char *program);
void sim_audit_note_control(Sim *sim);
void sim_audit_end(Sim *sim);

typedef enum AuditVerdict {
    AUDIT_LOST,
    AUDIT_OBSOLETE, /* lost, but the key was replaced or removed later, or would be gone anyway */
    AUDIT_UNAVAILABLE, /* no running node serves the key; some copy has the write */
    AUDIT_AT_RISK      /* the outcome of a failover that may follow decides */
} AuditVerdict;

/* Acknowledged writes of one program to one key. The texts are valid until the run goes on. */
typedef struct AuditLoss {
    Slice key;
    const char *program;
    uint64_t number; /* orders the writes of a run */
    uint64_t count, unconfirmed;
    SimTime first, last; /* they were executed between these times */
    uint16_t slot;
    HostId by, owner; /* who executed the last one; who serves the key now, or HOST_NONE */
    AuditVerdict verdict;
} AuditLoss;
typedef ARRAY_OF(AuditLoss) AuditLosses;

/* In these functions `hosts` limits the answer to the writes that those nodes executed; NULL: all. */

/* Appends the acknowledged writes that are not safe, the oldest first, on the plain heap. */
void sim_audit_losses(const Sim *sim, const uint64_t *hosts, AuditLosses *losses);
/* How many writes of this program (NULL: of all) were acknowledged. */
uint64_t sim_audit_acked(const Sim *sim, const uint64_t *hosts, const char *program);

#endif
