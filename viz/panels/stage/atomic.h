/* atomic.h -- between the fields of slots that go at once. */
#ifndef PANELS_STAGE_ATOMIC_H
#define PANELS_STAGE_ATOMIC_H

#include "viz/panels/stage/stage.h"

/* Does the source let all writes wait now? */
bool atomic_waits(const AtomicModel *atomic);
/* The stream of keys, and the gate before the writes. */
void atomic_way(const Stage *stage, const AtomicModel *atomic, Point from, Point to,
                bool has_words);

#endif
