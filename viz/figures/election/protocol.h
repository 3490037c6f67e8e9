/* protocol.h -- This module adds failure detection and voting to nodes that the cluster figure has already drawn:
 * timers, flags, and the messages of the current stage. */
#ifndef ELECTION_PROTOCOL_H
#define ELECTION_PROTOCOL_H

#include "viz/figures/election/arrows.h"
#include "viz/figures/election/failover.h"

void protocol_draw(Diagram *diagram, const FigureInput *input, const Failover *failover, Rect room);
/* Returns the arrow for the state of an election's vote request at one voter: requested, refused or granted. */
Arrow protocol_ballot(const FigureInput *input, const TraceRecord *election, HostId voter);

#endif
