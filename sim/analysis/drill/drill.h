/* drill.h -- A drill injects one failure at a time, each with many seeds, and finds the *weak places* of the cluster
 * that explain the failures that it did not survive (docs/howto/twin.md).
 *
 * A drill is a sweep with one group for each failure, given by the setting `fault`. Each run has an outcome with
 * its causes (drill_outcome.h); this module plans the failures and merges those causes into weak places.
 *
 * A drill *during* an operation has one group for each part that a node can play in it. The undisturbed run of each
 * seed chooses the nodes and moments for the other runs of that seed (lua/api/drills/during.lua). */
#ifndef ANALYSIS_SWEEP_DRILL_H
#define ANALYSIS_SWEEP_DRILL_H

#include "sim/analysis/sweep/plan.h"
#include "sim/base/slice.h"
#include "sim/base/text/ip.h"

struct cJSON;

#define DRILL_NONE       UINT32_MAX
#define DRILL_OUTAGE_MAX (60 * SIM_SEC) /* a longer outage fails a run, even if it ends */
#define DRILL_ID_SIZE    24
#define DRILL_FAULT_SIZE 48
#define DRILL_TEXT_SIZE  400

/* The columns: enumerator, name on the command line, title in tables, and whether the kind is tried by default. */
#define DRILL_KINDS_TABLE(V)                                                                       \
    V(DRILL_ZONES, "zones", "One zone is lost", true)                                              \
    V(DRILL_MACHINES, "machines", "One machine is lost", true)                                     \
    V(DRILL_NODES, "nodes", "One node crashes", true)                                              \
    V(DRILL_RESTART, "restart", "All nodes restart at once", true)                                 \
    V(DRILL_ROLLING, "rolling", "Rolling restart", true)                                           \
    V(DRILL_ADDRESSES, "addresses", "All restart with new addresses", false)                       \
    V(DRILL_POWER, "power", "All machines lose power", false)                                      \
    V(DRILL_PAIRS, "pairs", "Two nodes crash at once", true)                                       \
    /* The kinds of a drill during an operation. */                                                \
    V(DRILL_UNDISTURBED, "undisturbed", "No failure", true)                                        \
    V(DRILL_SOURCE, "source", "The source crashes", true)                                          \
    V(DRILL_TARGET, "target", "The target crashes", true)                                          \
    V(DRILL_REPLICA, "replica", "A replica of either crashes", true)                               \
    V(DRILL_CHANGED, "changed", "The node being changed crashes", true)                            \
    V(DRILL_PRIMARY, "primary", "That node's primary crashes", true)                               \
    V(DRILL_BYSTANDER, "bystander", "Another primary crashes", true)                               \
    V(DRILL_TOOL, "tool", "The tool is killed", true)
#define DRILL_NAME(name, word, title, usual) name,
typedef enum DrillKind { DRILL_KINDS_TABLE(DRILL_NAME) DRILL_KINDS } DrillKind;
#undef DRILL_NAME

const char *drill_kind_word(DrillKind kind);
const char *drill_kind_title(DrillKind kind);
/* Parses a list such as "zones,restart" into one bit for each DrillKind; NULL selects the default kinds. Returns false
 * and sets *err for an unknown word. */
[[nodiscard]] bool drill_read_kinds(const char *words, uint32_t *kinds, Error *err);
/* The same for the parts in an operation. The result always includes DRILL_UNDISTURBED. */
[[nodiscard]] bool drill_read_parts(const char *words, uint32_t *kinds, Error *err);
/* Sets a bit in *kinds for each of `names` in the comma-separated `words`. Fails and sets *err on any other word. */
[[nodiscard]] bool drill_read_names(const char *words, const char *const *names, uint32_t count,
                                    uint32_t *kinds, Error *err);

/* --- the cluster before any fault --- */

typedef struct DrillNode {
    char name[24], zone[24];
    char machine[IP_TEXT_SIZE]; /* its IP address */
    uint32_t shard;             /* numbered from 0; DRILL_NONE for a primary without slots */
    bool is_primary, runs;
    uint32_t slots, keys;
    uint64_t traits; /* a hash of the node's version, settings and health; 0 in older files */
} DrillNode;

typedef enum DrillState {
    DRILL_UNCHECKED, /* the results are from an older Slotscope, which did not check the health */
    DRILL_HEALTHY,
    DRILL_AT_RISK,  /* every request succeeds, but the diagnosis has found problems */
    DRILL_DEGRADED, /* some requests fail */
    DRILL_DOWN,     /* the cluster is down already, so no failure is tried */
    DRILL_STATES
} DrillState;

