/* receipts.h -- This function draws what a script requests with picture.receipts: a symbol for each acknowledged write
 * of one or two clients. The writes that the script has found to be lost are struck out. */
#ifndef CLUSTER_RECEIPTS_H
#define CLUSTER_RECEIPTS_H

#include "viz/figures/input/input.h"

/* Draws acknowledged and lost writes from `rows`, the data in a PICTURE record (sim/trace/narration/picture.h). */
void cluster_picture_receipts(Diagram *diagram, const FigureInput *input, TraceText rows);

#endif
