/* sample_block.c -- draws by the block (sample_block.h).
 *
 * All draws are looked up as if each named a bucket. Then bit masks say which of them are places in
 * chains instead: in a row of draws that found chains every second one is. */
#include "sim/cluster/fast/sample_block.h"

#if defined(__SSE2__)
#include <emmintrin.h>
#endif

/* Of the draws, those that are places in the chain found by the one before. *carry: whether the
 * first is, and then whether the one after the last will be. */
static uint64_t places_in_chains(uint64_t chain, uint64_t *carry)
{
    const uint64_t even = UINT64_C(0x5555555555555555);
    chain &= ~*carry;
    uint64_t follows = chain << 1 | *carry;
    uint64_t odd_starts = chain & ~even & ~follows;
    uint64_t sum = odd_starts + chain;
    *carry = sum < chain;
    return (even ^ sum << 1) & follows;
}

/* What four draws find if each names a bucket. */
static inline uint64_t look_up(const Node *self, uint32_t word, Rng *rng, SampleBlock *block)
{
    const uint16_t *buckets = self->buckets;
    uint32_t mask = self->bucket_count - 1;
    uint64_t bits = rng_next(rng);
    block->states[word] = rng->state;
    block->draws[word] = bits;
    return (uint64_t)buckets[bits & mask] | (uint64_t)buckets[bits >> 16 & mask] << 16 |
           (uint64_t)buckets[bits >> 32 & mask] << 32 | (uint64_t)buckets[bits >> 48 & mask] << 48;
}

/* Fills the block; the bits of the draws that found one record, and of those that found a chain.
 * Two words at a time, which stay in a register: what was just written in pieces is slow to read
 * back as a whole. */
static void look_up_all(const Node *self, uint32_t words, Rng *rng, SampleBlock *block,
                        uint64_t *single, uint64_t *chain)
{
    *single = *chain = 0;
    for (uint32_t i = 0; i < words; i += 2) {
        uint64_t low = look_up(self, i, rng, block), high = UINT64_MAX;
        if (i + 1 < words) high = look_up(self, i + 1, rng, block);
#if defined(__SSE2__)
        const __m128i last_single = _mm_set1_epi16(SAMPLE_CHAIN - 1), nothing = _mm_set1_epi16(-1);
        __m128i found = _mm_set_epi64x((long long)high, (long long)low);
        _mm_storeu_si128((__m128i *)(void *)&block->found[4 * i], found);
        __m128i kinds =
            _mm_packs_epi16(_mm_cmpgt_epi16(found, last_single), _mm_cmpeq_epi16(found, nothing));
        uint32_t bits = (uint32_t)_mm_movemask_epi8(kinds);
        *chain |= (uint64_t)(bits & 0xFF) << 4 * i;
        *single |= (uint64_t)(~(bits | bits >> 8) & 0xFF) << 4 * i;
#else
        for (uint32_t k = 0; k < 8; k++) {
            uint16_t found = (uint16_t)((k < 4 ? low : high) >> 16 * (k % 4));
            bool is_chained = sample_is_chain(found);
            block->found[4 * i + k] = found;
            *chain |= (uint64_t)is_chained << (4 * i + k);
            *single |= (uint64_t)(!is_chained && found != SAMPLE_NONE) << (4 * i + k);
        }
#endif
    }
}

/* Draws for about `wanted` records. block->carry is 0 before the first block of a row. False: a
 * draw may be one that sample_from_chain refuses, so the row must be drawn singly from its
 * beginning. */
static bool draw_block(const Node *self, uint32_t wanted, Rng *rng, SampleBlock *block)
{
    uint32_t words = wanted * 9 / 16 + 1; /* two draws a record, and some in vain */
    uint64_t single, chain;
    bool biased = false;
    if (words > SAMPLE_WORDS) words = SAMPLE_WORDS;
    look_up_all(self, words, rng, block, &single, &chain);
    uint64_t places = places_in_chains(chain, &block->carry);
    if (words < SAMPLE_WORDS) {
        block->carry = places >> 4 * words & 1;
        places &= (UINT64_C(1) << 4 * words) - 1;
        single &= (UINT64_C(1) << 4 * words) - 1;
    }
    uint16_t last = block->found[4 * words - 1];
    for (uint64_t left = places; left != 0; left &= left - 1) {
        uint32_t i = (uint32_t)__builtin_ctzll(left);
        const uint16_t *from = sample_chain(self, i ? block->found[i - 1] : block->last);
        uint32_t draw = (uint32_t)(block->draws[i / 4] >> 16 * (i % 4) & 0xFFFF);
        uint32_t product = draw * from[0];
        biased |= (product & 0xFFFF) < from[0]; /* perhaps: once in some ten thousand draws */
        block->found[i] = from[1 + (product >> 16)];
    }
    block->last = last;
    block->ends = (single & ~places) | places;
    return !biased;
}

/* --- a row of records --- */

void samples_begin(Samples *samples, const Node *self, const NodeEnv *env)
{
    samples->self = self;
    samples->rng = env->rng;
    samples->next = *env->rng;
    samples->draws = (Draws){.rng = &samples->next};
    samples->left = samples->block.carry = 0;
    samples->count = 0;
    samples->single = env->long_way;
}

/* From the beginning, past those that were given already. */
static void begin_singly(Samples *samples)
{
    samples->single = true;
    samples->next = *samples->rng;
    for (uint32_t i = 0; i < samples->count; i++) sample_record(samples->self, &samples->draws);
}

void samples_draw(Samples *samples, uint32_t wanted)
{
    if (!samples->single && !draw_block(samples->self, wanted, &samples->next, &samples->block))
        begin_singly(samples);
    if (samples->single) {
        samples->block.found[0] = sample_record(samples->self, &samples->draws);
        samples->block.states[0] = samples->next.state;
        samples->block.ends = 1;
    }
    samples->left = samples->block.ends;
}

void samples_end(Samples *samples)
{
    if (samples->count > 0) samples->rng->state = samples->block.states[samples->latest / 4];
}

/* --- different records --- */

uint32_t sample_several(const Node *self, uint32_t wanted, uint32_t tries, uint8_t stamp,
                        uint8_t *stamps, Rng *rng, NodeId *out)
{
    SampleBlock block;
    Rng next = *rng;
    uint32_t count = 0;
    block.carry = 0;
    if (wanted == 0 || tries == 0) return 0;
    for (;;) {
        if (!draw_block(self, wanted - count, &next, &block)) return SAMPLE_REDO;
        uint64_t ends = block.ends;
        uint32_t most = (uint32_t)__builtin_popcountll(ends);
        if (count + most < wanted && most < tries) { /* none of these is the last */
            tries -= most;
            for (; ends != 0; ends &= ends - 1) {
                NodeId node = block.found[__builtin_ctzll(ends)];
                out[count] = node;
                count += stamps[node] != stamp;
                stamps[node] = stamp;
            }
            continue;
        }
        for (; ends != 0; ends &= ends - 1) {
            uint32_t i = (uint32_t)__builtin_ctzll(ends);
            NodeId node = block.found[i];
            out[count] = node;
            count += stamps[node] != stamp;
            stamps[node] = stamp;
            if (count < wanted && --tries > 0) continue;
            rng->state = block.states[i / 4];
            return count;
        }
    }
}
