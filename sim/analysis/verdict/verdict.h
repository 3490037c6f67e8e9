/* verdict.h -- A Verdict is the judgement of a run, or of its last part: what clients have suffered, which slots serve
 * at the end, which data is missing, and how the operations have ended (docs/reference/metrics.md#the-verdict).
 *
 * Every output that states a result reads it from here. The basic fields cost little, and the caller selects the
 * others. */
#ifndef ANALYSIS_VERDICT_VERDICT_H
#define ANALYSIS_VERDICT_VERDICT_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/facts/operations.h"
#include "sim/analysis/facts/unserved.h"
#include "sim/analysis/metrics/impact.h"
#include "sim/world/live_replay.h"

/* The beginning of the part of a run that is judged, with the counts that precede it. */
typedef struct VerdictStart {
    RunPosition position;
    uint64_t seq, failed_requests, evicted_keys;
    MissingData missing;
    SimTime stopped_at; /* when all nodes had saved their data for a planned restart; otherwise 0 */
} VerdictStart;

/* Returns the present moment of a run. `metrics` must have read its whole trace. */
VerdictStart verdict_start(const Metrics *metrics, Sim *sim);

typedef struct VerdictSubject {
    const Trace *trace;
    Sim *sim;               /* at the judged moment; nullptr for a stored trace */
    const Metrics *metrics; /* has read the whole trace; if nullptr, the trace is read again */
    /* To judge an earlier moment than the end of the trace: its state, which may be an outline, and its time. */
    const TraceState *state;
    SimTime time;
    const VerdictStart *start; /* nullptr: the whole run; otherwise `state` must be nullptr */
    const uint64_t *hosts;     /* the cluster to diagnose, if the run has several */
} VerdictSubject;

/* The expensive parts of a verdict, as bit flags. */
enum : uint32_t {
    VERDICT_BASIC = 0,
    VERDICT_CAUSES = 1,      /* `diagnosis`, with all its causes and an estimated outlook */
    VERDICT_OUTLOOK = 2,     /* `diagnosis`, with the outlook of a branch if there is a simulator */
    VERDICT_REPAIRS = 4,     /* the repairs of that diagnosis; needs one of the two flags above */
    VERDICT_PAST_CAUSES = 8, /* `outage_diagnosis` */
    VERDICT_LAST_WRITES = 16, /* `last` */
    VERDICT_BASELINE = 32     /* `baseline_evictions`; needs `start` and `sim` */
};

typedef enum OperationStatus : uint8_t {
    OPERATION_IS_RUNNING,
    OPERATION_HAS_SUCCEEDED,
    OPERATION_HAS_FAILED
} OperationStatus;

typedef enum FailureKind : uint8_t {
    FAILURE_OTHER,
    FAILURE_KILLED,     /* the tool was killed */
    FAILURE_NO_REPLY,   /* a node did not reply to a command */
    FAILURE_ERROR_REPLY /* a node replied with an error */
} FailureKind;

/* Why an operation has failed. A field that does not apply is "", or SLOT_COUNT. */
typedef struct OperationFailure {
    FailureKind kind;
    char node[24], command[64];
    char error[24]; /* the first word of the reply, such as OOM */
    uint32_t slot;
    Text text;
} OperationFailure;

typedef struct VerdictOperation {
    RunOperation run;
    OperationStatus status;
    OperationFailure failure;
    bool is_taken_over; /* it has failed, but a later migration has done all that it had left */
} VerdictOperation;

/* A zero-initialized Verdict is empty. */
typedef struct Verdict {
    Stretch period;
    ClientImpact impact;

    /* The slots at the end (unserved.h). The counts are 0 without a cluster, or if the trace lacks its node tables. */
    bool knows_slots;
    uint64_t readable[UNSERVED_WORDS], writable[UNSERVED_WORDS], open[UNSERVED_WORDS];
    uint32_t unreadable_slots, unwritable_slots, open_slots;
    uint32_t vacant_slots; /* no running primary claims them */
    SlotResult refusal;    /* what a write to the first unserved slot gets, and from which host */

    /* The longest time without interruption in which a slot was unserved or a client had an outage. `counted_outage`
     * leaves out the time in which nodes save and load for a restart of all; so does `ongoing`, which ends with the
     * run. */
    Stretch longest_outage, counted_outage;
    SimSpan ongoing;

    /* What clients can no longer read, if the impact knows it: no copy remains, or one that they do not see. */
    MissingData lost, hidden;
    /* How much of that can be the writes of the last second before a crash, which no replica need have (§10.5). */
    MissingData last;
    bool knows_evictions, has_evicted; /* a trace records only whether there were any */
    uint64_t
        baseline_evictions; /* of the same period with only the clients, if over EVICTIONS_FEW */

    ARRAY_OF(VerdictOperation) operations; /* those that ran during the period */

    bool has_diagnosis;
    Diagnosis
        diagnosis; /* of the end: its causes, its outlook, and the least harmful repair first */
    Diagnosis outage_diagnosis; /* of the middle of `counted_outage` */
} Verdict;

#define EVICTIONS_FEW 10U

/* Replaces *out, which must be zeroed or hold an earlier result. Any branch leaves the simulator as it was. */
void verdict_judge(Verdict *out, const VerdictSubject *subject, uint32_t parts);
/* Does the same for only the slots at this moment, without reading the trace. */
void verdict_judge_slots(Verdict *out, const Sim *sim);
void verdict_deinit(Verdict *verdict);

/* Returns whether there is an outage, a failed request, missing or evicted data, an open slot or a failed operation. */
bool verdict_has_harm(const Verdict *verdict);
/* Returns the last failed operation that was neither taken over nor repeated successfully; else nullptr. */
const VerdictOperation *verdict_failed_operation(const Verdict *verdict);
/* Returns the least harmful repair that has worked on a branch, or nullptr. Among equals, a riskless one wins. */
const Repair *verdict_repair(const Verdict *verdict);

/* --- verdict_format.c --- */

/* Returns whether there is anything to report: harm, or requests without it. */
bool verdict_has_summary(const Verdict *verdict);
/* Appends a line such as "outage 7.1 s; 270 of 10000 requests failed; 0 writes discarded; 1 open slot". */
void verdict_append(const Verdict *verdict, Text *out);
/* Adds the member "outcome" to a JSON object, and returns it (docs/reference/results.md#outcome). */
struct cJSON *verdict_add_json(const Verdict *verdict, struct cJSON *object);

#endif
