/* drill_pattern.h -- A DrillPattern describes the shards that a failure hits in a canonical form, so that the nodes of
 * two equivalent failures can be matched (drill_alike.h). */
#ifndef ANALYSIS_DRILL_PATTERN_H
#define ANALYSIS_DRILL_PATTERN_H

#include "sim/analysis/drill/drill.h"

typedef struct DrillMember { /* a node of a shard that is hit */
    uint64_t shard_hash;
    uint32_t shard; /* the first crashing node of its shard */
    uint64_t hash;  /* of the node itself */
    uint32_t node;
    bool crashes;
} DrillMember;

/* The members are in a canonical order: if two failures have the same hash, members with the same index match. */
typedef struct DrillPattern {
    ARRAY_OF(DrillMember) members;
    uint64_t hash;
} DrillPattern;

/* Fills *pattern with the shards that the group's failure hits. Returns false if the failure is never inferred. */
bool drill_pattern_read(DrillPattern *pattern, const DrillCluster *cluster,
                        const SweepGroup *group);
/* Returns the index of a node among the members, or DRILL_NONE. */
uint32_t drill_pattern_find(const DrillPattern *pattern, uint32_t node);

#endif
