/* slot_sizes.c -- see slot_sizes.h. */
#include "sim/twin/slot_sizes.h"

#include "sim/base/bitset.h"

constexpr uint64_t PARTS = 200; /* a difference of one such part of a node's data is negligible */
constexpr uint64_t OUTLIER_FACTOR = 10;
/* What MEMORY USAGE leaves out at most: the entries of a key in the hash tables, and the tables of a slot. */
constexpr uint64_t KEY_EXTRA = 24;
constexpr uint64_t EXPIRY_EXTRA = 40;
constexpr uint64_t SLOT_EXTRA = 256;
/* The error of a sample, and the memory that a server takes after its start for other things than keys. */
constexpr uint64_t SLACK_PERCENT = 5;
constexpr uint64_t SLACK_BYTES = 1 << 20;

/* The slots of a node, with the sums of all earlier ones. */
typedef struct Total {
    uint16_t slot;
    uint64_t keys, memory;
} Total;

typedef struct Estimate {
    const DataSize *size;
    uint64_t keys[SLOT_COUNT], memory[SLOT_COUNT]; /* without the big keys */
    DataRanges big;                                /* a range for each of those */
    Total totals[SLOT_COUNT + 1];
} Estimate;

/* The product can exceed 64 bits. */
static uint64_t scaled(uint64_t amount, uint64_t numerator, uint64_t denominator)
{
    return (uint64_t)((unsigned _BitInt(128))amount * numerator / denominator);
}

/* --- the memory of each slot --- */

/* A sampled key stands for the slot's other keys too, unless it is far larger than the rest and would add much to the
 * node's memory. A key that does so by itself gets a range of its own. */
static void extrapolate(Estimate *self, const KeySample *samples, uint32_t count)
{
    uint16_t slot = samples->slot;
    uint64_t sum = 0, outliers = 0, usual = 0, part = self->size->memory / PARTS;
    uint64_t node_mean = self->size->memory / self->size->keys, least = UINT64_MAX;
    if (self->keys[slot] < count) self->keys[slot] = count;
    uint64_t weight = self->keys[slot] / count;
    for (uint32_t i = 0; i < count; i++)
        if (samples[i].bytes < least) least = samples[i].bytes;
    if (count == 1 || least < node_mean) least = node_mean;
    for (uint32_t i = 0; i < count; i++) {
        uint64_t bytes = samples[i].bytes;
        if (bytes <= OUTLIER_FACTOR * least || bytes <= part / weight) {
            sum += bytes;
            usual++;
            continue;
        }
        outliers++;
        if (bytes <= part || self->keys[slot] == 1) {
            self->memory[slot] += bytes;
            continue;
        }
        array_push(nullptr, &self->big, ((DataRange){slot, slot, 1, bytes}));
        self->keys[slot]--;
        outliers--;
    }
    if (usual > 0) self->memory[slot] += scaled(sum, self->keys[slot] - outliers, usual);
}

static void estimate_slots(Estimate *self, const SlotMeasurement *measured)
{
    const KeySample *samples = measured->samples.items;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        self->keys[slot] = measured->keys[slot];
        self->memory[slot] = measured->memory[slot];
    }
    for (uint32_t first = 0, end = 0; first < measured->samples.count; first = end) {
        while (end < measured->samples.count && samples[end].slot == samples[first].slot) end++;
        extrapolate(self, samples + first, end - first);
    }
}

