/* drill_outline.h -- the shards that a failure hits, in a form in which those of two failures can be matched
 * (drill_alike.h). */
#ifndef ANALYSIS_SWEEP_DRILL_OUTLINE_H
#define ANALYSIS_SWEEP_DRILL_OUTLINE_H

#include "sim/analysis/drill/drill.h"

typedef struct DrillMember { /* a node of a shard that is hit */
    uint64_t shard_hash;
    uint32_t shard; /* its first node that crashes */
    uint64_t hash;  /* of the node itself */
    uint32_t node;
    bool crashes;
} DrillMember;

/* In a canonical order: of two failures with the same hash, the members with the same index match. */
typedef struct DrillOutline {
    ARRAY_OF(DrillMember) members;
    uint64_t hash;
} DrillOutline;

/* Replaces *outline. False if the failure is always played. */
bool drill_outline_read(DrillOutline *outline, const DrillCluster *cluster,
                        const SweepGroup *group);
/* The index of a node among the members; DRILL_NONE. */
uint32_t drill_outline_find(const DrillOutline *outline, uint32_t node);

#endif
