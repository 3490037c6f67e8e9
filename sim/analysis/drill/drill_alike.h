/* drill_alike.h -- failures that are alike, so that a drill plays one of them, their model, and infers the others.
 *
 * Two crashes of nodes, pairs or machines are alike if the shards that they hit can be matched node by node, so that
 * these are the same (docs/howto/drill.md):
 *   1. the role and the traits of each node, and whether it runs and whether it crashes;
 *   2. which nodes of a shard share a machine or a zone;
 *   3. which of the crashing nodes share a machine or a zone.
 * The same matching translates the node names in the model's results. Failures of a zone or of the whole cluster are
 * always played. */
#ifndef ANALYSIS_SWEEP_DRILL_ALIKE_H
#define ANALYSIS_SWEEP_DRILL_ALIKE_H

#include "sim/analysis/drill/drill.h"

typedef ARRAY_OF(uint32_t)
    DrillModels; /* by group of the plan; a failure that is played is its own model */

/* Replaces *models, and returns how many failures are inferred. */
uint32_t drill_find_models(const DrillCluster *cluster, const SweepPlan *plan, DrillModels *models);
/* A hash of all that drill_find_models reads of the cluster. */
uint64_t drill_layout(const DrillCluster *cluster);

/* Adds one line for each failure whose model has results: the worst of all its seeds. The results are sorted before and
 * after, and have no inferred line before. */
void drill_infer(const DrillCluster *cluster, const SweepPlan *plan, const DrillModels *models,
                 SweepResults *results);
bool drill_line_is_inferred(const SweepLine *line);

#endif
