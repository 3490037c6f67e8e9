/* belief_pool.h -- A Belief is one entry of a node's table of peers. A BeliefPool stores each distinct Belief once, so
 * that the host-by-node matrix of a TraceState needs only a 32-bit cell for each.
 *
 * The processes of a cluster agree about nearly everything, so the 4 million cells of 2,000 nodes refer to a few
 * thousand entries. A shared entry never changes. The times of level 2 differ in every cell and change often: such a
 * cell has a private entry, which changes in place. */
#ifndef TRACE_BELIEF_POOL_H
#define TRACE_BELIEF_POOL_H

#include "sim/base/array.h"
#include "sim/base/ids.h"

#include <stdbool.h>

/* What the process of one host believes of one node. All zero, primary NODE_NONE, when !known. */
typedef struct Belief {
    uint64_t epoch;   /* configEpoch */
    uint64_t ping_ms; /* level 2: node clock when the unanswered ping was sent; 0 if none */
    uint64_t pong_ms; /* level 2 */
    uint64_t offset;  /* level 2 */
    SlotsId slots;
    AddrId addr;
    uint16_t flags;
    NodeId primary; /* NODE_NONE if it has none */
    bool known;
    bool up;      /* outbound link established */
    uint8_t link; /* level 2: PeerLink */
} Belief;

static inline Belief belief_blank(void)
{
    return (Belief){.primary = NODE_NONE};
}

/* Twice the index of an entry, plus BELIEF_PRIVATE. Equal cells have equal beliefs; different cells may too. */
typedef uint32_t BeliefCell;
#define BELIEF_BLANK   ((BeliefCell)0)
#define BELIEF_PRIVATE ((BeliefCell)1)

typedef struct BeliefPool {
    ARRAY_OF(Belief) entries; /* the capacity never shrinks, so an outdated cell stays within it */
    uint32_t *table;          /* open addressing: 1 + the index of a shared entry, or 0 */
    uint32_t table_size, table_used;
    uint32_t live; /* entries after the last collection */
} BeliefPool;

/* The cells in use: `rows` times `columns`, with rows `stride` apart. */
typedef struct BeliefCells {
    BeliefCell *cells;
    uint32_t rows, columns, stride;
} BeliefCells;

void belief_pool_reset(Mem *mem,
                       BeliefPool *pool); /* keeps only the blank entry; accepts a zeroed pool */
void belief_pool_deinit(Mem *mem, BeliefPool *pool);
void belief_pool_copy(Mem *mem, BeliefPool *to, const BeliefPool *from);

/* These two functions may move the entries, so `belief` must not point into the pool. */
BeliefCell belief_pool_share(Mem *mem, BeliefPool *pool, const Belief *belief);
BeliefCell belief_pool_add_private(Mem *mem, BeliefPool *pool, const Belief *belief);

static inline Belief *belief_pool_entry(const BeliefPool *pool, BeliefCell cell)
{
    return &pool->entries.items[cell / 2];
}

/* Returns whether enough entries were added to justify a garbage collection over `cell_count` cells. */
static inline bool belief_pool_wants_collection(const BeliefPool *pool, uint32_t cell_count)
{
    return pool->entries.count > 2 * pool->live + cell_count / 32 + 256;
}

/* Drops the entries to which no cell refers, and renumbers the cells. */
void belief_pool_collect(BeliefPool *pool, BeliefCells cells);

#endif
