/* drill_survey.h -- These functions describe the cluster at the end of a scenario, where a drill begins: its nodes and
 * its health. */
#ifndef CLI_DRILL_SURVEY_H
#define CLI_DRILL_SURVEY_H

#include "lua/host/script.h"
#include "sim/analysis/drill/drill.h"

/* Fills *cluster with the nodes of the script's first cluster: the zone, machine, shard, keys and traits of each. */
void drill_survey(Script *script, DrillCluster *cluster);
/* Diagnoses the cluster before any failure is injected, and stores its health and its risks in *cluster. */
void drill_check(Script *script, DrillCluster *cluster);

#endif
