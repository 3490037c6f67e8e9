/* counts.h -- how many keys each side has, from the counts that nodes record during a migration. */
#ifndef MIGRATION_COUNTS_H
#define MIGRATION_COUNTS_H

#include "viz/figures/migration/migration.h"

typedef struct KeyCounts {
    bool is_known; /* false until the source has counted its keys */
    uint32_t stored[SIDE_COUNT];
    uint32_t lost[SIDE_COUNT];    /* deleted with the slot, or gone with a crash */
    uint32_t at_risk[SIDE_COUNT]; /* the node has failed, and a replica may have them */
    uint32_t copies;              /* stored at both sides */
} KeyCounts;

KeyCounts counts_find(const FigureInput *input, const Migration *migration);
/* The keys that a side had at a record of a slot-by-slot migration, losses aside. */
uint32_t counts_at(const FigureInput *input, const Migration *migration, Side side, uint64_t seq);

/* The keys that a side has or had, and that were not moved away. */
static inline uint32_t counts_held(const KeyCounts *counts, Side side)
{
    return counts->stored[side] + counts->lost[side] + counts->at_risk[side];
}

static inline uint32_t counts_total(const KeyCounts *counts)
{
    return counts_held(counts, SIDE_SOURCE) + counts_held(counts, SIDE_TARGET) - counts->copies;
}

#endif
