/* metrics_peers.h -- This function lets a reader pass the peer tables of time 0 to a Metrics in bulk, without decoding
 * each of their records. */
#ifndef ANALYSIS_METRICS_METRICS_PEERS_H
#define ANALYSIS_METRICS_METRICS_PEERS_H

#include "sim/analysis/metrics/metrics.h"
#include "sim/trace/state/peer_runs.h"

/* Counts the peers that consecutive PEER_* trace records add to one host's table, without reading those records. */
void metrics_take_peers(Metrics *measure, const PeerRun *run);

#endif
