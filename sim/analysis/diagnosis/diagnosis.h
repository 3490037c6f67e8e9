/* diagnosis.h -- A Diagnosis explains the state of a cluster: what clients experience, why, whether the cluster will
 * recover by itself, and what would help (docs/howto/explain.md).
 *
 * Sentences use the markup of narration: *n1* is a node, and `x` is a key or a command. */
#ifndef DIAGNOSIS_DIAGNOSIS_H
#define DIAGNOSIS_DIAGNOSIS_H

#include "sim/analysis/diagnosis/recorded/recorded.h"
#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/world/sim.h"

typedef enum CauseKind {
#define CAUSE(NAME, id, rule) CAUSE_##NAME,
#include "sim/analysis/diagnosis/causes/causes.def"
#undef CAUSE
    CAUSE_KIND_COUNT
} CauseKind;

typedef enum DefectKind {
    DEFECT_NONE,
#define DEFECT(NAME, ...) DEFECT_##NAME,
#include "sim/analysis/diagnosis/causes/defects.def"
#undef DEFECT
    DEFECT_KIND_COUNT
} DefectKind;

typedef ARRAY_OF(HostId) Hosts;

typedef struct Cause {
    CauseKind kind;
    Hosts hosts; /* the hosts involved, first the one that the cause is about (causes.def) */
    Text text;   /* the long form: one or two sentences */
    Text brief;  /* the short form: the sentence of `recorded`, or else the first one of `text` */
    RecordedCause
        recorded;       /* the cause's data; its form is RECORDED_NONE if only the model knows it */
    bool is_decisive;   /* the cause makes requests fail, or prevents or delays a recovery */
    bool lasts;         /* the cause does not end without intervention */
    bool is_later;      /* the cause does not exist yet, but has arisen on a branch of the run */
    bool has_last_copy; /* the replica `last_copy` may have the only copy of some data */
    HostId last_copy;
    /* The number of similar causes that were omitted for brevity. Their hosts are the last entries of `hosts`. */
    uint32_t more;
    uint16_t slot; /* the open slot, for CAUSE_OPEN_SLOT and CAUSE_IMPORT_BLOCKED */

    DefectKind defect; /* the known defect that has led to the cause, or endangers its repair */
    Text defect_text;  /* sentences that name the server defect and give the evidence for it */
} Cause;

typedef enum Impact {
    IMPACT_NONE,     /* every request succeeds, although there may be causes */
    IMPACT_DEGRADED, /* requests fail for some slots, for some clients, or only for writes */
    IMPACT_DOWN      /* every request fails */
} Impact;

/* What happens without intervention: faults stay in force, and crashed processes stay down.
 *
 * A slot is *served* if a running primary accepts reads and writes for it, every client machine of
 * the run reaches that primary at the address that it announces, and no abandoned migration has left
 * it open, so that multi-key requests can fail. A run without client machines is judged
 * from the majority side. So a cluster can recover during a partition, unless a client is on the
 * minority side. */
typedef enum Outlook {
    OUTLOOK_HEALTHY,  /* the diagnosis has found no fault */
    OUTLOOK_RECOVERS, /* every slot will be served; recovers_in is 0 if that is so already */
    OUTLOOK_STAYS,    /* some slot will not be served, even if it still is now */
    OUTLOOK_UNKNOWN
} Outlook;

/* Where an outlook comes from. SOURCE_STATE: the cluster is healthy and nothing is pending, so it needs no branch. */
typedef enum OutlookSource { SOURCE_MODEL, SOURCE_BRANCH, SOURCE_STATE } OutlookSource;

/* The primaries with slots, divided by whether they can vote. Set only if a cause depends on their number. */
typedef struct Quorum {
    Hosts able, unable;
    uint32_t needed; /* the votes that a failover needs; 0 if no cause is about a lack of votes */
} Quorum;

/* One step of a repair. To apply a repair to a run, pass the `lua` of all its steps to script_do at once, in order;
 * each of those lines waits by itself until its step is due. No step contains a password. */
typedef struct RepairStep {
    SimSpan after; /* when the step is due, counted from the start of the repair */
    HostId host;   /* the host on which the step acts; HOST_NONE for a change to the network */
    Text command;  /* as an operator types it: "redis-cli -h 10.0.0.5 CLUSTER FAILOVER TAKEOVER" */
    Text lua;      /* the step as one line of a scenario, which script_do can run */
} RepairStep;

/* The keys and acknowledged writes that clients cannot read, whether or not a copy remains. */
typedef struct MissingData {
    int64_t keys, writes;
} MissingData;

MissingData diagnosis_missing_data(const TraceState *state); /* of all hosts */

