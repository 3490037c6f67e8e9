/* belief_pool.h -- A Belief is one entry of a node's table of peers. A BeliefPool stores each distinct Belief once, so
 * that the host-by-node matrix of a TraceState needs only a 32-bit cell for each.
 *
 * The processes of a cluster agree about nearly everything, so the 4 million cells of 2,000 nodes refer to a few
 * thousand entries. A shared entry never changes. At trace level 2, the times of pings and pongs differ in every cell
 * and change often, so each cell has a private entry, which changes in place. */
#ifndef TRACE_BELIEF_POOL_H
#define TRACE_BELIEF_POOL_H

#include "sim/base/array.h"
#include "sim/base/ids.h"
#include "sim/trace/enums.h"

/* What the process of one host believes of one node. Unless `known`, `primary` is NODE_NONE and the rest is zero. */
typedef struct Belief {
    uint64_t epoch; /* configEpoch */
    /* node clock when the unanswered ping was sent, or 0; only at trace level 2 */
    uint64_t ping_ms;
    uint64_t pong_ms; /* when the last pong was received; only at trace level 2 */
    uint64_t offset;  /* the node's replication offset; only at trace level 2 */
    SlotsId slots;
    AddrId addr;
    uint16_t flags;
    NodeId primary; /* the node that it replicates, or NODE_NONE */
    bool known;
    bool up;       /* outbound link established */
    PeerLink link; /* the state of the bus connection; only at trace level 2 */
} Belief;

static inline Belief belief_blank(void)
{
    return (Belief){.primary = NODE_NONE};
}

/* Refers to a pooled Belief: 2 * its index, plus BELIEF_PRIVATE if unshared. Different cells can have equal Beliefs. */
typedef uint32_t BeliefCell;
#define BELIEF_BLANK   ((BeliefCell)0)
#define BELIEF_PRIVATE ((BeliefCell)1)

typedef struct BeliefPool {
    ARRAY_OF(Belief) entries; /* never shrinks in capacity, so a stale BeliefCell stays in bounds */
    uint32_t *table;          /* hash table of shared entries (open addressing): 1 + index, or 0 */
    uint32_t table_size, table_used;
    uint32_t live; /* the number of entries that the last garbage collection kept */
} BeliefPool;

/* The used part of a matrix of BeliefCells: `rows` times `columns` cells, with the rows `stride` cells apart. */
typedef struct BeliefCells {
    BeliefCell *cells;
    uint32_t rows, columns, stride;
} BeliefCells;

void belief_pool_reset(Mem *mem, BeliefPool *pool); /* keeps only the blank entry; may be zeroed */
void belief_pool_deinit(Mem *mem, BeliefPool *pool);
void belief_pool_copy(Mem *mem, BeliefPool *to, const BeliefPool *from);

/* The next two store `belief` in the pool, shared or as a private copy. `belief` must not point into the pool. */
BeliefCell belief_pool_share(Mem *mem, BeliefPool *pool, const Belief *belief);
BeliefCell belief_pool_add_private(Mem *mem, BeliefPool *pool, const Belief *belief);

static inline Belief *belief_pool_entry(const BeliefPool *pool, BeliefCell cell)
{
    return &pool->entries.items[cell / 2];
}

/* Returns whether the pool has grown enough to justify a garbage collection, which visits `cell_count` references. */
static inline bool belief_pool_wants_collection(const BeliefPool *pool, uint32_t cell_count)
{
    return pool->entries.count > 2 * pool->live + cell_count / 32 + 256;
}

/* Frees the pool's Beliefs that no element of the matrix `cells` refers to, and updates the references in it. */
void belief_pool_collect(BeliefPool *pool, BeliefCells cells);

#endif
