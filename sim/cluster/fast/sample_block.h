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

#define SAMPLE_BLOCK 64                 /* random draws that are processed at once */
#define SAMPLE_WORDS (SAMPLE_BLOCK / 4) /* 64-bit random numbers per block, four draws in each */

/* The results of SAMPLE_BLOCK consecutive random draws from the hash table of peers. */
typedef struct SampleBlock {
    uint64_t ends;  /* bit i is set if random draw i yields a peer, which is found[i] */
    uint64_t carry; /* 1 if the next draw picks one of a hash bucket's peers, not a bucket */
    uint64_t states[SAMPLE_WORDS]; /* the random generator's state after each random number */
    uint64_t draws[SAMPLE_WORDS];
    uint16_t found[SAMPLE_BLOCK];
    uint16_t last; /* the hash bucket contents that the previous batch's last draw found */
} SampleBlock;

/* An iterator over randomly drawn peers, as needed for gossip:
 *
 *     samples_begin(&samples, self, env);
 *     while (...) ref = samples_next(&samples, about_how_many_more);
 *     samples_end(&samples);
 *
 * The node's random generator advances only in samples_end. */
typedef struct Samples {
    const Node *self;
    Rng *rng;        /* the node's random number generator */
    Rng next;        /* a copy of the node's generator that runs ahead of the peers returned */
    Draws draws;     /* unused random bits, for when peers are drawn one at a time */
    uint64_t left;   /* a bit for each peer that was drawn in advance and not yet returned */
    uint32_t latest; /* which of the draws made in advance found the last returned peer */
    uint32_t count;  /* peers returned so far */
    bool single;     /* peers are drawn one at a time instead of in blocks */
    SampleBlock block;
} Samples;

void samples_begin(Samples *samples, const Node *self, const NodeEnv *env);
void samples_end(Samples *samples);
/* Draws a batch of random peers in advance, of which about `wanted` are needed; only one if samples->single is set. */
void samples_draw(Samples *samples, uint32_t wanted);

static inline PeerRef samples_next(Samples *samples, uint32_t wanted)
{
    while (samples->left == 0) samples_draw(samples, wanted);
    samples->latest = (uint32_t)__builtin_ctzll(samples->left);
    samples->left &= samples->left - 1;
    samples->count++;
    return samples->block.found[samples->latest];
}

/* sample_several draws up to `tries` random peers, until it has `wanted` different ones whose element of `stamps` (by
 * NodeId, for all nodes) is not `stamp`. It sets those elements, writes the peers to `out` and returns their number.
 * The peer table must have no handshakes. Once in several hundred calls it gives up and returns this value; the random
 * generator has then not advanced, but some elements of `stamps` are set. */
#define SAMPLE_REDO UINT32_MAX
uint32_t sample_several(const Node *self, uint32_t wanted, uint32_t tries, uint8_t stamp,
                        uint8_t *stamps, Rng *rng, NodeId *out);

#endif
