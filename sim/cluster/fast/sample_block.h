/* sample_block.h -- many random records at once, and faster than one after the other.
 *
 * The rule is sample_record (sample.h): these functions find the same records and take the same
 * random numbers. test_sample compares them with single draws, and test_long_way whole runs.
 *
 * Each draw either names a bucket or, when the draw before it has found a chain, a place in that
 * chain. Which of them it is would be a branch that the processor cannot predict, twice for each
 * record. So 64 draws are taken at a time, and bit masks say what each of them is. In a cluster of
 * 300 nodes that made a message a fifth cheaper. */
#ifndef CLUSTER_SAMPLE_BLOCK_H
#define CLUSTER_SAMPLE_BLOCK_H

#include "sim/cluster/table/sample.h"

#define SAMPLE_BLOCK 64                 /* draws */
#define SAMPLE_WORDS (SAMPLE_BLOCK / 4) /* random numbers: each has the bits for four draws */

/* What a row of draws has found. */
typedef struct SampleBlock {
    uint64_t ends;                 /* a bit for each draw that ends at a record: found[i] */
    uint64_t carry;                /* 1 if the first draw of the next block is a place in a chain */
    uint64_t states[SAMPLE_WORDS]; /* of the generator, after each random number */
    uint64_t draws[SAMPLE_WORDS];
    uint16_t found[SAMPLE_BLOCK];
    uint16_t last; /* what the last draw of the block before has found */
} SampleBlock;

/* A row of random records, as long as somebody asks:
 *
 *     samples_begin(&samples, self, env);
 *     while (...) ref = samples_next(&samples, about_how_many_more);
 *     samples_end(&samples);
 *
 * Only samples_end moves the generator of the node on. */
typedef struct Samples {
    const Node *self;
    Rng *rng;        /* the node's generator */
    Rng next;        /* the same, ahead of it */
    Draws draws;     /* while `single` */
    uint64_t left;   /* of block.ends: those that nobody has asked for yet */
    uint32_t latest; /* the draw in the block that found the latest record */
    uint32_t count;  /* records so far */
    bool single;     /* one after the other, by sample_record */
    SampleBlock block;
} Samples;

void samples_begin(Samples *samples, const Node *self, const NodeEnv *env);
void samples_end(Samples *samples);
/* Draws the next block, for about `wanted` records; or one record if they are drawn singly. */
void samples_draw(Samples *samples, uint32_t wanted);

static inline PeerRef samples_next(Samples *samples, uint32_t wanted)
{
    while (samples->left == 0) samples_draw(samples, wanted);
    samples->latest = (uint32_t)__builtin_ctzll(samples->left);
    samples->left &= samples->left - 1;
    samples->count++;
    return samples->block.found[samples->latest];
}

/* Draws records until `wanted` different ones are found that `stamps` does not mark with `stamp`,
 * but at most `tries`; marks them and writes them to `out`. Only where the table has no handshakes.
 * `stamps` has room for every identity. SAMPLE_REDO: this way does not do, which happens once in
 * some hundred calls. Then the generator has not moved, but some records are marked. */
#define SAMPLE_REDO UINT32_MAX
uint32_t sample_several(const Node *self, uint32_t wanted, uint32_t tries, uint8_t stamp,
                        uint8_t *stamps, Rng *rng, NodeId *out);

#endif
