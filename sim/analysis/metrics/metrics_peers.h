/* metrics_peers.h -- for readers that pass over the peer tables of time 0. */
#ifndef ANALYSIS_METRICS_METRICS_PEERS_H
#define ANALYSIS_METRICS_METRICS_PEERS_H

#include "sim/analysis/metrics/metrics.h"
#include "sim/trace/state/peer_runs.h"

/* metrics_take for a whole run of records. */
void metrics_take_peers(Metrics *measure, const PeerRun *run);

#endif
