/* stretches.c -- see stretches.h. */
#include "sim/analysis/facts/stretches.h"

/* Joins neighbours until half of them are left: gaps shorter than a limit disappear, and the limit
 * doubles until that is enough. */
static void thin(Stretches *stretches)
{
    for (SimSpan gap = SIM_MS; stretches->count > STRETCHES_MAX / 2; gap *= 2) {
        uint32_t kept = 0;
        for (uint32_t i = 1; i < stretches->count; i++) {
            if (stretches->items[i].from - stretches->items[kept].to < gap)
                stretches->items[kept].to = stretches->items[i].to;
            else stretches->items[++kept] = stretches->items[i];
        }
        stretches->count = kept + 1;
    }
}

void stretches_add(Stretches *stretches, SimTime from, SimTime to)
{
    SIM_ASSERT(from <= to);
    if (from == to) return;
    while (stretches->count > 0) { /* those that the new one touches become part of it */
        const Stretch *last = &stretches->items[stretches->count - 1];
        SIM_ASSERT(last->to <= to);
        if (last->to < from) break;
        if (last->from < from) from = last->from;
        stretches->count--;
    }
    if (stretches->count >= STRETCHES_MAX) thin(stretches);
    array_push(NULL, stretches, ((Stretch){from, to}));
}

SimSpan stretches_within(const Stretches *stretches, SimTime from, SimTime to)
{
    SimSpan sum = 0;
    uint32_t at;
    array_search(at, 0, stretches->count,
                 stretches->items[at].to <= from); /* the first one that ends behind `from` */
    for (uint32_t i = at; i < stretches->count && stretches->items[i].from < to; i++) {
        const Stretch *stretch = &stretches->items[i];
        sum +=
            (stretch->to < to ? stretch->to : to) - (stretch->from > from ? stretch->from : from);
    }
    return sum;
}
