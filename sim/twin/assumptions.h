/* assumptions.h -- This function notes in the account where the twin is healthier or more consistent than its input
 * shows, so that users do not mistake an assumption for a fact about their cluster. */
#ifndef TWIN_ASSUMPTIONS_H
#define TWIN_ASSUMPTIONS_H

#include "sim/twin/twin.h"

/* The last step of twin_finish. */
void assumptions_note(Twin *twin);

#endif
