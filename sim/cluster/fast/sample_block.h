/* sample_block.h -- These functions draw many random records at once, which is faster than drawing them one by one.
 *
 * They find the same records and consume the same random numbers as sample_record (sample.h). test_sample compares them
 * with single draws, and test_long_way compares whole runs.
 *
 * Each draw selects either a bucket or, if the previous draw has found a chain, a position in that chain. Telling the
 * two apart would take two unpredictable branches for each record. So 64 draws are taken at a time, and bit masks
 * classify them. In a cluster of 300 nodes, this makes a message a fifth cheaper. */
#ifndef CLUSTER_SAMPLE_BLOCK_H
#define CLUSTER_SAMPLE_BLOCK_H

#include "sim/cluster/table/sample.h"

#define SAMPLE_BLOCK 64                 /* draws */
#define SAMPLE_WORDS (SAMPLE_BLOCK / 4) /* random numbers: each has the bits for four draws */

/* The results of SAMPLE_BLOCK consecutive draws. */
typedef struct SampleBlock {
    uint64_t ends;  /* bit i is set if draw i yields a record, which is found[i] */
    uint64_t carry; /* 1 if the first draw of the next block selects a position in a chain */
    uint64_t states[SAMPLE_WORDS]; /* of the generator, after each random number */
    uint64_t draws[SAMPLE_WORDS];
    uint16_t found[SAMPLE_BLOCK];
    uint16_t last; /* the result of the last draw of the previous block */
} SampleBlock;

/* An iterator over random records:
 *
 *     samples_begin(&samples, self, env);
 *     while (...) ref = samples_next(&samples, about_how_many_more);
 *     samples_end(&samples);
 *
 * The node's random generator advances only in samples_end. */
typedef struct Samples {
    const Node *self;
    Rng *rng;        /* the node's generator */
    Rng next;        /* a copy of that generator, which runs ahead */
    Draws draws;     /* used only if `single` is set */
    uint64_t left;   /* the bits of block.ends whose records have not been returned yet */
    uint32_t latest; /* the draw in the block that found the latest record */
    uint32_t count;  /* records so far */
    bool single;     /* records are drawn one at a time, by sample_record */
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

/* sample_several draws up to `tries` records, until it has `wanted` different ones that `stamps` does not mark with
 * `stamp`. It marks them, writes them to `out` and returns their number. The table must have no handshakes, and
 * `stamps` must have room for every identity. Once in several hundred calls it gives up and returns SAMPLE_REDO; the
 * generator has then not advanced, but some records are marked. */
#define SAMPLE_REDO UINT32_MAX
uint32_t sample_several(const Node *self, uint32_t wanted, uint32_t tries, uint8_t stamp,
                        uint8_t *stamps, Rng *rng, NodeId *out);

#endif
