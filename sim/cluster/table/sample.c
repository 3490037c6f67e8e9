/* sample.c -- the hash table behind random draws (sample.h). sample_block.c draws faster. */
#include "sim/cluster/table/sample.h"

#include "sim/base/hash/hash.h"

#include <string.h>

#define BUCKETS_MIN 4 /* DICT_HT_INITIAL_SIZE */

/* Words for chains: the worst case has two records in each, and then some for growth. */
static uint32_t chain_words(uint32_t bucket_count)
{
    uint32_t words = bucket_count * 3 / 2 + 16;
    return words < SAMPLE_CHAIN ? words : SAMPLE_CHAIN;
}

/* By the name of the record: an identity, or the random ID of a handshake. */
static uint32_t bucket_of(const Node *self, PeerRef ref)
{
    uint64_t name = ref;
    if (ref & PEER_HANDSHAKE) {
        name = (UINT64_C(1) << 32) + self->handshake_names.items[ref & 0x7FFF].number;
    }
    return (uint32_t)hash_u64(self->bucket_seed, name) & (self->bucket_count - 1);
}

/* Counts, then gives each chain its place, then fills from the youngest on. */
void sample_rebuild(Node *self)
{
    uint32_t used = 0;
    memset(self->buckets, 0, self->bucket_count * sizeof(uint16_t));
    for (uint32_t i = 0; i < self->known.count; i++)
        self->buckets[bucket_of(self, self->known.items[i])]++;
    for (uint32_t i = 0; i < self->bucket_count; i++) {
        uint32_t length = self->buckets[i];
        self->buckets[i] = length > 1 ? (uint16_t)(SAMPLE_CHAIN + used) : SAMPLE_NONE;
        if (length <= 1) continue;
        self->chains[used] = 0;
        used += length + 1;
    }
    SIM_ASSERT(used <= chain_words(self->bucket_count));
    self->chains_used = used;
    for (uint32_t i = self->known.count; i-- > 0;) {
        PeerRef ref = self->known.items[i];
        uint16_t *bucket = &self->buckets[bucket_of(self, ref)];
        if (sample_is_chain(*bucket)) {
            uint16_t *chain = &self->chains[*bucket & (uint16_t)~SAMPLE_KIND];
            chain[++chain[0]] = ref;
        } else {
            *bucket = ref;
        }
    }
}

static uint32_t order_of(Node *self, PeerRef ref)
{
    return node_peer(self, ref)->order;
}

void sample_insert(Node *self, PeerRef ref)
{
    uint16_t *bucket = &self->buckets[bucket_of(self, ref)];
    if (*bucket == SAMPLE_NONE) {
        *bucket = ref;
        return;
    }
    const uint16_t single[2] = {1, *bucket};
    const uint16_t *before = sample_is_chain(*bucket) ? sample_chain(self, *bucket) : single;
    uint32_t length = before[0];
    if (self->chains_used + length + 2 > chain_words(self->bucket_count)) {
        sample_rebuild(self); /* without the gaps that moved chains have left */
        return;
    }
    uint16_t *after = &self->chains[self->chains_used];
    uint32_t order = order_of(self, ref), at = 1;
    for (; at <= length && order_of(self, before[at]) > order; at++) after[at] = before[at];
    after[at] = ref;
    for (; at <= length; at++) after[at + 1] = before[at];
    after[0] = (uint16_t)(length + 1);
    *bucket = (uint16_t)(SAMPLE_CHAIN + self->chains_used);
    self->chains_used += length + 2;
}

void sample_remove(Node *self, PeerRef ref)
{
    uint16_t *bucket = &self->buckets[bucket_of(self, ref)];
    if (!sample_is_chain(*bucket)) {
        SIM_ASSERT(*bucket == ref);
        *bucket = SAMPLE_NONE;
        return;
    }
    uint16_t *chain = &self->chains[*bucket & (uint16_t)~SAMPLE_KIND];
    uint32_t at = 1;
    while (chain[at] != ref) {
        at++;
        SIM_ASSERT(at <= chain[0]);
    }
    for (; at < chain[0]; at++) chain[at] = chain[at + 1];
    if (--chain[0] == 1) *bucket = chain[1];
}

/* The table doubles when a record comes and there are as many as buckets; it never shrinks. */
void sample_append(Node *self, Mem *mem)
{
    uint32_t count = self->known.count;
    SIM_ASSERT(count >= 1);
    if (count <= self->bucket_count) {
        sample_insert(self, self->known.items[count - 1]);
        return;
    }
    uint32_t old = self->bucket_count;
    uint32_t new = old ? 2 * old : BUCKETS_MIN;
    size_t words = old ? chain_words(old) : 0;
    self->buckets = mem_resize(mem, self->buckets, old * sizeof(uint16_t), new * sizeof(uint16_t));
    self->chains = mem_resize(mem, self->chains, words * sizeof(uint16_t),
                              chain_words(new) * sizeof(uint16_t));
    self->bucket_count = new;
    sample_rebuild(self);
}

