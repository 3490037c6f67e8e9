/* merge.h -- This function merges the node list of one text into the twin, because the texts of several nodes may
 * disagree. The text with the highest epoch counts as the newest; in a tie, a node's description of itself wins. A slot
 * belongs to the node that claims it with the highest config epoch, as in Redis. */
#ifndef TWIN_MERGE_H
#define TWIN_MERGE_H

#include "sim/twin/twin.h"

typedef ARRAY_OF(TwinNode) TwinNodes;

/* Merges the node list of one input text into the twin. `epoch` is the currentEpoch that the text gives, or 0. */
void merge_text(Twin *twin, const TwinNodes *nodes, uint64_t epoch);

#endif
