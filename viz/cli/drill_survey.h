/* drill_survey.h -- the cluster at the end of a scenario, as a drill finds it: nodes, zones, shards, keys. */
#ifndef CLI_DRILL_SURVEY_H
#define CLI_DRILL_SURVEY_H

#include "sim/analysis/sweep/drill.h"
#include "sim/world/sim.h"

void drill_survey(Sim *sim, DrillCluster *cluster);

#endif
