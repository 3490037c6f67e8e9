/* counts.h -- This module counts the keys at the source and the target of a migration, from the counts that the nodes
 * record. The figure needs them even when the trace records no key by name. */
#ifndef MIGRATION_COUNTS_H
#define MIGRATION_COUNTS_H

#include "viz/figures/migration/migration.h"

typedef struct KeyCounts {
    bool is_known; /* false until the source has counted its keys */
    uint32_t stored[SIDE_COUNT];
    uint32_t lost[SIDE_COUNT];    /* keys deleted when the node lost the slot, or gone in a crash */
    uint32_t at_risk[SIDE_COUNT]; /* keys of a failed node, which a replica may still have */
    uint32_t copies;              /* keys stored at both the source and the target */
} KeyCounts;

KeyCounts counts_find(const FigureInput *input, const Migration *migration);
/* Returns the number of keys at the source or target at record `seq` of a non-atomic migration, ignoring losses. */
uint32_t counts_at(const FigureInput *input, const Migration *migration, Side side, uint64_t seq);

/* Counts the keys that the source or target stores, has lost or may lose: all that it has not moved away. */
static inline uint32_t counts_held(const KeyCounts *counts, Side side)
{
    return counts->stored[side] + counts->lost[side] + counts->at_risk[side];
}

static inline uint32_t counts_total(const KeyCounts *counts)
{
    return counts_held(counts, SIDE_SOURCE) + counts_held(counts, SIDE_TARGET) - counts->copies;
}

#endif
