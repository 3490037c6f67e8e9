/* plan_slots.c -- which slots `redis-cli --cluster reshard` and `rebalance` move (protocol.md §9.9,
 * §9.10).
 *
 * redis-cli computes shares with floats, and what it rounds decides who gives one slot more. The
 * same single-precision operations stand here in the same order. */
#include "sim/plan/plan.h"

#include "sim/base/assert.h"
#include "sim/base/ids.h"

#include <math.h>
#include <stdlib.h>

static uint32_t count_of(const uint32_t *owner, uint32_t node)
{
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) count += owner[slot] == node;
    return count;
}

/* The lowest slots of a node, so many at most. */
static uint32_t take(uint32_t *owner, uint32_t from, uint32_t to, uint32_t most, SlotMoves *moves)
{
    uint32_t taken = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT && taken < most; slot++) {
        if (owner[slot] != from) continue;
        owner[slot] = to;
        array_push(NULL, moves, ((SlotMove){(uint16_t)slot, from, to}));
        taken++;
    }
    return taken;
}

/* --- reshard --- */

typedef struct Giver {
    uint32_t node, count, place;
} Giver;

/* The largest first; among equals the one that was named first. */
static int by_count(const void *a, const void *b)
{
    const Giver *x = a, *y = b;
    if (x->count != y->count) return x->count > y->count ? -1 : 1;
    return x->place < y->place ? -1 : 1;
}

void plan_reshard(uint32_t *owner, const uint32_t *sources, uint32_t source_count, uint32_t to,
                  uint32_t slots, SlotMoves *moves)
{
    uint32_t total = 0, given = 0;
    Giver *givers = mem_alloc(NULL, source_count * sizeof(*givers));
    for (uint32_t i = 0; i < source_count; i++) {
        givers[i] = (Giver){sources[i], count_of(owner, sources[i]), i};
        total += givers[i].count;
    }
    if (source_count > 0) qsort(givers, source_count, sizeof(*givers), by_count);
    for (uint32_t i = 0; i < source_count && total > 0; i++) {
        float share = (float)slots / (float)total * (float)givers[i].count;
        uint32_t most = (uint32_t)(i == 0 ? ceilf(share) : floorf(share));
        if (most > slots - given) most = slots - given;
        given += take(owner, givers[i].node, to, most, moves);
    }
    mem_free(NULL, givers, source_count * sizeof(*givers));
}

/* --- rebalance --- */

typedef struct Scale { /* a node that takes part */
    uint32_t node, place;
    int32_t balance; /* slots it has too many */
} Scale;

/* Those that get slots first. */
static int by_balance(const void *a, const void *b)
{
    const Scale *x = a, *y = b;
    if (x->balance != y->balance) return x->balance < y->balance ? -1 : 1;
    return x->place < y->place ? -1 : 1;
}

static bool is_beyond(uint32_t count, int32_t expected, float threshold)
{
    if (threshold <= 0) return false;
    if (count == 0) return expected > 1;
    float deviation = (float)fabs(100 - 100.0 * expected / count);
    return deviation > threshold;
}

/* Rounding leaves some slots that nobody gets: those who get or keep take one more, in turn. */
static void even_out(Scale *scales, uint32_t count, int32_t total)
{
    while (total > 0) {
        for (uint32_t i = 0; i < count && total > 0; i++) {
            if (scales[i].balance > 0) continue;
            scales[i].balance--;
            total--;
        }
    }
}

static void level(uint32_t *owner, Scale *scales, uint32_t count, SlotMoves *moves)
{
    uint32_t low = 0, high = count > 0 ? count - 1 : 0;
    while (low < high) {
        Scale *to = &scales[low], *from = &scales[high];
        int32_t wanted = -to->balance, spare = from->balance;
        SIM_ASSERT(wanted >= 0 && spare >= 0);
        int32_t slots = wanted < spare ? wanted : spare;
        take(owner, from->node, to->node, (uint32_t)slots, moves);
        to->balance += slots;
        from->balance -= slots;
        if (to->balance == 0) low++;
        if (from->balance == 0) high--;
    }
}

RebalanceResult plan_rebalance(uint32_t *owner, const RebalanceNode *nodes, uint32_t count,
                               float threshold, SlotMoves *moves)
{
    RebalanceResult result = {0};
    int32_t total = 0;
    Scale *scales = mem_alloc(NULL, (count + 1u) * sizeof(*scales));
    for (uint32_t i = 0; i < count; i++) result.weight += nodes[i].weight;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t slots = count_of(owner, nodes[i].node);
        int32_t expected = (int32_t)((float)SLOT_COUNT / result.weight * nodes[i].weight);
        scales[i] = (Scale){nodes[i].node, i, (int32_t)slots - expected};
        total += scales[i].balance;
        result.is_needed |= is_beyond(slots, expected, threshold);
    }
    /* Rounding can leave every node with one slot too many, and so without a target. */
    bool has_target = false;
    for (uint32_t i = 0; i < count; i++) has_target |= scales[i].balance <= 0;
    if (result.is_needed && has_target) {
        even_out(scales, count, total);
        qsort(scales, count, sizeof(*scales), by_balance);
        level(owner, scales, count, moves);
    }
    mem_free(NULL, scales, (count + 1u) * sizeof(*scales));
    return result;
}
