/* drill.h -- a drill (docs/howto/drill.md): one failure after the other, each with many seeds, and which weak places
 * of the cluster explain what was not survived. A drill is a sweep whose groups are the failures: setting `fault`.
 *
 * The runs tell their causes as words (lua/api/drill.lua); here they are joined to places. */
#ifndef ANALYSIS_SWEEP_DRILL_H
#define ANALYSIS_SWEEP_DRILL_H

#include "sim/analysis/sweep/plan.h"

#define DRILL_NONE       UINT32_MAX
#define DRILL_PLACES_MAX 60u /* more are counted, and not told apart */

/* name on the command line, what it is called in a table, is it tried when nothing is said */
#define DRILL_KINDS_TABLE(V)                                                                       \
    V(DRILL_ZONES, "zones", "One zone is lost", true)                                              \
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

/* --- the cluster before any fault --- */

typedef struct DrillNode {
    char name[24], zone[24];
    uint32_t shard; /* from 0; DRILL_NONE: it copies nobody and owns nothing */
    bool is_primary, runs;
    uint32_t slots, keys;
} DrillNode;

typedef struct DrillCluster {
    ARRAY_OF(DrillNode) nodes;
    uint32_t shards;
} DrillCluster;

void cluster_write(const DrillCluster *cluster, Text *out); /* as JSON */
bool cluster_read(DrillCluster *cluster, const char *text, Error *err);
void cluster_deinit(DrillCluster *cluster);

/* Gives the plan a group for each failure of these kinds. */
void drill_plan(const DrillCluster *cluster, uint32_t kinds, SweepPlan *plan);

/* --- what came out --- */

typedef struct DrillFault { /* by group of the plan */
    DrillKind kind;
    uint32_t nodes[2];     /* who dies; of a zone the first one in it; DRILL_NONE */
    uint32_t runs, failed; /* so far */
    double longest;        /* without service of some slot, in seconds */
    uint32_t slots;        /* the most that had no owner at the end */
    bool is_back;          /* all slots were served again, in every run */
    uint64_t seed;         /* of the first run, or of the first that was not survived */
    double at;             /* when the failure happens in it, in seconds */
    uint64_t places;       /* that explain it, a bit each */
} DrillFault;

typedef enum PlaceKind {
    PLACE_MAJORITY,  /* what is lost together is a majority of the primaries */
    PLACE_ZONE,      /* a whole shard is in one zone */
    PLACE_ALONE,     /* a primary without a working replica */
    PLACE_OPEN,      /* a half-moved slot */
    PLACE_STUCK,     /* a replica that did not take over */
    PLACE_KEYS,      /* a replica that did not have all */
    PLACE_WRITES,    /* acknowledged writes were lost */
    PLACE_OPERATOR,  /* the work itself was refused */
    PLACE_ADDRESSES, /* nobody finds the others */
    PLACE_OTHER,     /* any other cause of the diagnosis */
    PLACE_UNSAVED,   /* what was not on a disk */
    PLACE_SHARD,     /* primary and replicas die together: no cluster survives that */
    PLACE_HALF,      /* two primaries that are half of all: the same */
    PLACE_KINDS
} PlaceKind;

typedef struct WeakPlace {
    PlaceKind kind;
    char words[200]; /* the cause behind its first word: "n6 n36" */
    uint32_t nodes[2];
    uint32_t faults, single;       /* failures that it explains; without those of two nodes */
    uint32_t fault;                /* the group of the first one */
    uint32_t slots, keys, refused; /* the most that one run has lost */
} WeakPlace;

/* No cluster with so many replicas can survive it. */
static inline bool place_is_usual(const WeakPlace *place)
{
    return place->kind == PLACE_SHARD || place->kind == PLACE_HALF;
}

typedef struct DrillRow { /* failures of one kind */
    uint32_t tried, survived, runs;
    double longest; /* of those that were survived */
    uint64_t places;
} DrillRow;

typedef struct Drill {
    const DrillCluster *cluster; /* borrowed */
    ARRAY_OF(DrillFault) faults;
    ARRAY_OF(WeakPlace) places; /* the worst first; those that are usual last */
    uint32_t weak;              /* so many are not usual */
    DrillRow rows[DRILL_KINDS];
    uint32_t broken;      /* runs without a result: endless, crashed, a mistake of the script */
    char broken_why[200]; /* of the first */
    uint32_t pending; /* runs that were survived, with client requests still pending at the end */
    uint32_t last_writes; /* runs that lost writes of the last moment before a primary died */
} Drill;

/* Sums up the runs so far; `results` are sorted. */
void drill_read(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan,
                const SweepResults *results);
void drill_deinit(Drill *drill);
/* "n1 and n31 die together" */
void drill_fault_text(const Drill *drill, const DrillFault *fault, Text *out);

/* drill_words.c: a weak place for people. `what` is one or two sentences, `command` may stay empty. */
void place_title(const Drill *drill, const WeakPlace *place, Text *out);
void place_what(const Drill *drill, const WeakPlace *place, Text *out);
void place_help(const Drill *drill, const WeakPlace *place, Text *out);
void place_command(const Drill *drill, const WeakPlace *place, Text *out);

#endif
