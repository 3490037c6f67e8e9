/* drill_survey.h -- These functions describe the cluster at the end of a scenario, where a drill begins: its nodes and
 * its health. */
#ifndef CLI_DRILL_SURVEY_H
#define CLI_DRILL_SURVEY_H

#include "lua/host/script.h"
#include "sim/analysis/drill/drill.h"

/* Fills *cluster with the nodes of the script's first cluster: zones, machines, shards, keys and traits. */
void drill_survey(Script *script, DrillCluster *cluster);
/* Adds the cluster's current state and findings. The failures are injected at this moment. */
void drill_check(Script *script, DrillCluster *cluster);

#endif
