/* work.c -- counting work, and its price (work.h). */
#include "sim/store/work.h"

/* So many elements lie in the caches of a processor; each one more costs double. */
#define CACHED 16384

/* Comparisons for each doubling of a skiplist; the way to them lies all over the memory. */
#define PLACES 4

#define ELEMENT_BYTES 4096 /* the cost of an element includes this many bytes */

static uint64_t beyond_caches(uint64_t count)
{
    return count > CACHED ? 2 * count - CACHED : count;
}

/* Hashes have a value to each field, sorted sets a score. */
static uint64_t texts_of(const Value *value)
{
    return value->type == VALUE_HASH || value->type == VALUE_ZSET ? 2 : 1;
}

static uint64_t kib(const Value *string)
{
    return string->u.string.size / 1024;
}

void work_add_bytes(Work *work, uint64_t size, uint64_t count)
{
    if (size > count * ELEMENT_BYTES) work->long_bytes += size - count * ELEMENT_BYTES;
}

void work_read(Work *work, const Value *value, uint64_t count)
{
    if (value->type == VALUE_STRING) work_add(work, WORK_KIB, kib(value));
    else if (value_is_loose(value))
        work_add(work, WORK_LOOSE, texts_of(value) * beyond_caches(count));
    else work_add(work, WORK_PASSED, count);
}

void work_reply(Work *work, uint64_t texts, bool is_loose)
{
    work_add(work, is_loose ? WORK_LOOSE : WORK_COMPACT, beyond_caches(texts));
}

void work_build(Work *work, const Value *value)
{
    uint64_t count = value_count(value);
    if (value->type != VALUE_STRING) work_add_bytes(work, value_bytes(value), count);
    if (value->type == VALUE_STRING) {
        work_add(work, WORK_KIB, kib(value));
    } else if (!value_is_loose(value)) {
        work_add(work, WORK_PASSED, count);
    } else {
        work_add(work, WORK_CHANGED, count);
    }
}

void work_free(Work *work, const Value *value)
{
    if (value_is_loose(value)) work_add(work, WORK_FREED, beyond_caches(value_count(value)));
    if (value->type == VALUE_STREAM) /* measured: a node of 100 entries is freed like 20 passed */
        work_add(work, WORK_PASSED, value_count(value) / 5);
}

void work_change(Work *work, const Value *value)
{
    uint64_t count = value_count(value), texts = value->type == VALUE_HASH ? 2 : 1;
    if (value_is_loose(value)) {
        work_add(work, WORK_CHANGED, count > CACHED ? 2 * texts : texts);
    } else { /* two steps to write it; the field of a hash is searched for before */
        work_add(work, WORK_PASSED, value->type == VALUE_HASH ? 2 + count / 2 : 2);
    }
}

void work_temporary(Work *work, uint64_t count)
{
    work_add(work, WORK_CHANGED, count);
    work_add(work, WORK_FREED, beyond_caches(count));
}

void work_walk_keys(Work *work, uint64_t count, uint64_t total)
{
    work_add(work, total > CACHED ? WORK_KEY : WORK_NEAR_KEY, count);
}

static uint32_t doublings(uint64_t count)
{
    uint32_t steps = 0;
    while (count >> steps > 1) steps++;
    return steps;
}

void work_sort(Work *work, uint64_t count)
{
    work_add(work, WORK_COMPARED, count * doublings(count));
}

void work_search(Work *work, const Value *zset, uint64_t times)
{
    uint64_t count = value_count(zset);
    if (value_is_loose(zset)) work_add(work, WORK_COMPARED, PLACES * times * doublings(count));
    else work_add(work, WORK_PASSED, times * count / 2);
}

SimSpan work_take(Work *work)
{
    static const SimSpan costs[] = {
#define WORK(KIND, ns, what) ns,
#include "sim/store/work.def"
#undef WORK
    };
    SimSpan span = 0;
    if (!work->any) return 0;
    for (uint32_t kind = 0; kind < WORK_KINDS; kind++) span += work->counts[kind] * costs[kind];
    *work = (Work){.long_bytes = work->long_bytes};
    return span;
}
