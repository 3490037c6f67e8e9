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
    uint32_t ip;         /* in: for the order and for anti-affinity */
    bool is_primary;     /* out */
    uint16_t first_slot; /* out, primaries */
    uint16_t last_slot;
    uint32_t primary; /* out, replicas: index of its primary in the table; PLAN_NONE otherwise */
    uint32_t epoch;   /* out: SET-CONFIG-EPOCH, 1.. in the order given */
} CreateNode;

/* Fills in the outputs of `nodes`. `rng` drives the random swaps of the anti-affinity search. Returns false and sets
 * *err to the message of redis-cli if there would be fewer than three primaries. */
bool plan_create(CreateNode *nodes, uint32_t count, uint32_t replicas, Rng *rng, Error *err);

/* The move of one slot from one node to another. The caller chooses how nodes are numbered. */
typedef struct SlotMove {
    uint16_t slot;
    uint32_t from, to;
} SlotMove;
typedef ARRAY_OF(SlotMove) SlotMoves; /* in the order in which they are moved */

/* Plans `redis-cli --cluster reshard`: moves `slots` slots, or slightly fewer, from the sources to `to` (§9.9).
 * `owner` has the node of each slot, or PLAN_NONE, and is updated. */
void plan_reshard(uint32_t *owner, const uint32_t *sources, uint32_t source_count, uint32_t to,
                  uint32_t slots, SlotMoves *moves);

typedef struct RebalanceNode { /* a primary that takes part */
    uint32_t node;
    float weight;
} RebalanceNode;

typedef struct RebalanceResult {
    bool is_needed; /* some node is further from its share than the threshold, in per cent */
    float weight;   /* the sum of the weights of all nodes */
} RebalanceResult;

/* `redis-cli --cluster rebalance` (§9.10). */
RebalanceResult plan_rebalance(uint32_t *owner, const RebalanceNode *nodes, uint32_t count,
                               float threshold, SlotMoves *moves);

#endif
