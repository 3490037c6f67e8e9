/* stretches.h -- the times in which something was so, as stretches that do not touch each other.
 *
 * Whoever adds one adds them in the order of their ends; they may begin long before. */
#ifndef ANALYSIS_FACTS_STRETCHES_H
#define ANALYSIS_FACTS_STRETCHES_H

#include "sim/base/array.h"
#include "sim/base/time.h"

typedef struct Stretch {
    SimTime from, to;
} Stretch;
typedef struct Stretches {
    Stretch *items;
    uint32_t count, capacity;
} Stretches;

/* So many are told apart. Of more, those that lie next to each other are joined where least is added. */
#define STRETCHES_MAX 1024u

void stretches_add(Stretches *stretches, SimTime from, SimTime to);
/* How much of them lies between two times. */
SimSpan stretches_within(const Stretches *stretches, SimTime from, SimTime to);

#endif