/* Fits the sum to the memory of INFO, by the number of keys if it is too low. Returns what that leaves unexplained. */
static uint64_t fit_to_size(Estimate *self)
{
    uint64_t keys = 0, found = 0, wanted = self->size->memory;
    uint64_t extra = self->size->keys * KEY_EXTRA + self->size->expiring * EXPIRY_EXTRA;
    for (uint32_t i = 0; i < self->big.count; i++) found += self->big.items[i].memory;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        keys += self->keys[slot];
        found += self->memory[slot];
        extra += self->keys[slot] > 0 ? SLOT_EXTRA : 0;
    }
    if (found == 0 && keys == 0) return wanted;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (found > wanted) self->memory[slot] = scaled(self->memory[slot], wanted, found);
        else self->memory[slot] += scaled(wanted - found, self->keys[slot], keys);
    }
    for (uint32_t i = 0; found > wanted && i < self->big.count; i++)
        self->big.items[i].memory = scaled(self->big.items[i].memory, wanted, found);
    if (found == 0) return wanted;
    uint64_t slack = wanted / 100 * SLACK_PERCENT + SLACK_BYTES;
    return found + extra + slack < wanted ? wanted - found - extra : 0;
}

/* --- ranges --- */

/* Returns how far a sum is from that of even data, in PARTS of `whole`, times 100. One key more or less is no error. */
static uint64_t deviation(uint64_t sum, uint64_t even, uint64_t whole, uint64_t one_key)
{
    uint64_t difference = sum > even ? sum - even : even - sum;
    return difference > one_key ? scaled(difference, 100 * PARTS, whole) : 0;
}

/* Returns the place between `first` and `end` at which the data differs most from even data, or 0 if that is little. */
static uint32_t find_split(const Estimate *self, uint32_t first, uint32_t end)
{
    const Total *from = &self->totals[first], *to = &self->totals[end];
    const DataSize *size = self->size;
    uint64_t most = 100;
    uint32_t place = 0;
    for (uint32_t i = first + 1; i < end; i++) {
        const Total *at = &self->totals[i];
        uint64_t keys =
            deviation(at->keys - from->keys, scaled(to->keys - from->keys, i - first, end - first),
                      size->keys, 1);
        uint64_t memory = deviation(at->memory - from->memory,
                                    scaled(to->memory - from->memory, i - first, end - first),
                                    size->memory, size->memory / size->keys);
        if (keys <= most && memory <= most) continue;
        most = keys > memory ? keys : memory;
        place = i;
    }
    return place;
}

/* Divides the slots until each part is even (the algorithm of Douglas and Peucker). */
static void divide(Estimate *self, const uint64_t *slots, DataRanges *ranges)
{
    ARRAY_OF(uint32_t) ends = {};
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (!bitset_has(slots, slot)) continue;
        Total *total = &self->totals[count++];
        total->slot = (uint16_t)slot;
        total[1] = (Total){0, total->keys + self->keys[slot], total->memory + self->memory[slot]};
    }
    array_push(nullptr, &ends, count);
    for (uint32_t first = 0; ends.count > 0;) {
        uint32_t end = ends.items[ends.count - 1], place = find_split(self, first, end);
        if (place > 0) {
            array_push(nullptr, &ends, place);
            continue;
        }
        const Total *from = &self->totals[first], *to = &self->totals[end];
        if (to->keys > from->keys)
            array_push(nullptr, ranges,
                       ((DataRange){from->slot, to[-1].slot, to->keys - from->keys,
                                    to->memory > from->memory ? to->memory - from->memory : 1}));
        first = end;
        ends.count--;
    }
    array_deinit(nullptr, &ends);
}

uint64_t slot_sizes_estimate(const SlotMeasurement *measured, const uint64_t *slots,
                             const DataSize *size, DataRanges *ranges)
{
    SIM_ASSERT(size->keys > 0 && size->memory > 0);
    Estimate *self = mem_alloc(nullptr, sizeof(*self));
    self->size = size;
    estimate_slots(self, measured);
    uint64_t unmeasured = fit_to_size(self);
    array_clear(ranges);
    divide(self, slots, ranges);
    for (uint32_t i = 0; i < self->big.count; i++) array_push(nullptr, ranges, self->big.items[i]);
    array_deinit(nullptr, &self->big);
    mem_free(nullptr, self, sizeof(*self));
    return unmeasured;
}
