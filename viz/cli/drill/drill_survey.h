/* drill_survey.h -- the cluster at the end of a scenario, as a drill finds it: its nodes, and its health. */
#ifndef CLI_DRILL_SURVEY_H
#define CLI_DRILL_SURVEY_H

#include "lua/host/script.h"
#include "sim/analysis/drill/drill.h"

/* Fills *cluster with the nodes of the script's first cluster: zones, machines, shards, keys and traits. */
void drill_survey(Script *script, DrillCluster *cluster);
/* Adds the state and the findings of the present moment, which is that of the failures. */
void drill_check(Script *script, DrillCluster *cluster);

#endif
