/* drill_scope.h -- A DrillScope decides which runs a drill plays: the kinds of failure, and the seeds. To save time,
 * one failure (the model) can stand for all that are alike. */
#ifndef CLI_DRILL_SCOPE_H
#define CLI_DRILL_SCOPE_H

#include "sim/analysis/drill/drill_alike.h"
#include "viz/os/options.h"

/* Ends the line of a run whose seed has given the cluster another layout than the one that was grouped. */
#define OTHER_LAYOUT ",\"layout\":\"other\"}"

typedef struct DrillScope {
    bool is_down;    /* the cluster is down before any failure, so none is played */
    bool is_grouped; /* one failure stands for similar ones; else each is played with every seed */
    DrillModels models;
    uint64_t rolling_seeds;
} DrillScope;

/* Chooses the failures to test, adds the runs of each to the plan, and lists the omitted ones in cluster->untried.
 * `unknown_persistence` is the result of script_unknown. */
[[nodiscard]] bool drill_scope_choose(DrillScope *scope, const CommandLine *line,
                                      const char *unknown_persistence, DrillCluster *cluster,
                                      SweepPlan *plan, Error *err);
/* Recovers the scope of a drill from its saved cluster and plan. */
void drill_scope_restore(DrillScope *scope, const DrillCluster *cluster, const SweepPlan *plan);
/* Returns whether a run had another layout than the one whose failures were grouped, so that the grouping is wrong. */
bool drill_layouts_differ(const SweepResults *results);
/* Turns off the grouping of similar failures: from now on, every failure is played with every seed. */
void drill_scope_widen(DrillScope *scope, DrillCluster *cluster);
bool drill_scope_has(const DrillScope *scope, const SweepPlan *plan, uint32_t group, uint64_t seed);
void drill_scope_deinit(DrillScope *scope);

#endif
