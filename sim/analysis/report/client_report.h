/* client_report.h -- A ClientReport describes what the real clients of a run have experienced, and why
 * (docs/reference/serve-report.md).
 *
 * It arranges results that are computed elsewhere: by the audit (sim/world/audit/audit.h), the metrics and the ledger.
 * Its own task is to name the fault behind each error, outage and lost write. */
#ifndef ANALYSIS_REPORT_CLIENT_REPORT_H
#define ANALYSIS_REPORT_CLIENT_REPORT_H

#include "sim/analysis/branch/losses.h"
#include "sim/analysis/verdict/verdict.h"
#include "sim/analysis/report/chaos_outcome.h"
#include "sim/trace/fault.h"
#include "sim/trace/real_end.h"
#include "sim/world/audit/audit_recovery.h"
#include "sim/world/audit/audit_unanswered.h"

#define VERDICT_COUNT (AUDIT_AT_RISK + 1)

/* In the following types, `cause` points into ClientReport.events, or is NULL if no event explains the entry. */

typedef struct ErrorGroup { /* errors of one kind with one cause */
    Text kind;
    const Annotation *cause;
    uint64_t count;
    uint64_t unknown; /* how many of the errors are writes without a reply */
    SimTime first, last;
    bool is_denial;      /* the errors are replies due to the node's state, such as CLUSTERDOWN */
    HostId node;         /* the node that received the first request with this error */
    Text request, reply; /* the first request that got this error, and its reply; may be empty */
} ErrorGroup;

typedef struct ClientOutage {
    SimTime from, to;
    HostId node;
    const Annotation *cause;
    bool recovered; /* a later request for the same slots has succeeded */
    bool is_open;   /* the outage lasted until the real clients exited */
    bool has_error;
} ClientOutage;

/* A period in which real clients may have failed to connect, which leaves no record in the trace. */
typedef struct Unserved {
    SimTime from, to;
    /* The fewest slots unserved during the period; 0 for a firewall, a partition or a dead standalone server. */
    uint32_t slots;
    const Annotation *cause;
} Unserved;

typedef struct LossGroup { /* lost or endangered writes that share outcome, node and cause */
    AuditVerdict verdict;
    HostId by;
    const Annotation *cause;
    const LostWrite *step; /* when and how the writes were lost; NULL if they may yet survive */
    uint64_t count, unconfirmed;
    SimTime first, last;
    ARRAY_OF(uint32_t) writes; /* a lost write per key, by index in ClientReport.losses */
} LossGroup;

typedef struct ReportedClient {
    char name[REAL_PROGRAM_SIZE];
    MetricsRow totals;
    uint64_t acked, error_count;
    uint64_t by_verdict[VERDICT_COUNT];
    /* Counts of distinct requests: those that failed, those that were then retried, and those whose retry succeeded. */
    uint64_t failed, repeated, succeeded;
    uint64_t unanswered[UNANSWERED_RESULT_COUNT];
    Recovery recovery;
    ARRAY_OF(ErrorGroup) errors;
    ARRAY_OF(ClientOutage) outages;
    ARRAY_OF(LossGroup) losses;
} ReportedClient;

/* The report's summary has one line for each topic, which shows the most important finding of that topic. */
typedef enum FindingTopic {
    TOPIC_DISCARDED,
    TOPIC_DUPLICATES,
    TOPIC_RETRIES,
    TOPIC_RECOVERY,
    TOPIC_COUNT,
    TOPIC_RUN = TOPIC_COUNT /* concerns no client, and appears in the first line */
} FindingTopic;

typedef struct FindingType {
    const char *id;
    FindingTopic topic;
    const char *problem; /* its name in the first line of the summary; NULL: not named there */
    const char *advice;  /* what the application should change; NULL if nothing */
} FindingType;

typedef struct ClientFinding {
    const FindingType *type;
    const ReportedClient *client; /* NULL for TOPIC_RUN */
    uint64_t count;
    const Annotation *cause;
    /* The run proves at least one of the `count` cases. Otherwise a correct client can cause the same traffic. */
    bool is_certain;
    Text text; /* a sentence that begins with the client's name, if there is a client */
} ClientFinding;

typedef struct Expectation {
    SimTime time;
    bool held;
    Text text;
    uint64_t count; /* equal expectations are listed once, and counted here */
} Expectation;

/* The findings that fail a run, as --fail-on selects them. */
typedef struct FailOn {
    uint32_t
        named; /* a bit for each kind of report_list_kinds whose findings count, even if they are only possible */
    bool has_all; /* all certain findings count */
} FailOn;

/* How a run of `slotscope serve` has ended, which the report cannot read from the simulator. */
typedef struct RunOutcome {
    const char *reproduce; /* the command line that repeats the run */
    const char *problem;   /* a sentence on why the run failed, such as lost writes; "" if none */
    bool has_command;
    int command_status, status;
    const ChaosOutcome *chaos; /* NULL without --chaos */
    FailOn fail_on;
} RunOutcome;

