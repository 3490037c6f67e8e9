/* geo_order.c -- see geo_order.h; cmd_geosearch.c calls it.
 *
 * Nothing says which of two places at the same distance comes first: it follows from how redis-server sorts. When all
 * are wanted, the C library merges, and they stay as they were found. When some are wanted, a quicksort leaves out the
 * parts that nobody will see (pqsort.c), and its exchanges decide. It is the one of Bentley and McIlroy, "Engineering
 * a Sort Function" (1993). */
#include "sim/store/types/geo_order.h"

#include <stdlib.h>

#define FEW  7  /* sorted by insertion */
#define MANY 40 /* nine are looked at for the pivot */

/* Finds `first` to before `end`. */
typedef struct Part {
    GeoFind *items;
    uint32_t first, end;
    int sign; /* 1: the nearest first; -1 */
} Part;

static int compare(const GeoFind *a, const GeoFind *b)
{
    return a->metres > b->metres ? 1 : a->metres == b->metres ? 0 : -1;
}

/* --- all of them --- */

static int compare_steadily(const void *a, const void *b)
{
    const GeoFind *left = a, *right = b;
    int order = compare(left, right);
    return order ? order : left->number < right->number ? -1 : 1;
}

static int compare_reversed(const void *a, const void *b)
{
    const GeoFind *left = a, *right = b;
    int order = compare(right, left);
    return order ? order : left->number < right->number ? -1 : 1;
}

/* --- the first of them --- */

static int order_of(const Part *part, uint32_t a, uint32_t b)
{
    return part->sign * compare(&part->items[a], &part->items[b]);
}

static void swap(const Part *part, uint32_t a, uint32_t b)
{
    GeoFind find = part->items[a];
    part->items[a] = part->items[b];
    part->items[b] = find;
}

static void swap_blocks(const Part *part, uint32_t a, uint32_t b, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) swap(part, a + i, b + i);
}

static void insert_all(const Part *part)
{
    for (uint32_t i = part->first + 1; i < part->end; i++)
        for (uint32_t at = i; at > part->first && order_of(part, at - 1, at) > 0; at--)
            swap(part, at, at - 1);
}

static uint32_t median(const Part *part, uint32_t a, uint32_t b, uint32_t c)
{
    int sides = order_of(part, a, c);
    if (order_of(part, a, b) < 0) return order_of(part, b, c) < 0 ? b : sides < 0 ? c : a;
    return order_of(part, b, c) > 0 ? b : sides < 0 ? a : c;
}

static uint32_t pivot_of(const Part *part)
{
    uint32_t count = part->end - part->first, step = count / 8;
    uint32_t low = part->first, middle = part->first + count / 2, high = part->end - 1;
    if (count == FEW) return middle;
    if (count > MANY) {
        low = median(part, low, low + step, low + 2 * step);
        middle = median(part, middle - step, middle, middle + step);
        high = median(part, high - 2 * step, high - step, high);
    }
    return median(part, low, middle, high);
}

/* Splits the part: what comes before the pivot, what is equal to it, what comes after. Equal ones are gathered at both
 * ends and then moved between the two others. */
static void split(const Part *part, Part *before, Part *after)
{
    uint32_t equal_low = part->first + 1, low = equal_low; /* low: the next to look at */
    uint32_t equal_high = part->end, high = equal_high;    /* high: behind the next to look at */
    swap(part, part->first, pivot_of(part));
    for (;;) {
        for (int order; low < high && (order = order_of(part, low, part->first)) <= 0; low++)
            if (order == 0) swap(part, equal_low++, low);
        for (int order; low < high && (order = order_of(part, high - 1, part->first)) >= 0; high--)
            if (order == 0) swap(part, high - 1, --equal_high);
        if (low >= high) break;
        swap(part, low++, --high);
    }
    uint32_t smaller = low - equal_low, greater = equal_high - high;
    uint32_t equal = equal_low - part->first, others = part->end - equal_high;
    uint32_t moved = equal < smaller ? equal : smaller;
    swap_blocks(part, part->first, low - moved, moved);
    moved = greater < others ? greater : others;
    swap_blocks(part, low, part->end - moved, moved);
    *before = *after = *part;
    before->end = part->first + smaller;
    after->first = part->end - greater;
}

static void sort_before(Part part, uint32_t wanted)
{
    while (part.end - part.first >= FEW) {
        Part before, after;
        split(&part, &before, &after);
        if (before.end - before.first > 1) sort_before(before, wanted);
        if (after.end - after.first <= 1 || after.first >= wanted) return;
        part = after;
    }
    insert_all(&part);
}

void geo_order(GeoFinds *finds, GeoOrder order, uint32_t wanted)
{
    bool is_reversed = order == GEO_FARTHEST_FIRST;
    if (wanted < finds->count) {
        sort_before((Part){finds->items, 0, finds->count, is_reversed ? -1 : 1}, wanted);
        return;
    }
    for (uint32_t i = 0; i < finds->count; i++) finds->items[i].number = i;
    if (finds->count > 1)
        qsort(finds->items, finds->count, sizeof(GeoFind),
              is_reversed ? compare_reversed : compare_steadily);
}
