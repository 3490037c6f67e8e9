/* belief_pool.c -- see belief_pool.h. */
#include "sim/trace/state/belief_pool.h"

#include <string.h>

#define TABLE_MIN 64

static uint32_t hash_of(const Belief *belief)
{
    const uint64_t odd = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t small = (uint64_t)belief->flags << 32 | (uint32_t)belief->primary << 16 |
                     (uint32_t)belief->link << 2 | (uint32_t)belief->up << 1 | belief->known;
    uint64_t times = belief->ping_ms + (belief->pong_ms << 20) + (belief->offset << 36);
    uint64_t hash = (((uint64_t)belief->slots << 32 | belief->addr) + times * odd) * odd;
    hash = ((hash >> 29) ^ small ^ belief->epoch << 42) * odd;
    return (uint32_t)(hash >> 32) ^ (uint32_t)(hash >> 48);
}

static bool is_equal(const Belief *a, const Belief *b)
{
    return a->addr == b->addr && a->flags == b->flags && a->epoch == b->epoch &&
           a->slots == b->slots && a->primary == b->primary && a->known == b->known &&
           a->up == b->up && a->link == b->link && a->ping_ms == b->ping_ms &&
           a->pong_ms == b->pong_ms && a->offset == b->offset;
}

/* --- the table of shared entries --- */

/* Returns the hash table position of the entry that equals `belief`, or the free position at which to insert it. */
static inline uint32_t *find(const BeliefPool *pool, const Belief *belief)
{
    uint32_t mask = pool->table_size - 1, at = hash_of(belief) & mask;
    while (pool->table[at] != 0 && !is_equal(&pool->entries.items[pool->table[at] - 1], belief))
        at = (at + 1) & mask;
    return &pool->table[at];
}

static bool is_full(const BeliefPool *pool)
{
    return pool->table_used * 2 >= pool->table_size;
}

static void enter(BeliefPool *pool, uint32_t index)
{
    uint32_t *place = find(pool, &pool->entries.items[index]);
    if (*place != 0) return;
    *place = index + 1;
    pool->table_used++;
}

static void clear_table(BeliefPool *pool)
{
    if (pool->table) memset(pool->table, 0, pool->table_size * sizeof(*pool->table));
    pool->table_used = 0;
}

static void grow_table(Mem *mem, BeliefPool *pool)
{
    uint32_t *old = pool->table, old_size = pool->table_size;
    pool->table_size = old_size > 0 ? old_size * 2 : TABLE_MIN;
    pool->table = mem_alloc(mem, pool->table_size * sizeof(*old));
    pool->table_used = 0;
    for (uint32_t i = 0; i < old_size; i++) {
        if (old[i] != 0) enter(pool, old[i] - 1);
    }
    mem_free(mem, old, old_size * sizeof(*old));
}

/* --- the pool --- */

void belief_pool_reset(Mem *mem, BeliefPool *pool)
{
    Belief blank = belief_blank();
    array_clear(&pool->entries);
    clear_table(pool);
    pool->live = 0;
    belief_pool_share(mem, pool, &blank);
}

void belief_pool_deinit(Mem *mem, BeliefPool *pool)
{
    array_deinit(mem, &pool->entries);
    mem_free(mem, pool->table, pool->table_size * sizeof(*pool->table));
    *pool = (BeliefPool){0};
}

void belief_pool_copy(Mem *mem, BeliefPool *to, const BeliefPool *from)
{
    size_t size = from->table_size * sizeof(*from->table);
    array_reserve(mem, &to->entries, from->entries.count);
    memcpy(to->entries.items, from->entries.items, from->entries.count * sizeof(Belief));
    to->entries.count = from->entries.count;
    to->table = mem_resize(mem, to->table, to->table_size * sizeof(*to->table), size);
    memcpy(to->table, from->table, size);
    to->table_size = from->table_size;
    to->table_used = from->table_used;
    to->live = from->live;
}

BeliefCell belief_pool_share(Mem *mem, BeliefPool *pool, const Belief *belief)
{
    if (is_full(pool)) grow_table(mem, pool);
    uint32_t *place = find(pool, belief);
    if (*place == 0) {
        array_push(mem, &pool->entries, *belief);
        *place = pool->entries.count;
        pool->table_used++;
    }
    return (*place - 1) * 2;
}

BeliefCell belief_pool_add_private(Mem *mem, BeliefPool *pool, const Belief *belief)
{
    array_push(mem, &pool->entries, *belief);
    return (pool->entries.count - 1) * 2 + BELIEF_PRIVATE;
}

/* --- collection --- */

enum { UNUSED, USED_SHARED, USED_PRIVATE };

/* Removes unused Beliefs from the pool. marks[i] says whether entry i is in use, and is replaced by its new BeliefCell.
 * A shared entry that does not fit into the hash table is left out of it, which only prevents further sharing. */
static void compact(BeliefPool *pool, uint32_t *marks)
{
    uint32_t kept = 0;
    clear_table(pool);
    for (uint32_t i = 0; i < pool->entries.count; i++) {
        if (marks[i] == UNUSED) continue;
        pool->entries.items[kept] = pool->entries.items[i];
        if (marks[i] == USED_SHARED && !is_full(pool)) enter(pool, kept);
        marks[i] = kept * 2 + (marks[i] == USED_PRIVATE ? BELIEF_PRIVATE : 0);
        kept++;
    }
    pool->entries.count = pool->live = kept;
}

void belief_pool_collect(BeliefPool *pool, BeliefCells cells)
{
    size_t size = pool->entries.count * sizeof(uint32_t);
    uint32_t *marks = mem_alloc(NULL, size);
    marks[BELIEF_BLANK] = USED_SHARED;
    for (size_t row = 0; row < cells.rows; row++) {
        const BeliefCell *cell = cells.cells + row * cells.stride;
        for (uint32_t i = 0; i < cells.columns; i++)
            marks[cell[i] / 2] = cell[i] & BELIEF_PRIVATE ? USED_PRIVATE : USED_SHARED;
    }
    compact(pool, marks);
    for (size_t row = 0; row < cells.rows; row++) {
        BeliefCell *cell = cells.cells + row * cells.stride;
        for (uint32_t i = 0; i < cells.columns; i++) cell[i] = marks[cell[i] / 2];
    }
    mem_free(NULL, marks, size);
}
