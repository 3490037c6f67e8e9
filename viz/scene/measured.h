/* measured.h -- numbers of sim/analysis/metrics for a frame: asked for once, and kept while they stay the same.
 *
 * A frame has no time to sum up thousands of requests. All numbers are those of whole seconds. */
#ifndef SCENE_MEASURED_H
#define SCENE_MEASURED_H

#include "sim/analysis/metrics/impact.h"
#include "sim/analysis/metrics/metrics.h"
#include "viz/scene/scene.h"

/* All clients together, from a time on by spans of whole seconds up to `to`. NULL: nothing is known. */
const MetricsRows *measured_series(const UiState *ui, SimTime from, SimTime to, SimSpan span);
/* All clients, nodes or slots, the busiest first. */
const MetricsRows *measured_table(const UiState *ui, MetricKind kind, SimTime from, SimTime to);

/* How many operations of a client ended well in the second before `to`; false: nothing is known. */
bool measured_rate(const UiState *ui, HostId client, SimTime to, uint32_t *rate);
/* The three numbers of the run up to the model's moment. */
ClientImpact measured_impact(const UiState *ui, const Model *model);
/* Fills in the curves of requests on the timeline, up to what is told. */
void measured_lanes(Lanes *lanes, const UiState *ui, const LaneOptions *options, SimTime now);

#endif
