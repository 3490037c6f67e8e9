/* drill.h -- a drill (docs/howto/drill.md): one failure after the other, each with many seeds, and which weak places
 * of the cluster explain what was not survived. A drill is a sweep whose groups are the failures: setting `fault`.
 *
 * The runs report their causes as words (lua/api/drill.lua); here they are joined to places.
 *
 *   drill_cluster.c  the cluster and the scope of its drill, as JSON
 *   drill_plan.c     which failures are tried, and why the others are not
 *   drill_alike.c    which failures are alike (drill_alike.h, drill_outline.h)
 *   drill_infer.c    the results that are inferred
 *   drill.c          the runs summed up by failure and by weak place
 *   drill_words.c    weak places and the verdict as sentences */
#ifndef ANALYSIS_SWEEP_DRILL_H
#define ANALYSIS_SWEEP_DRILL_H

#include "sim/analysis/sweep/plan.h"
#include "sim/base/text/ip.h"

struct cJSON;

#define DRILL_NONE UINT32_MAX

/* name on the command line, what it is called in a table, is it tried when nothing is said */
#define DRILL_KINDS_TABLE(V)                                                                       \
    V(DRILL_ZONES, "zones", "One zone is lost", true)                                              \
    V(DRILL_MACHINES, "machines", "One machine is lost", true)                                     \
    V(DRILL_NODES, "nodes", "One node crashes", true)                                              \
    V(DRILL_RESTART, "restart", "All nodes restart at once", true)                                 \
    V(DRILL_ROLLING, "rolling", "Rolling restart", true)                                           \
    V(DRILL_ADDRESSES, "addresses", "All restart with new addresses", false)                       \
    V(DRILL_POWER, "power", "All machines lose power", false)                                      \
    V(DRILL_PAIRS, "pairs", "Two nodes crash at once", true)
#define DRILL_NAME(name, word, title, usual) name,
typedef enum DrillKind { DRILL_KINDS_TABLE(DRILL_NAME) DRILL_KINDS } DrillKind;
#undef DRILL_NAME

const char *drill_kind_word(DrillKind kind);
const char *drill_kind_title(DrillKind kind);
/* "zones,restart" as a bit for each kind; NULL: the usual ones. False and *err for any other word. */
bool drill_read_kinds(const char *words, uint32_t *kinds, Error *err);
/* The same for a --faults with other names; it only adds bits. */
bool drill_read_names(const char *words, const char *const *names, uint32_t count, uint32_t *kinds,
                      Error *err);

/* --- the cluster before any fault --- */

typedef struct DrillNode {
    char name[24], zone[24];
    char machine[IP_TEXT_SIZE]; /* its IP address */
    uint32_t shard;             /* from 0; DRILL_NONE: it copies nobody and owns nothing */
    bool is_primary, runs;
    uint32_t slots, keys;
    uint64_t traits; /* a hash of its version, settings and condition; not in the JSON */
} DrillNode;

typedef enum DrillState {
    DRILL_UNCHECKED, /* in the folder of an older version */
    DRILL_HEALTHY,
    DRILL_AT_RISK,  /* every request succeeds, but there are findings */
    DRILL_DEGRADED, /* some requests fail */
    DRILL_DOWN,     /* no failure is tried */
    DRILL_STATES
} DrillState;

const char *drill_state_word(DrillState state);

typedef struct DrillNote {
    char id[24]; /* a cause of the diagnosis, or a kind of failure */
    char text[400];
} DrillNote;

typedef ARRAY_OF(DrillNote) DrillNotes;

