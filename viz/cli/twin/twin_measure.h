/* twin_measure.h -- This module measures the slots of a live cluster's primaries (docs/howto/twin.md).
 *
 * It only reads, and sends each node one command at a time, none of which handles more than 10,000 keys or 1,024 slots.
 * The names of the sampled keys are only sent back to their node. */
#ifndef CLI_TWIN_MEASURE_H
#define CLI_TWIN_MEASURE_H

#include "sim/twin/twin.h"
#include "viz/cli/twin/twin_connect.h"

/* Gives the primaries of a finished twin their ranges of data, and notes what could not be measured. */
void twin_measure(const RedisCli *cli, const TwinContacts *contacts, Twin *twin);

#endif
