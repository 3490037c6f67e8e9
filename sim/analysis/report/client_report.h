/* client_report.h -- what the real clients of a run have experienced, and why (docs/reference/serve-report.md).
 *
 * It arranges facts that are computed elsewhere: the records of the audit (sim/world/audit.h), the metrics, and the
 * ledger. Its own part is to name the fault behind each error, outage and loss.
 *
 *   client_report.c     reads the run       report_unserved.c  periods in which attempts are invisible
 *   report_causes.c     faults              report_lines.c     the sentences
 *   report_failovers.c  manual failovers    report_json.c, report_junit.c */
#ifndef ANALYSIS_REPORT_CLIENT_REPORT_H
#define ANALYSIS_REPORT_CLIENT_REPORT_H

#include "sim/analysis/branch/losses.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/trace/fault.h"
#include "sim/trace/real_end.h"

#define VERDICT_COUNT (AUDIT_AT_RISK + 1)

/* In these types, a `cause` is an event of the report, or NULL if none explains it. */

typedef struct ErrorGroup { /* of one kind, with one cause */
    Text kind;
    const Annotation *cause;
    uint64_t count;
    uint64_t unknown; /* of them: writes without a reply */
    SimTime first, last;
    HostId node;         /* this and the next: of the first one */
    Text request, reply; /* either may be empty */
} ErrorGroup;

typedef struct ClientOutage {
    SimTime from, to;
    HostId node;
    const Annotation *cause;
    bool recovered; /* a later request for the same slots has succeeded */
} ClientOutage;

/* A period in which attempts to connect may have failed unobserved. */
typedef struct Unserved {
    SimTime from, to;
    uint32_t
        slots; /* the fewest that were not served; 0: a firewall, a cut or a dead single server */
    const Annotation *cause;
} Unserved;

typedef struct LossGroup { /* with one verdict, node and cause */
    AuditVerdict verdict;
    HostId by;
    const Annotation *cause;
    const LostWrite *step; /* NULL while they are undecided */
    uint64_t count, unconfirmed;
    SimTime first, last;
    ARRAY_OF(uint32_t) writes; /* in ClientReport.losses; one for each key */
} LossGroup;

typedef struct ReportedClient {
    char name[REAL_PROGRAM_SIZE];
    MetricsRow totals;
    uint64_t acked, error_count;
    uint64_t by_verdict[VERDICT_COUNT];
    uint64_t failed, repeated, succeeded; /* distinct requests, as REAL_RETRIES counts them */
    ARRAY_OF(ErrorGroup) errors;
    ARRAY_OF(ClientOutage) outages;
    ARRAY_OF(LossGroup) losses;
} ReportedClient;

typedef struct Expectation {
    SimTime time;
    bool held;
    Text text;
    uint64_t count; /* equal ones are listed once */
} Expectation;

/* What the caller knows about the run. */
typedef struct RunOutcome {
    const char *reproduce; /* the command line */
    const char *problem;   /* a sentence, or "" */
    bool has_command;
    int command_status, status;
} RunOutcome;

typedef struct ClientReport {
    const Sim *sim;
    RunOutcome outcome;
    Metrics *metrics;
    RealLosses losses;
    Annotation *events;   /* faults, failovers and operations, in the order of their starts */
    const Fault **faults; /* by event; NULL if it is none of the trace */
    HostId *replaced;     /* by event: the old primary of a manual failover, or HOST_NONE */
    uint32_t event_count;
    ARRAY_OF(Unserved) unserved; /* in the order of their starts */
    ARRAY_OF(ReportedClient) clients;
    ARRAY_OF(Expectation) expectations;
} ClientReport;

/* The report is valid until the run goes on. */
void client_report_init(ClientReport *report, const Sim *sim, const RunOutcome *outcome);
void client_report_deinit(ClientReport *report);

/* A write that was lost counts even if its key was overwritten or deleted later, as by the teardown of a test. */
static inline uint64_t client_ever_lost(const ReportedClient *client)
{
    return client->by_verdict[AUDIT_LOST] + client->by_verdict[AUDIT_OBSOLETE];
}

static inline uint64_t client_undecided(const ReportedClient *client)
{
    return client->by_verdict[AUDIT_UNAVAILABLE] + client->by_verdict[AUDIT_AT_RISK];
}

/* --- report_causes.c --- */

void report_list_events(ClientReport *report);
/* The lost reply of this node at that time. */
const Annotation *report_lost_reply(const ClientReport *report, HostId node, SimTime time);
/* Why a request to this node failed at that time. */
const Annotation *report_cause_of_failure(const ClientReport *report, HostId node, SimTime time);
const Annotation *report_cause_of_outage(const ClientReport *report, HostId node, Stretch span);
/* `step` is NULL for an undecided write. */
const Annotation *report_cause_of_loss(const ClientReport *report, const AuditLoss *write,
                                       const LostWrite *step);

/* --- report_failovers.c, report_unserved.c: both need the events --- */

void report_find_manual_failovers(ClientReport *report);
void report_list_unserved(ClientReport *report);

/* --- report_lines.c: each appends sentences that end with a line feed; at most `most` details --- */

void report_describe_events(const ClientReport *report, uint32_t most, Text *out);
void report_describe_totals(const ReportedClient *client, Text *out);
void report_describe_errors(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out);
void report_describe_outages(const ClientReport *report, const ReportedClient *client,
                             uint32_t most, Text *out);
void report_describe_losses(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out);
/* Why these writes are not safe, without a line feed. */
void report_explain_loss(const ClientReport *report, const LossGroup *group, Text *out);

/* --- whole documents --- */

void client_report_json(const ClientReport *report, Text *out);
void client_report_junit(const ClientReport *report, Text *out);

#endif
