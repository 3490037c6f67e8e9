/* drill_pattern.h -- A DrillPattern describes the shards that a failure hits in a canonical form, so that the nodes of
 * two equivalent failures can be matched (drill_alike.h). */
#ifndef ANALYSIS_DRILL_PATTERN_H
#define ANALYSIS_DRILL_PATTERN_H

#include "sim/analysis/drill/drill.h"

typedef struct DrillMember { /* a node of a shard in which the failure crashes a node */
    uint64_t shard_hash;
    uint32_t shard; /* identifies the node's shard by the first node that crashes in it */
    uint64_t hash;  /* of the node's role and settings, and whether it crashes */
    uint32_t node;
    bool crashes;
} DrillMember;

/* The nodes of the shards that a failure hits. If two failures have the same hash, their nodes match by index. */
typedef struct DrillPattern {
    ARRAY_OF(DrillMember) members;
    uint64_t hash;
} DrillPattern;

/* Fills *pattern with the shards that the group's failure hits. Returns false for a failure of a zone or cluster. */
bool drill_pattern_read(DrillPattern *pattern, const DrillCluster *cluster,
                        const SweepGroup *group);
/* Returns the index of the node in pattern->members, or DRILL_NONE if the failure does not hit its shard. */
uint32_t drill_pattern_find(const DrillPattern *pattern, uint32_t node);

#endif
