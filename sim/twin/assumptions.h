/* assumptions.h -- This function reports to the user where the twin is healthier or more consistent than its input
 * shows, so that an assumption is not mistaken for a fact about the real cluster. */
#ifndef TWIN_ASSUMPTIONS_H
#define TWIN_ASSUMPTIONS_H

#include "sim/twin/twin.h"

/* Adds the twin's assumptions to the report on its input. twin_finish calls it last. */
void assumptions_note(Twin *twin);

#endif
