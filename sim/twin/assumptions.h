/* assumptions.h -- notes on where the twin is healthier, or more in agreement, than its input can show. */
#ifndef TWIN_ASSUMPTIONS_H
#define TWIN_ASSUMPTIONS_H

#include "sim/twin/twin.h"

/* The last step of twin_finish. */
void assumptions_note(Twin *twin);

#endif