typedef struct Repair {
    Text title; /* for a button: "Restart *n1*" */
    ARRAY_OF(RepairStep) steps;
    Text commands;      /* the commands of all steps, with the pauses between them */
    Text lua;           /* the steps as lines of a scenario; empty for a real cluster */
    Text script;        /* a shell script of the steps and their checks, or else only comments */
    bool is_tested;     /* the repair has worked on a branch of the run */
    bool had_keys;      /* the test had keys; otherwise it proves nothing about data loss */
    uint32_t lost_keys; /* the keys that the test lost */
    MissingData change; /* in the test; negative where the repair has brought data back */
    SimSpan takes;      /* how long the repair took when it was tested on a branch */
    Text loss;          /* a sentence about what the repair would lose; empty if nothing */
    Text summary;       /* for a real cluster: the first part of `loss`, in about two lines */
    Text warning;       /* what to check before the repair is applied; may be empty */
} Repair;

typedef struct Diagnosis {
    SimTime time;
    Impact impact;
    Text clients;           /* what clients experience, such as "Every request fails." */
    ARRAY_OF(Cause) causes; /* the most important first; none if the cluster is healthy */
    /* What else the nodes have recorded about the causes. Only `recorded`, the texts and the hosts are set. */
    ARRAY_OF(Cause) reasons;
    Quorum quorum;
    Outlook outlook;
    OutlookSource source;
    SimSpan recovers_in; /* the time until every slot is served, for OUTLOOK_RECOVERS */
    bool needs_repair;   /* some fault will not end by itself, whether or not clients notice it */
    bool is_at_risk;     /* a serving primary will be flagged PFAIL at some random time */
    /* Some serving primary reports its own old address, so a new client that asks it cannot reach its slots. */
    bool has_misleading_owner;
    Text forecast;            /* the outlook as a sentence, such as "The cluster is healthy." */
    ARRAY_OF(Repair) repairs; /* for a run: alternatives, the least harmful first */
    bool knows_keys;          /* the run records lost keys; otherwise the next two are 0 */
    uint64_t lost_keys, keys_at_risk; /* the sums over the cluster's hosts (observed.h) */
    struct Future *future;            /* the last branch of diagnose_ahead, which it may reuse */
} Diagnosis;

/* Diagnoses the simulator's present state without advancing it, and leaves `repairs` empty. *out must be zeroed or hold
 * an earlier result. The bit set `hosts` selects one of several clusters (NULL: the one with the most slots).
 * diagnose_trace does the same for the state after record `seq`, at a `time` before the next record. */
void diagnose_sim(Diagnosis *out, Sim *sim, const uint64_t *hosts);
void diagnose_trace(Diagnosis *out, const Trace *trace, uint64_t seq, SimTime time,
                    const uint64_t *hosts);
/* Does as diagnose_trace for `state`, up to which `facts` has read, in a time that does not depend on the length of the
 * trace. It does not search the past for the known defect behind a cause. */
struct RunFacts;
void diagnose_facts(Diagnosis *out, const Trace *trace, struct RunFacts *facts,
                    const TraceState *state, SimTime time, const uint64_t *hosts);
/* Diagnoses the simulator's state and lists every cause, whereas diagnose_sim keeps at most three of each kind. */
void diagnose_sim_in_full(Diagnosis *out, Sim *sim, const uint64_t *hosts);

/* Budgets of simulated events for branches: about 1 s of CPU time, and what can run between two frames of a window. */
#define BRANCH_BUDGET       1500000
#define BRANCH_BUDGET_QUICK 150000
/* Does as diagnose_sim, but takes the outlook from a branch that runs on, unless that exceeds `budget` (0: always). The
 * branch has no script, so an unfinished operation sends no further command. Afterwards restores the simulator. */
void diagnose_ahead(Diagnosis *out, Sim *sim, const uint64_t *hosts, uint64_t budget);

/* Tries repairs on branches of the run, and adds those that work. Afterwards restores the simulator and its trace. */
void diagnosis_test_repairs(Diagnosis *diagnosis, Sim *sim, const uint64_t *hosts);
/* Adds the likely repairs, marked as untested. Use it when there is no simulator to branch from. */
void diagnosis_suggest_repairs(Diagnosis *diagnosis, const Trace *trace, uint64_t seq,
                               const uint64_t *hosts);

/* Updates the outlook after the caller has added a lasting cause that makes no request fail. */
void summarize_lasting_cause(Diagnosis *out);

static inline bool repair_has_script(const Repair *repair)
{
    return text_chars(&repair->script)[0] == '(';
}

bool diagnosis_is_healthy(const Diagnosis *diagnosis);
/* Returns whether some fault will not end by itself. Only then are repairs offered. */
bool diagnosis_wants_repair(const Diagnosis *diagnosis);
const char *cause_id(CauseKind kind);
const char *cause_rule(CauseKind kind);
const char *defect_id(DefectKind defect);                  /* NULL for DEFECT_NONE */
void diagnosis_append_plain(const Text *prose, Text *out); /* appends it without its markup */
void diagnosis_deinit(Diagnosis *diagnosis);

#endif