void drill_note(DrillNotes *notes, const char *id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

typedef struct DrillCluster {
    ARRAY_OF(DrillNode) nodes;
    uint32_t shards;
    uint32_t other_primaries; /* with slots, in other clusters of the scenario */
    DrillState state;
    DrillNotes findings; /* the most important first */
    /* The scope of its drill: */
    DrillNotes untried;
    uint64_t runs; /* that a grouped drill plays; 0: every failure with every seed */
} DrillCluster;

void cluster_write(const DrillCluster *cluster, Text *out); /* as JSON */
/* Adds the state, the findings and what was not tried to a JSON object. */
void cluster_add_scope(const DrillCluster *cluster, struct cJSON *root);
bool cluster_read(DrillCluster *cluster, const char *text, Error *err);
void cluster_deinit(DrillCluster *cluster);
uint32_t cluster_find_node(const DrillCluster *cluster, const char *name, size_t size);
uint32_t cluster_count_replicas(const DrillCluster *cluster, uint32_t shard); /* that run */

/* Gives the plan a group for each failure of these kinds. */
void drill_plan(const DrillCluster *cluster, uint32_t kinds, SweepPlan *plan);
/* Whether there are several machines, and one of them has several running nodes. */
bool drill_has_shared_machine(const DrillCluster *cluster);
/* Notes what of these kinds does not apply to the cluster, and why. */
void drill_note_inapplicable(DrillCluster *cluster, uint32_t kinds);

/* --- what came out --- */

/* The highest of several runs (sim/analysis/metrics/impact.h). */
typedef struct DrillImpact {
    double outage, failed, discarded;
    bool is_known; /* false: an older folder, where `outage` is the longest time without service */
    bool is_open;  /* a client was still affected when the run ended */
} DrillImpact;

typedef struct DrillFault { /* by group of the plan */
    DrillKind kind;
    uint32_t nodes[2];     /* who dies; of a zone or a machine its first node; DRILL_NONE */
    uint32_t runs, failed; /* so far; an inferred result counts as one run */
    uint32_t broken;       /* further runs, without a result */
    bool is_inferred;
    char model[IP_TEXT_SIZE + 8]; /* the failure that was played in its place */
    double longest;               /* without service of some slot, in seconds */
    DrillImpact impact;
    uint32_t slots;            /* the most that had no owner at the end */
    bool is_back;              /* all slots were served again, in every run */
    uint64_t seed;             /* of the first run, or of the first that was not survived */
    double at;                 /* when the failure happens in it, in seconds */
    ARRAY_OF(uint32_t) places; /* that explain it */
} DrillFault;

/* The value of the setting `fault`. */
const char *drill_fault_value(const SweepGroup *group);
/* The failure with that value, before any run. */
DrillFault drill_fault_of(const DrillCluster *cluster, const char *value);
/* Whether the failure crashes this node; false for those of the whole cluster. */
bool drill_fault_hits(const DrillCluster *cluster, const DrillFault *fault, uint32_t node);

static inline bool fault_is_survived(const DrillFault *fault)
{
    return fault->runs > 0 && fault->failed == 0 && fault->broken == 0;
}

/* name, the first word of its cause (lua/api/drill.lua); the worst first */
#define PLACE_KINDS_TABLE(V)                                                                       \
    V(PLACE_DOWN, "down")           /* slots are not served before the failure */                  \
    V(PLACE_MAJORITY, "majority")   /* what is lost together is a majority of the primaries */     \
    V(PLACE_MACHINE, "machine")     /* a whole shard is on one machine */                          \
    V(PLACE_ZONE, "zone")           /* a whole shard is in one zone */                             \
    V(PLACE_ALONE, "alone")         /* a primary without a working replica */                      \
    V(PLACE_OPEN, "open")           /* a half-moved slot */                                        \
    V(PLACE_STUCK, "stuck")         /* a replica that did not take over */                         \
    V(PLACE_REFUSES, "refuses")     /* a node owns its slots, but requests to it fail */           \
    V(PLACE_KEYS, "keys")           /* a replica that did not have all */                          \
    V(PLACE_WRITES, "writes")       /* acknowledged writes were lost */                            \
    V(PLACE_OPERATOR, "operator")   /* the work itself was refused */                              \
    V(PLACE_ADDRESSES, "addresses") /* nobody finds the others */                                  \
    V(PLACE_ELECTION, "election")   /* a replica loses an election, and retries too late */        \
    V(PLACE_OTHER, "other")         /* any other cause of the diagnosis */                         \
    V(PLACE_UNSAVED, "unsaved")     /* what was not on a disk */                                   \
    V(PLACE_EXPECT, "expect")       /* an expectation of the scenario itself */                    \
    V(PLACE_DEGRADED, "degraded")   /* some requests fail before the failure */                    \
    V(PLACE_SHARD, "shard")         /* primary and replicas die together: unavoidable */           \
    V(PLACE_HALF, "half")           /* two primaries that are half of all: the same */
#define PLACE_NAME(name, word) name,
typedef enum PlaceKind { PLACE_KINDS_TABLE(PLACE_NAME) PLACE_KINDS } PlaceKind;
#undef PLACE_NAME

const char *place_kind_word(PlaceKind kind);

typedef struct WeakPlace {
    PlaceKind kind;
    char words[200]; /* the cause behind its first word: "n6 n36" */
    uint32_t nodes[2];
    uint32_t faults, single;       /* failures that it explains; without those of two nodes */
    uint32_t fault;                /* the plainest of them; DRILL_NONE: it needs no failure */
    uint32_t slots, keys, refused; /* the most that a run of that one has lost */
    uint32_t kinds;                /* of its failures, a bit each */
    bool is_inferred;              /* none of them was played */
} WeakPlace;

/* No cluster with so many replicas can survive it. */
static inline bool place_is_usual(const WeakPlace *place)
{
    return place->kind == PLACE_SHARD || place->kind == PLACE_HALF;
}

typedef struct DrillRow { /* failures of one kind */
    uint32_t tried, survived, inferred;
    DrillImpact impact; /* of those that were survived */
} DrillRow;

typedef enum DrillVerdict {
    VERDICT_SURVIVES,
    VERDICT_FAILS,
    VERDICT_INCOMPLETE /* nothing has failed, but results are missing */
} DrillVerdict;

typedef struct Drill {
    const DrillCluster *cluster; /* borrowed */
    ARRAY_OF(DrillFault) faults;
    ARRAY_OF(WeakPlace) places; /* the worst first; those that are usual last */
    uint32_t weak;              /* so many are not usual */
    DrillRow rows[DRILL_KINDS], total;
    uint64_t runs, runs_wanted; /* that are played, with or without a result */
    bool is_finished;
    DrillVerdict verdict;
    uint32_t broken;      /* runs without a result: endless, crashed, a mistake of the script */
    char broken_why[200]; /* of the first */
    bool has_timed_out;   /* the first reached its time limit */
    uint32_t pending; /* runs that were survived, with client requests still pending at the end */
    uint32_t last_writes; /* runs that lost writes of the last moment before a primary died */
} Drill;

/* Sums up the runs so far; `results` are sorted. */
void drill_read(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan,
                const SweepResults *results);
/* For a drill in progress: drill_begin, then drill_add_run for each run. Only the faults and the places are kept up to
 * date, and the places stay in the order in which they were found. */
void drill_begin(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan);
void drill_add_run(Drill *drill, const SweepLine *line);
void drill_deinit(Drill *drill);

/* "n1 and n31 crash at once" */
void drill_fault_text(const Drill *drill, const DrillFault *fault, Text *out);
void drill_verdict_text(const Drill *drill, Text *out); /* one sentence */
/* A weak place for people. `what` is one or two sentences; `help` and `command` may stay empty. */
typedef void PlaceWords(const Drill *drill, const WeakPlace *place, Text *out);
PlaceWords place_title, place_what, place_help, place_command;

#endif
