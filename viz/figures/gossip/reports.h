/* reports.h -- what some nodes report about every node in CLUSTER NODES, below the true state.
 *
 * The reporters are the option `observer`, or else the voters. The figure's client reads the
 * reports. */
#ifndef GOSSIP_REPORTS_H
#define GOSSIP_REPORTS_H

#include "viz/figures/input/input.h"

void reports_draw(Diagram *diagram, const FigureInput *input);
Cue reports_cue(const FigureInput *input, const TraceRecord *record);

#endif
