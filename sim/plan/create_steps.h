/* create_steps.h -- This header exposes the two steps of plan_create(), for callers that print the result of each, as
 * redis-cli does (protocol.md §9.11). */
#ifndef PLAN_CREATE_STEPS_H
#define PLAN_CREATE_STEPS_H

#include "sim/plan/plan.h"

/* Whether nodes of one shard share a host: none do, only replicas do, or (worst) a replica and its primary do. */
typedef enum Affinity { AFFINITY_NONE, AFFINITY_AMONG_REPLICAS, AFFINITY_WITH_PRIMARY } Affinity;

/* Chooses the primaries, and assigns slots and replicas to them. There must be enough nodes for one primary. */
void plan_allocate(CreateNode *nodes, uint32_t count, uint32_t replicas);

/* Swaps the primaries of random replicas, so that fewer nodes of one shard share a host. */
void plan_spread(CreateNode *nodes, uint32_t count, Rng *rng);

Affinity plan_affinity(const CreateNode *nodes, uint32_t count);

#endif
