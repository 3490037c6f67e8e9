/* measured.h -- This module caches the results of sim/analysis/metrics for the panels, because a frame has no time to
 * add up thousands of requests. Rates and tables cover whole seconds. */
#ifndef SCENE_MEASURED_H
#define SCENE_MEASURED_H

#include "sim/analysis/metrics/impact.h"
#include "sim/analysis/metrics/metrics.h"
#include "viz/scene/scene.h"

/* Returns the metrics of all clients together, with one row for each `span` (whole seconds) between `from` and `to`;
 * NULL if there are no metrics. */
const MetricsRows *measured_series(const UiState *ui, SimTime from, SimTime to, SimSpan span);
/* Returns one row for each client, node or slot, the busiest first; NULL if there are no metrics. */
const MetricsRows *measured_table(const UiState *ui, MetricKind kind, SimTime from, SimTime to);

/* Returns the outage, the failed requests and the discarded writes of the run up to the model's moment. */
ClientImpact measured_impact(const UiState *ui, const Model *model);

#endif
