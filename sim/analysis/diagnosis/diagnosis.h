/* diagnosis.h -- A Diagnosis explains the state of a cluster: what clients experience, why, whether the cluster will
 * recover by itself, and what would help (docs/howto/explain.md).
 *
 * Sentences use the markup of narration: *n1* is a node, and `x` is a key or a command. */
#ifndef DIAGNOSIS_DIAGNOSIS_H
#define DIAGNOSIS_DIAGNOSIS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/world/sim.h"

typedef enum CauseKind {
#define CAUSE(NAME, id, rule) CAUSE_##NAME,
#include "sim/analysis/diagnosis/causes/causes.def" /* id: "too-few-voters"; rule: "§5.9" of the protocol */
#undef CAUSE
    CAUSE_KIND_COUNT
} CauseKind;

typedef enum DefectKind {
    DEFECT_NONE,
#define DEFECT(NAME, id, affected) DEFECT_##NAME,
#include "sim/analysis/diagnosis/causes/defects.def"
#undef DEFECT
    DEFECT_KIND_COUNT
} DefectKind;

typedef ARRAY_OF(HostId) Hosts;

typedef struct Cause {
    CauseKind kind;
    Hosts hosts;      /* the nodes concerned, the subject first; see causes.def */
    Text text;        /* one or two short sentences */
    bool is_decisive; /* requests fail because of it, or it prevents or delays a recovery */
    bool lasts;       /* the cause does not end without intervention */
    /* This many `hosts` at the end are subjects of omitted causes of the same kind. */
    uint32_t more;
    uint16_t slot; /* for CAUSE_OPEN_SLOT and CAUSE_IMPORT_BLOCKED */

    DefectKind defect; /* the known defect that has led to the cause, or endangers its repair */
    Text defect_text;  /* names that defect, and gives the evidence */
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
    OUTLOOK_HEALTHY,  /* there is no cause */
    OUTLOOK_RECOVERS, /* every slot will be served; recovers_in is 0 if that is so already */
    OUTLOOK_STAYS,    /* some slot will not be served, even if it still is now */
    OUTLOOK_UNKNOWN
} Outlook;

/* The primaries with slots, divided by whether they can vote. Set only if a cause depends on their number. */
typedef struct Quorum {
    Hosts able, unable;
    uint32_t needed; /* votes needed; 0 if no cause depends on them */
} Quorum;

/* One step of a repair. To apply a repair, pass the `lua` of all its steps to script_do at once, in order; the line of
 * a later step waits for its own time. No step contains a password. */
typedef struct RepairStep {
    SimSpan after; /* since the start of the repair */
    HostId host;   /* HOST_NONE for a change to the network */
    Text command;  /* as an operator types it: "redis-cli -h 10.0.0.5 CLUSTER FAILOVER TAKEOVER" */
    Text lua;      /* the line that does the same in a scenario, valid for script_do */
} RepairStep;

typedef struct Repair {
    Text title; /* for a button: "Restart *n1*" */
    ARRAY_OF(RepairStep) steps;
    Text commands;    /* the commands of all steps, with the pauses between them */
    Text lua;         /* the steps as lines of a scenario; empty for a real cluster */
    Text script;      /* a shell script of the steps and their checks; stops at the first failure */
    bool calls_redis; /* the script connects to Redis, so it needs the operator's credentials */
    bool is_tested;   /* the repair has worked on a branch of the run */
    bool had_keys;    /* that branch had keys; otherwise it proves nothing about loss */
    SimSpan takes;    /* how long the repair took on that branch */
    Text loss;        /* a sentence about what the repair would lose; empty if nothing */
    Text warning;     /* what to check before it is applied; may be empty */
} Repair;

typedef struct Diagnosis {
    SimTime time;
    Impact impact;
    Text clients;           /* "Every request fails, even at *n3*." */
    ARRAY_OF(Cause) causes; /* the most important first; none if the cluster is healthy */
    Quorum quorum;
    Outlook outlook;
    SimSpan recovers_in; /* an estimate; only for OUTLOOK_RECOVERS */
    bool needs_repair;   /* a cause will remain, whether or not clients notice it */
    bool is_at_risk;     /* a serving primary will be suspected at some random time */
    /* A primary that serves reports its old address, so a new client that asks it misses its slots. */
    bool has_misleading_owner;
    Text forecast;            /* "This cluster will not recover by itself." */
    ARRAY_OF(Repair) repairs; /* alternatives, the least harmful first; each is enough by itself */
} Diagnosis;

/* These two diagnose the state without simulating anything. The bit set `hosts` selects one of several clusters; if it
 * is NULL, the cluster with the most slots is diagnosed. They replace *out, which must be zeroed or hold an earlier
 * result, and leave `repairs` empty. diagnose_trace uses the state after record `seq`, at a `time` before the next
 * record. */
void diagnose_sim(Diagnosis *out, Sim *sim, const uint64_t *hosts);
void diagnose_trace(Diagnosis *out, const Trace *trace, uint64_t seq, SimTime time,
                    const uint64_t *hosts);
/* Like diagnose_sim, but lists every cause instead of at most three of each kind (see Cause.more). */
void diagnose_sim_in_full(Diagnosis *out, Sim *sim, const uint64_t *hosts);

/* Tries repairs on branches of the run, and adds those that work. The simulator and its trace are restored
 * afterwards. */
void diagnosis_test_repairs(Diagnosis *diagnosis, Sim *sim, const uint64_t *hosts);
/* Adds the likely repairs, marked as untested. Use it when there is no simulator to branch from. */
void diagnosis_suggest_repairs(Diagnosis *diagnosis, const Trace *trace, uint64_t seq,
                               const uint64_t *hosts);

/* Updates the outlook after the caller has added a lasting cause that makes no request fail. */
void summarize_lasting_cause(Diagnosis *out);

bool diagnosis_is_healthy(const Diagnosis *diagnosis);
/* Whether a cause will remain without intervention; otherwise no repair is offered. */
bool diagnosis_wants_repair(const Diagnosis *diagnosis);
const char *cause_id(CauseKind kind);
const char *cause_rule(CauseKind kind);
const char *defect_id(DefectKind defect);               /* NULL for DEFECT_NONE */
void cause_append_plain(const Cause *cause, Text *out); /* its text without markup */
void diagnosis_deinit(Diagnosis *diagnosis);

#endif
