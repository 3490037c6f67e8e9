/* placeholder.c -- see placeholder.h. */
#include "sim/base/placeholder.h"

#include "sim/base/text/scan.h"

#include <inttypes.h>
#include <string.h>

#define KEYS_LABEL   "<placeholder keys="
#define MEMORY_LABEL " memory="
#define KEY_OVERHEAD 80 /* the bytes of a key's memory that are not serialized, such as pointers */

#define UNSCALED_MAX 500000 /* the most keys of a cluster that is not a scale model */
#define SCALED_TOTAL 65536  /* four per slot, so that a slot can be partly migrated */
#define SCALED_MIN   1000   /* per node, so that memory changes in steps of at most 0.1% */

void placeholder_append(uint64_t keys, uint64_t memory, Text *out)
{
    text_append(out, KEYS_LABEL "%" PRIu64 MEMORY_LABEL "%" PRIu64 ">", keys, memory);
}

/* Removes a label and a number from the start of *text. Returns 0 unless the number is between 1 and `most`. */
static uint64_t take_labeled(Slice *text, Slice label, uint64_t most)
{
    uint64_t number;
    uint32_t at = label.size;
    if (text->size < at || memcmp(text->chars, label.chars, at) != 0 ||
        !scan_number(*text, &at, most, &number))
        return 0;
    *text = (Slice){text->chars + at, text->size - at};
    return number;
}

/* If *text begins with a placeholder, adds it to *sum and leaves its closing bracket as the first character. */
static void take_placeholder(Slice *text, Represented *sum)
{
    uint64_t keys = take_labeled(text, slice_of(KEYS_LABEL), PLACEHOLDER_KEYS_MAX);
    if (keys == 0) return;
    uint64_t memory = take_labeled(text, slice_of(MEMORY_LABEL), PLACEHOLDER_MEMORY_MAX);
    if (memory == 0 || text->size == 0 || text->chars[0] != '>') return;
    uint64_t overhead = keys * KEY_OVERHEAD, overhead_max = memory / 4 * 3;
    uint64_t bytes = memory - (overhead < overhead_max ? overhead : overhead_max);
    sum->keys += keys;
    sum->more_keys += keys - 1;
    sum->memory += memory;
    sum->bytes += bytes;
    sum->mean_bytes += bytes / keys;
}

Represented placeholder_read(Slice value)
{
    Represented one = {0};
    if (value.size < sizeof(KEYS_LABEL) || value.chars[0] != '<') return one;
    take_placeholder(&value, &one);
    return value.size == 1 ? one : (Represented){0};
}

Represented placeholder_sum(Slice bytes)
{
    Represented sum = {0};
    for (const char *at; bytes.size > 0 && (at = memchr(bytes.chars, '<', bytes.size));) {
        Slice rest = {at, bytes.size - (uint32_t)(at - bytes.chars)};
        bytes = (Slice){rest.chars + 1, rest.size - 1};
        take_placeholder(&rest, &sum);
    }
    return sum;
}

void placeholder_append_option(const DataSize *size, const DataRanges *ranges, Text *out)
{
    text_append(out, "{ count = %" PRIu64 ", memory = %" PRIu64, size->keys, size->memory);
    if (size->expiring > 0) text_append(out, ", expiring = %" PRIu64, size->expiring);
    if (size->overhead > 0) text_append(out, ", overhead = %" PRIu64, size->overhead);
    if (size->unmeasured > 0) text_append(out, ", unmeasured = %" PRIu64, size->unmeasured);
    for (uint32_t i = 0; i < ranges->count; i++) {
        const DataRange *range = &ranges->items[i];
        text_append(out, "%s%s{ %u, %u, %" PRIu64 ", %" PRIu64 " }", i == 0 ? ", slots = {" : ",",
                    i % 3 == 0 ? "\n      " : " ", range->first, range->last, range->keys,
                    range->memory);
    }
    text_append(out, ranges->count > 0 ? " } }" : " }");
}

/* Returns how many real keys a placeholder represents in a cluster of `total` keys. */
static uint64_t scale_for(uint64_t total)
{
    return total <= UNSCALED_MAX ? 1 : (total + SCALED_TOTAL - 1) / SCALED_TOTAL;
}

bool placeholder_is_model(uint64_t total)
{
    return scale_for(total) > 1;
}

bool placeholder_describe_model(uint64_t total, Text *out)
{
    if (!placeholder_is_model(total)) return false;
    text_append(out,
                "a scale model, in which one key represents about %" PRIu64
                " real keys; memory, durations and "
                "losses are to scale, but commands such as DBSIZE count it once",
                scale_for(total));
    return true;
}

uint32_t placeholder_count(uint64_t keys, uint64_t total)
{
    uint64_t count = keys / scale_for(total), least = keys < SCALED_MIN ? keys : SCALED_MIN;
    return (uint32_t)(count > least ? count : least);
}

/* A range gets the greater of its shares of the keys and of the memory, so that no placeholder is needlessly large. */
uint32_t placeholder_range_count(const DataRange *range, const DataSize *size, uint32_t count)
{
    uint64_t by_keys = range->keys * count / size->keys;
    uint64_t by_memory = range->memory * count / (size->memory > 0 ? size->memory : 1);
    uint64_t share = by_keys > by_memory ? by_keys : by_memory;
    if (share > range->keys) share = range->keys;
    return share > 0 ? (uint32_t)share : 1;
}