void sample_deinit(Node *self, Mem *mem)
{
    size_t words = self->bucket_count ? chain_words(self->bucket_count) : 0;
    mem_free(mem, self->buckets, self->bucket_count * sizeof(uint16_t));
    mem_free(mem, self->chains, words * sizeof(uint16_t));
    self->buckets = self->chains = NULL;
    self->bucket_count = self->chains_used = 0;
}

/* --- one draw --- */

/* Is this draw one of those that would favour the small results? */
static inline bool is_biased(uint32_t product, uint32_t bound)
{
    uint32_t low = product & 0xFFFF;
    return low < bound && low < 65536 % bound;
}

PeerRef sample_from_chain(const uint16_t *chain, Draws *draws)
{
    uint32_t length = chain[0];
    for (;;) {
        uint32_t product = draws_next(draws) * length;
        if (!is_biased(product, length)) return chain[1 + (product >> 16)];
    }
}

/* --- adjacent records --- */

#define STEPS_PER_RECORD 10
#define EMPTY_RUN_MIN                                                                              \
    5 /* after so many empty buckets, and more than `count`, it begins elsewhere */

/* Adds a whole bucket. Records beyond `count` replace random earlier ones, so the end of a chain has its chance. */
static uint32_t collect(const Node *self, uint16_t bucket, uint32_t seen, uint32_t count, Rng *rng,
                        PeerRef *found)
{
    const uint16_t single[2] = {1, bucket};
    const uint16_t *chain = sample_is_chain(bucket) ? sample_chain(self, bucket) : single;
    for (uint32_t i = 1; i <= chain[0]; i++, seen++) {
        uint32_t place = seen < count ? seen : (uint32_t)rng_below(rng, seen + 1);
        if (place < count) found[place] = chain[i];
    }
    return seen;
}

uint32_t sample_adjacent(const Node *self, uint32_t count, Rng *rng, PeerRef *found)
{
    uint32_t mask = self->bucket_count - 1, at = (uint32_t)rng_next(rng) & mask;
    uint32_t seen = 0, empty = 0;
    if (count > self->known.count) count = self->known.count;
    for (uint32_t steps = count * STEPS_PER_RECORD; steps > 0 && seen < count; steps--) {
        if (self->buckets[at] != SAMPLE_NONE) {
            seen = collect(self, self->buckets[at], seen, count, rng, found);
            empty = 0;
        } else if (++empty >= EMPTY_RUN_MIN && empty > count) {
            at = (uint32_t)rng_next(rng) & mask;
            empty = 0;
        }
        at = (at + 1) & mask;
    }
    return seen < count ? seen : count;
}

uint32_t sample_in_a_row(const Node *self, uint32_t count, Rng *rng, PeerRef *found)
{
    uint32_t size = self->known.count, first = (uint32_t)rng_below(rng, size);
    if (count > size) count = size;
    uint32_t until_end = count < size - first ? count : size - first;
    memcpy(found, &self->known.items[first], until_end * sizeof(*found));
    memcpy(found + until_end, self->known.items, (count - until_end) * sizeof(*found));
    return count;
}

/* --- checks --- */

static void check_chain(Node *self, const uint16_t *chain, uint32_t bucket)
{
    SIM_ASSERT(chain[0] >= 2);
    for (uint32_t i = 1; i <= chain[0]; i++) {
        SIM_ASSERT(bucket_of(self, chain[i]) == bucket);
        SIM_ASSERT(node_peer(self, chain[i])->used);
        SIM_ASSERT(i == 1 || order_of(self, chain[i - 1]) > order_of(self, chain[i]));
    }
}

void sample_check(const Node *node)
{
    Node *self = (Node *)(uintptr_t)node; /* node_peer wants one that may be written */
    uint32_t found = 0;
    for (uint32_t i = 0; i < self->bucket_count; i++) {
        uint16_t bucket = self->buckets[i];
        if (bucket == SAMPLE_NONE) continue;
        if (sample_is_chain(bucket)) {
            check_chain(self, sample_chain(self, bucket), i);
            found += sample_chain(self, bucket)[0];
        } else {
            SIM_ASSERT(bucket_of(self, bucket) == i && node_peer(self, bucket)->used);
            found++;
        }
    }
    SIM_ASSERT(found == self->known.count);
}
