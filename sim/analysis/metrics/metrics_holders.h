/* metrics_holders.h -- for readers that say where the writes at risk are. */
#ifndef ANALYSIS_METRICS_METRICS_HOLDERS_H
#define ANALYSIS_METRICS_METRICS_HOLDERS_H

#include "sim/analysis/facts/holders.h"
#include "sim/analysis/metrics/metrics.h"

const DataSources *metrics_sources(const Metrics *measure);
/* The writes at risk that a host has, whichever primary acknowledged them. Each counts at its first holder. */
uint64_t metrics_at_risk_on(const Metrics *measure, const TraceState *state, HostId host);

#endif
