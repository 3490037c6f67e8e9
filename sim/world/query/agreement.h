/* agreement.h -- whether all nodes agree, for a caller that asks again and again. */
#ifndef WORLD_AGREEMENT_H
#define WORLD_AGREEMENT_H

#include "sim/world/sim.h"

/* The result of the last query about one Sim. All zero before the first. */
typedef struct Agreement {
    uint64_t revision;                  /* REVISION_AGREEMENT at which `is_converged` held ... */
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* ... for these */
    bool is_converged;
    uint32_t host, other; /* the last disagreement: the next search begins there */
} Agreement;

/* The same answer as sim_converged_among. It is quick while nothing changes or one disagreement lasts. */
bool sim_converged_again(const Sim *sim, const uint64_t *hosts, Agreement *last);
/* Whether some hosts are cut off from others, which they may not have noticed yet. Firewalls do not count. */
bool sim_has_partition(const Sim *sim);

#endif
