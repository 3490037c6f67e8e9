/* reports.h -- This form of the gossip figure compares the true state of each node with what some nodes report about it
 * in CLUSTER NODES. The option show = "reports" selects it.
 *
 * The reporting nodes are those of the option `observer`, or else the voters. The figure's client is drawn as the
 * reader of the reports. */
#ifndef GOSSIP_REPORTS_H
#define GOSSIP_REPORTS_H

#include "viz/figures/input/input.h"

void reports_draw(Diagram *diagram, const FigureInput *input);
Cue reports_cue(const FigureInput *input, const TraceRecord *record);

#endif
