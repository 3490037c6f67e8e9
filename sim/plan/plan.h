/* plan.h -- These functions decide which node gets which slots and replicas, as `redis-cli --cluster` does for create,
 * reshard and rebalance (protocol.md §9.9-9.11). They only read and fill tables, so they need no running cluster. */
#ifndef PLAN_PLAN_H
#define PLAN_PLAN_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/rng.h"

#include <stdint.h>

#define PLAN_NONE UINT32_MAX

/* What `redis-cli --cluster create` decides for one node, §9.11. */
typedef struct CreateNode {
    uint32_t ip; /* input: the node's address; the nodes of a shard should get different ones */
    bool is_primary;
    uint16_t first_slot; /* output: the first slot of the range that a primary gets */
    uint16_t last_slot;
    uint32_t primary; /* output: the index of a replica's primary among the nodes; else PLAN_NONE */
    uint32_t epoch;   /* output: the value for SET-CONFIG-EPOCH, counted from 1 in input order */
} CreateNode;

/* Plans `redis-cli --cluster create`: gives each node a role, and slots or a primary. `rng` drives the search that
 * spreads shards over hosts. Returns false and sets *err, as redis-cli does, if there are fewer than 3 primaries. */
[[nodiscard]] bool plan_create(CreateNode *nodes, uint32_t count, uint32_t replicas, Rng *rng,
                               Error *err);

/* The move of one slot from one node to another. The caller chooses how nodes are numbered. */
typedef struct SlotMove {
    uint16_t slot;
    uint32_t from, to;
} SlotMove;
typedef ARRAY_OF(SlotMove) SlotMoves; /* in the order in which the slots are to be moved */

/* Plans `redis-cli --cluster reshard`: moves `slots` slots, or slightly fewer, from the sources to `to` (§9.9).
 * `owner` has the node of each slot, or PLAN_NONE, and is updated. */
void plan_reshard(uint32_t *owner, const uint32_t *sources, uint32_t source_count, uint32_t to,
                  uint32_t slots, SlotMoves *moves);

typedef struct RebalanceNode { /* a primary that takes part in a rebalance, and its weight */
    uint32_t node;
    float weight;
} RebalanceNode;

typedef struct RebalanceResult {
    bool is_needed; /* some node misses its target slot count by more than the threshold (in %) */
    float weight;   /* the sum of the weights of all nodes */
} RebalanceResult;

/* Plans `redis-cli --cluster rebalance` (§9.10): appends to `moves`, and updates `owner`, the node of each slot. */
RebalanceResult plan_rebalance(uint32_t *owner, const RebalanceNode *nodes, uint32_t count,
                               float threshold, SlotMoves *moves);

#endif
