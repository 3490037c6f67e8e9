/* diagnosis.h -- explains the state of a cluster: what clients experience, why, whether it will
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
    Hosts hosts;      /* the nodes that it is about, the subject first (causes.def) */
    Text text;        /* one or two short sentences */
    bool is_decisive; /* requests fail because of it, or it prevents or delays a recovery */
    bool lasts;       /* it does not pass by itself */
    uint32_t more;    /* so many hosts at the end are the subjects of further cases */
    uint16_t slot;    /* of CAUSE_OPEN_SLOT and CAUSE_IMPORT_BLOCKED */

    DefectKind defect; /* that has led to it, or that endangers its repair */
    Text defect_text;  /* names that defect, and gives the evidence */
} Cause;

typedef enum Impact {
    IMPACT_NONE,     /* every request succeeds, although there may be causes */
    IMPACT_DEGRADED, /* some slots, some clients, or writes only */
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
    OUTLOOK_STAYS,    /* some slot will not be served, even if it still is */
    OUTLOOK_UNKNOWN
} Outlook;

/* The primaries with slots, when their number matters to a cause. */
typedef struct Quorum {
    Hosts able, unable;
    uint32_t needed; /* 0: it does not matter */
} Quorum;

/* A caller gives the lines of all steps to script_do at one moment, in order. The line of a later step
 * waits for its time by itself. No step contains a password. */
typedef struct RepairStep {
    SimSpan after; /* since the start of the repair */
    HostId host;   /* HOST_NONE: the network */
    Text command;  /* as an operator types it: "redis-cli -h 10.0.0.5 CLUSTER FAILOVER TAKEOVER" */
    Text lua;      /* the line that does the same in a scenario, valid for script_do */
} RepairStep;

typedef struct Repair {
    Text title; /* for a button: "Restart *n1*" */
    ARRAY_OF(RepairStep) steps;
    Text commands; /* of the steps, with the pauses between them */
    Text lua;      /* the same as lines of a scenario; empty for a real cluster */
    Text script;   /* for a shell: the steps with their checks, which stops at the first failure */
    bool calls_redis; /* the script does, so it needs the operator's credentials */
    bool is_tested;   /* it has worked on a branch of the run */
    bool had_keys;    /* without keys, that branch proves nothing about loss */
    SimSpan takes;    /* on that branch */
    Text loss;        /* a sentence about what it would lose; empty: nothing */
    Text warning;     /* what to check before it is applied; may be empty */
} Repair;

typedef struct Diagnosis {
    SimTime time;
    Impact impact;
    Text clients;           /* "Every request fails, even at *n3*." */
    ARRAY_OF(Cause) causes; /* the most important first; none if the cluster is healthy */
    Quorum quorum;
    Outlook outlook;
    SimSpan recovers_in; /* OUTLOOK_RECOVERS: an estimate */
    bool needs_repair;   /* a cause will remain, whether or not clients notice it */
    bool is_at_risk;     /* a cause will get a primary that serves suspected, at a random time */
    /* A primary that serves reports its old address, so a new client that asks it misses its slots. */
    bool has_misleading_owner;
    Text forecast;            /* "This cluster will not recover by itself." */
    ARRAY_OF(Repair) repairs; /* alternatives, the least harmful first; each is enough by itself */
} Diagnosis;

/* `hosts` has a bit for each node of one cluster among several; NULL: all nodes, of which the
 * cluster with the most slots is diagnosed. These two read the state and simulate nothing. They
 * replace *out, which must be zeroed or hold an earlier result, and leave `repairs` empty.
 * diagnose_trace takes the state after record `seq`, at a `time` before the next record. */
void diagnose_sim(Diagnosis *out, Sim *sim, const uint64_t *hosts);
void diagnose_trace(Diagnosis *out, const Trace *trace, uint64_t seq, SimTime time,
                    const uint64_t *hosts);
/* Those two list at most three causes of a kind (Cause.more); this one lists each. */
void diagnose_sim_in_full(Diagnosis *out, Sim *sim, const uint64_t *hosts);

/* repairs.c: tries repairs on branches of the run, and adds those that work. The simulator and its
 * trace end as they were. */
void diagnosis_test_repairs(Diagnosis *diagnosis, Sim *sim, const uint64_t *hosts);
/* Where no branch is possible: adds the likely repairs, marked as untested. */
void diagnosis_suggest_repairs(Diagnosis *diagnosis, const Trace *trace, uint64_t seq,
                               const uint64_t *hosts);

/* Completes a diagnosis for a lasting cause that was added to it, and that fails no request. */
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
