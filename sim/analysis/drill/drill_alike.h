/* drill_alike.h -- This module groups equivalent failures, so that a drill plays only one of each group, its *model*,
 * and infers the results of the others.
 *
 * Two crashes of nodes, pairs or machines are equivalent if the shards that they hit can be matched node by node, so
 * that the following are the same (docs/howto/drill.md):
 *   1. the role and the traits of each node, and whether it runs and whether it crashes;
 *   2. which nodes of a shard share a machine or a zone;
 *   3. which of the crashing nodes share a machine or a zone.
 * The same matching translates the node names in the model's results. Failures of a zone or of the whole cluster are
 * always played. */
#ifndef ANALYSIS_SWEEP_DRILL_ALIKE_H
#define ANALYSIS_SWEEP_DRILL_ALIKE_H

#include "sim/analysis/drill/drill.h"

/* For each group of the plan, its model; a played group is its own. */
typedef ARRAY_OF(uint32_t) DrillModels;

/* Replaces *models, and returns how many failures are inferred. */
uint32_t drill_find_models(const DrillCluster *cluster, const SweepPlan *plan, DrillModels *models);
/* Returns a hash of everything in the cluster on which drill_find_models depends. */
uint64_t drill_layout(const DrillCluster *cluster);

/* Adds a result line for each failure whose model has results, from the worst of the model's seeds. `results` must be
 * sorted and contain no inferred line; it is sorted again afterwards. */
void drill_infer(const DrillCluster *cluster, const SweepPlan *plan, const DrillModels *models,
                 SweepResults *results);
bool drill_line_is_inferred(const SweepLine *line);

#endif
