/* drill_alike.h -- This module groups equivalent failures, so that a drill plays only one of each group, its *model*,
 * and infers the results of the others.
 *
 * Two crashes of nodes, pairs or machines are equivalent if the shards that they hit can be matched node by node, so
 * that the following are the same (docs/howto/twin.md):
 *   1. the role and the traits of each node, and whether it runs and whether it crashes;
 *   2. which nodes of a shard share a machine or a zone;
 *   3. which of the crashing nodes share a machine or a zone.
 * The same matching translates the node names in the model's results. Failures of a zone or of the whole cluster are
 * always played. */
#ifndef ANALYSIS_SWEEP_DRILL_ALIKE_H
#define ANALYSIS_SWEEP_DRILL_ALIKE_H

#include "sim/analysis/drill/drill.h"

/* For each failure of the plan, the index of the equivalent failure that is played for it; its own if it is played. */
typedef ARRAY_OF(uint32_t) DrillModels;

/* Fills *models with the failure that is played for each failure of the plan. Returns how many need not be played. */
uint32_t drill_find_models(const DrillCluster *cluster, const SweepPlan *plan, DrillModels *models);
/* Returns a hash of all that decides which failures are equivalent, such as the nodes' roles, zones and machines. */
uint64_t drill_layout(const DrillCluster *cluster);

/* Adds a result for each failure that was not played, copied from the worst run of the equivalent one that was.
 * `results` must be sorted and contain no such copies yet; it is sorted again afterwards. */
void drill_infer(const DrillCluster *cluster, const SweepPlan *plan, const DrillModels *models,
                 SweepResults *results);
bool drill_line_is_inferred(const SweepLine *line);

#endif