typedef struct ClientReport {
    const Sim *sim;
    RunOutcome outcome;
    Metrics *metrics;
    Verdict verdict;
    RealLosses losses;
    UnansweredWrites unanswered;
    uint64_t untracked;   /* unanswered writes beyond UNANSWERED_MAX; their fate is unknown */
    Annotation *events;   /* faults, failovers and operations, in the order of their starts */
    const Fault **faults; /* for each of ClientReport.events: its fault, or NULL */
    HostId *replaced;     /* by event: the primary that a manual failover replaced, or HOST_NONE */
    SimTime *disrupts_until; /* by event: until when that fault left slots unserved, or 0 */
    uint32_t event_count;
    ARRAY_OF(Unserved) unserved; /* periods when clients possibly could not connect; sorted */
    ARRAY_OF(ReportedClient) clients;
    ARRAY_OF(Expectation) expectations;
    ARRAY_OF(ClientFinding) findings; /* sorted by topic, certainty and importance */
} ClientReport;

/* Builds the report, which stays valid until the simulator advances. */
void client_report_init(ClientReport *report, Sim *sim, const RunOutcome *outcome);
void client_report_deinit(ClientReport *report);

/* The outage of the client at this node and time, or NULL. */
ClientOutage *client_outage_at(const ReportedClient *client, HostId node, SimTime time);

/* Counts a client's lost writes, even those whose key was overwritten or deleted later, as by a test's teardown. */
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
/* Returns the entry of report->events that says that `node` lost a reply at exactly `time`, or NULL. */
const Annotation *report_lost_reply(const ClientReport *report, HostId node, SimTime time);
/* Returns the event that most likely made the node reply with this kind of error, or NULL. */
const Annotation *report_cause_of_denial(const ClientReport *report, HostId node, SimTime time,
                                         TraceText kind);
/* Returns the event that most likely kept the node from replying in this span, or NULL. */
const Annotation *report_cause_of_outage(const ClientReport *report, HostId node, Stretch span);
/* Returns the likely cause of a write's loss, or NULL. `step` says how it was lost; NULL if it may yet survive. */
const Annotation *report_cause_of_loss(const ClientReport *report, const AuditLoss *write,
                                       const LostWrite *step);
/* Returns the network fault that kept the lost writes from the replica that was later promoted, or NULL. */
const Annotation *report_cause_of_lag(const ClientReport *report, const LossGroup *group);

/* --- report_failovers.c, report_unserved.c: both need the events --- */

void report_find_manual_failovers(ClientReport *report);
void report_list_unserved(ClientReport *report);

/* --- report_findings.c, report_verdict.c --- */

#define FINDING_KINDS_MAX 16

void report_list_findings(ClientReport *report);
/* Fills `kinds` with each FindingType.id once, and returns their number. */
uint32_t report_list_kinds(const char *kinds[FINDING_KINDS_MAX]);
/* Returns the finding that no client has used a key, or NULL. */
const ClientFinding *report_no_requests(const ClientReport *report);
/* Returns whether the report has advice for this client's application; for any client's if `client` is NULL. */
bool report_has_advice(const ClientReport *report, const ReportedClient *client);

#define SUMMARY_LINES_MAX 10

typedef enum SummaryTone { SUMMARY_PLAIN, SUMMARY_GOOD, SUMMARY_WARNING, SUMMARY_BAD } SummaryTone;

typedef struct SummaryLine {
    const char *label;
    SummaryTone tone;
    Text text; /* the text of one line of the summary, without a line feed */
} SummaryLine;

typedef struct ReportVerdict {
    SummaryLine lines[SUMMARY_LINES_MAX];
    uint32_t count;
} ReportVerdict;

void report_verdict_init(ReportVerdict *verdict, const ClientReport *report);
void report_verdict_deinit(ReportVerdict *verdict);

/* --- report_fail_on.c --- */

/* Returns the first finding that fails the run, among those of the kind with this index in report_list_kinds, or
 * NULL. */
const ClientFinding *report_failing_finding(const ClientReport *report, uint32_t kind);
/* Returns whether any finding fails the run. If so, sets *problem to a sentence that names their kinds. */
[[nodiscard]] bool report_fails_run(const ClientReport *report, Error *problem);

/* --- report_lines.c: parts of sentences --- */

void report_append_count(Text *out, uint64_t count, const char *noun); /* appends e.g. "2 writes" */
/* Appends a sentence such as " Cause: n1 killed at 1.000 s." */
void report_append_cause(Text *out, const Annotation *cause);
/* Appends the sentence of a finding, its cause, and whether it is certain or possible. */
void report_append_finding(Text *out, const ClientFinding *finding);
void report_append_key(Text *out, Slice key);

/* --- report_lines.c: each appends sentences that end with a line feed; at most `most` details --- */

void report_describe_events(const ClientReport *report, uint32_t most, Text *out);
/* Lists the last `most` repairs that `serve --chaos` made to the cluster; appends nothing without --chaos. */
void report_describe_repairs(const ClientReport *report, uint32_t most, Text *out);
void report_describe_findings(const ClientReport *report, const ReportedClient *client, Text *out);
void report_describe_totals(const ReportedClient *client, Text *out);
void report_describe_errors(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out);
void report_describe_outages(const ClientReport *report, const ReportedClient *client,
                             uint32_t most, Text *out);
void report_describe_losses(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out);
/* Appends why the writes of the group are lost, or may be lost, without a line feed. */
void report_explain_loss(const ClientReport *report, const LossGroup *group, Text *out);

/* --- whole documents --- */

void client_report_json(const ClientReport *report, Text *out);
void client_report_junit(const ClientReport *report, Text *out);

#endif