const char *drill_state_word(DrillState state);

typedef struct DrillNote {
    char id[24]; /* the ID of a diagnosed cause, or the name of a kind of failure */
    char text[400];
} DrillNote;

typedef ARRAY_OF(DrillNote) DrillNotes;

void drill_note(DrillNotes *notes, const char *id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

typedef struct DrillCluster {
    ARRAY_OF(DrillNode) nodes;
    uint32_t shards;
    uint32_t other_primaries; /* primaries with slots in other clusters of the scenario */
    DrillState state;
    DrillNotes findings; /* the problems found before any failure, the most important first */
    /* The scope of the drill: what it did not try, and why. */
    DrillNotes untried;
    DrillNotes unknown; /* the results that the twin cannot give; each makes the drill incomplete */
    DrillNotes rdb;     /* the path of each file of --rdb, with a hash of its contents as the ID */
    uint64_t runs;      /* the runs planned, if equivalent failures are played only once; else 0 */
    /* The failures are injected during the scenario's operations, and the fields above describe the cluster before. */
    bool is_during;
    char releases[112];      /* "Redis 8.12.2"; empty in older folders */
    bool is_release_assumed; /* the twin's input named none */
    char method
        [32]; /* how the operation moves slots, such as "key by key"; empty if it moves none */
} DrillCluster;

void cluster_write(const DrillCluster *cluster, Text *out); /* as JSON */
/* Adds the cluster's health before any failure, its known problems, and the untried failures to the JSON object. */
void cluster_add_scope(const DrillCluster *cluster, struct cJSON *root);
[[nodiscard]] bool cluster_read(DrillCluster *cluster, const char *text, Error *err);
void cluster_deinit(DrillCluster *cluster);
uint32_t cluster_find_node(const DrillCluster *cluster, const char *name, size_t size);
bool cluster_has_same_data(const DrillCluster *a, const DrillCluster *b); /* from --rdb */
/* Counts the running replicas of a shard. */
uint32_t cluster_count_replicas(const DrillCluster *cluster, uint32_t shard);

/* Replaces the groups of the sweep plan with one for each failure of these kinds that the cluster can have. */
void drill_plan(const DrillCluster *cluster, uint32_t kinds, SweepPlan *plan);
/* Whether there are several machines, and one of them has several running nodes. */
bool drill_has_shared_machine(const DrillCluster *cluster);
bool drill_has_lone_primary(const DrillCluster *cluster); /* with slots, and no running replica */
/* Adds a note to cluster->untried for each of these kinds that does not apply to the cluster, with the reason. */
void drill_note_inapplicable(DrillCluster *cluster, uint32_t kinds);

/* The field `end` of a run that was not played, because no node has its part with that seed. */
#define DRILL_SKIPPED "skipped"

/* Returns whether `line` is the result of an undisturbed run. It is not if the scenario reads the setting `fault`. */
bool drill_line_is_undisturbed(const char *line);
/* Appends the setting `fault` that the undisturbed run in `line` has chosen for a part; false if it has none. */
bool drill_chosen_fault(const char *line, const char *part, Text *out);

/* --- what came out --- */

/* The maximum client impact over several runs (sim/analysis/metrics/impact.h). */
typedef struct DrillImpact {
    double outage, failed, discarded;
    bool is_partial; /* an older run lacks the counts; its `outage` is the longest unserved time */
    bool is_open;    /* the outage of a client had not ended when the run did */
} DrillImpact;

typedef struct DrillExample { /* a run that can be shown */
    uint64_t seed;
    double at; /* the time of its failure, in seconds */
    char fault
        [DRILL_FAULT_SIZE]; /* during an operation, its setting `fault`, such as "n1 at 2.5s"; else "" */
} DrillExample;

typedef struct DrillCounts { /* how many runs during an operation had each outcome */
    uint32_t down, long_outage, lost, open, stopped, evicting;
} DrillCounts;

typedef struct DrillFault { /* one failure of a drill, with the results of its runs */
    DrillKind kind;
    /* The one or two nodes that crash, or one node of the zone or machine that fails. Unused entries are DRILL_NONE. */
    uint32_t nodes[2];
    uint32_t runs, failed; /* runs with a result (an inferred one is 1), and those not survived */
    uint32_t broken;       /* runs that gave no result; not included in `runs` */
    uint32_t skipped;      /* seeds with which no node has this part in the operation */
    bool is_inferred;
    char model[IP_TEXT_SIZE + 8]; /* the equivalent failure whose results this one copies */
    double longest;               /* the longest outage without interruption, in seconds */
    DrillImpact impact;           /* during an operation, only of the runs that do not stay down */
    uint32_t slots;               /* the maximum number of slots without an owner at the end */
    bool is_back;                 /* all slots were served again, in every run */
    DrillExample example;         /* the first run that was not survived, or else the first run */
    DrillCounts counts;
    double took; /* the longest time of the undisturbed operations, in seconds */
    double evicted_keys;
    double memory_percent;     /* of the fullest primary after them; 0 without a limit */
    ARRAY_OF(uint32_t) places; /* indexes of the weak places that explain the failure */
} DrillFault;

/* Returns the text that names the group's failure to the scenario, such as "n1 n4" or "zone a": its setting `fault`. */
const char *drill_fault_value(const SweepGroup *group);
/* Returns the failure that a value of the setting `fault` describes, without any results yet. */
DrillFault drill_fault_of(const DrillCluster *cluster, const char *value);
/* Returns whether the failure crashes this node. Failures of the whole cluster return false. */
bool drill_fault_hits(const DrillCluster *cluster, const DrillFault *fault, uint32_t node);
/* Counts the primaries with slots that the failure crashes, or all of them if `fault` is NULL. */
uint32_t drill_count_voters(const DrillCluster *cluster, const DrillFault *fault);

static inline bool fault_is_survived(const DrillFault *fault)
{
    return fault->runs > 0 && fault->failed == 0 && fault->broken == 0;
}

/* The kinds of weak place, the worst first: enumerator, and its name in JSON. */
#define PLACE_KINDS_TABLE(V)                                                                       \
    V(PLACE_UNDISTURBED, "undisturbed") /* the operation fails without any failure */              \
    V(PLACE_OUTAGE, "outage")    /* the cluster stays down after a failure during the operation */ \
    V(PLACE_LOSS, "loss")        /* data is lost during the operation */                           \
    V(PLACE_LONG, "long-outage") /* an outage during the operation ends too late */                \
    V(PLACE_EVICTION, "eviction")   /* nodes evict keys that they would otherwise keep */          \
    V(PLACE_DOWN, "down")           /* slots are not served before the failure */                  \
    V(PLACE_MAJORITY, "majority")   /* a majority of the primaries is lost at once */              \
    V(PLACE_MACHINE, "machine")     /* a whole shard is on one machine */                          \
    V(PLACE_ZONE, "zone")           /* a whole shard is in one zone */                             \
    V(PLACE_ALONE, "alone")         /* a primary without a working replica */                      \
    V(PLACE_OPEN, "open")           /* a half-moved slot */                                        \
    V(PLACE_STUCK, "stuck")         /* a replica that did not take over */                         \
    V(PLACE_REFUSES, "refuses")     /* a node owns its slots, but requests to it fail */           \
    V(PLACE_CLIENT, "client")       /* all slots are served, but a client does not recover */      \
    V(PLACE_KEYS, "keys")           /* a replica lacks keys of its primary */                      \
    V(PLACE_WRITES, "writes")       /* acknowledged writes were lost */                            \
    V(PLACE_OPERATOR, "operator")   /* the administrative operation itself fails */                \
    V(PLACE_ADDRESSES, "addresses") /* the nodes do not find each other */                         \
    V(PLACE_ELECTION, "election")   /* a replica loses an election, and retries too late */        \
    V(PLACE_OTHER, "other")         /* any other cause of the diagnosis */                         \
    V(PLACE_UNSAVED, "unsaved")     /* data that was not on disk was lost */                       \
    V(PLACE_EXPECT, "expect")       /* an expectation of the scenario itself */                    \
    V(PLACE_DEGRADED, "degraded")   /* some requests fail before the failure */                    \
    V(PLACE_SHARD, "shard")         /* primary and replicas die together: unavoidable */           \
    V(PLACE_HALF, "half")           /* two of at most four primaries crash: unavoidable */         \
    V(PLACE_LEFT_OPEN, "left-open") /* an interrupted migration leaves a slot open: unavoidable */
#define PLACE_NAME(name, word) name,
typedef enum PlaceKind { PLACE_KINDS_TABLE(PLACE_NAME) PLACE_KINDS } PlaceKind;
#undef PLACE_NAME

const char *place_kind_word(PlaceKind kind);
PlaceKind place_kind_of(Slice word); /* PLACE_OTHER if it is unknown */

typedef struct DrillRepair {
    char title[200];             /* "" if there is no repair */
    char price[DRILL_TEXT_SIZE]; /* what it loses, and what to check first */
    double lost_keys;
} DrillRepair;

typedef struct WeakPlace {
    PlaceKind kind;
    char cause[DRILL_ID_SIZE];   /* as DrillCause.id */
    char words[DRILL_TEXT_SIZE]; /* the cause as a sentence, if its kind does not say all */
    uint32_t nodes[2], slot;
    /* How many failures this weak place explains, and how many of those are not crashes of two nodes at once. */
    uint32_t faults, single;
    uint32_t fault; /* index of the simplest failure that exposes this weakness, or DRILL_NONE */
    /* Of the worst run of `fault`: slots without an owner, further unserved slots, and missing data. */
    uint32_t slots, refused, keys, writes, evicted, evicted_anyway;
    double outage;    /* in seconds, if it was too long but has ended; else 0 */
    uint32_t kinds;   /* a bit for the DrillKind of each failure that it explains */
    bool is_inferred; /* the weak place appears only in results copied from equivalent failures */
    /* During an operation: the runs with this finding, the worst of them, and its repair. `harmful` is the most
     * costly repair that has worked in any of them. */
    DrillRepair repair, harmful;
    uint32_t runs;
    DrillExample example;
} WeakPlace;

struct DrillOutcome;
/* Raises the counts of a weak place to those of a run. */
void place_take_harm(WeakPlace *place, const struct DrillOutcome *outcome);

/* Returns whether the weak place is unavoidable: no cluster with these numbers of nodes survives the failure. */
static inline bool place_is_usual(const WeakPlace *place)
{
    return place->kind == PLACE_SHARD || place->kind == PLACE_HALF ||
           place->kind == PLACE_LEFT_OPEN;
}

typedef struct
    DrillRow { /* the summary of all failures of one kind; during an operation, of its runs */
    uint32_t tried, survived, inferred;
    DrillImpact impact; /* the worst impact on clients among the failures that were survived */
} DrillRow;

typedef enum DrillVerdict {
    VERDICT_SURVIVES,
    VERDICT_FAILS,
    VERDICT_INCOMPLETE /* the drill has not finished, or nothing has failed but results are missing */
} DrillVerdict;

typedef struct Drill {
    const DrillCluster *cluster; /* borrowed */
    ARRAY_OF(DrillFault) faults;
    ARRAY_OF(WeakPlace) places; /* the worst first; the unavoidable ones last */
    uint32_t weak;              /* the number of weak places that are avoidable */
    DrillRow rows[DRILL_KINDS], total;
    uint64_t runs, runs_wanted; /* runs played so far, with or without a result, and runs planned */
    bool is_finished;
    bool has_failure; /* in the runs so far */
    DrillVerdict verdict;
    uint32_t broken;      /* runs without a result: timed out, crashed, or with a script error */
    char broken_why[200]; /* why the first run without a result has none */
    bool has_timed_out;   /* the first run without a result reached its time limit */
    uint32_t last_writes; /* runs that lost writes from just before a primary died */
} Drill;

/* Fills *drill with the failures and weak places that the runs so far show. `results` must be sorted. */
void drill_read(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan,
                const SweepResults *results);
/* Begins the summary of a drill in progress; call drill_add_run after each run. Only `faults` and `places` are kept up
 * to date, and the weak places stay in the order in which they were found. */
void drill_begin(Drill *drill, const DrillCluster *cluster, const SweepPlan *plan);
void drill_add_run(Drill *drill, const SweepLine *line);
void drill_deinit(Drill *drill);

/* Returns the run that shows a weak place, or NULL if it exists before any failure. */
const DrillExample *drill_place_example(const Drill *drill, const WeakPlace *place);
/* Fills `settings` with those of an example of failure `fault`, and returns their number. They point into both. */
uint32_t drill_example_settings(const SweepPlan *plan, uint32_t fault, const DrillExample *example,
                                RunSetting settings[RUN_SETTINGS_MAX]);
/* Appends the shell command that repeats an example with `verb`, such as "view". */
void drill_example_command(const SweepPlan *plan, uint32_t fault, const DrillExample *example,
                           const char *verb, const char *path, Text *out);

/* Appends the name of a failure, such as "n1 and n31 crash at once". */
void drill_fault_text(const Drill *drill, const DrillFault *fault, Text *out);
/* Appends whether the operation of a drill succeeds when no failure is injected. */
void drill_undisturbed_text(const Drill *drill, Text *out);
void drill_verdict_text(const Drill *drill, Text *out); /* one sentence */
/* These functions append a weak place's title, its description, its remedy, a command, and a repair to avoid. The
 * last three may be empty. */
typedef void PlaceWords(const Drill *drill, const WeakPlace *place, Text *out);
PlaceWords place_title, place_what, place_help, place_command, place_avoid;

#endif
