/* sample.h -- a random record of the table, as Redis draws one (protocol.md §3.5, §3.6 step 3).
 *
 * Redis keeps its records in a hash table of chains. dictGetRandomKey draws a bucket until one is
 * not empty, then one of its chain: a record that shares its bucket with others comes up less often
 * than one that is alone, and it stays so for the life of the process, because the hash is seeded
 * once. Among six nodes in eight buckets one is easily mentioned half as often as the rest, so a
 * join takes twice as long as it would with fair draws. Which bucket a record falls into is drawn
 * from the node's own stream.
 *
 * Node.buckets says of each bucket in one word what a draw of it gives: a record, nothing, or the
 * place of its chain in Node.chains, where the length stands before the records, the youngest
 * first. So a draw needs no other table. */
#ifndef CLUSTER_SAMPLE_H
#define CLUSTER_SAMPLE_H

#include "sim/cluster/node.h"

#define SAMPLE_NONE  ((uint16_t)0xFFFF) /* an empty bucket */
#define SAMPLE_CHAIN ((uint16_t)0x4000) /* SAMPLE_CHAIN + place; a PeerRef has 0 or 2 there */
#define SAMPLE_KIND  ((uint16_t)0xC000)

/* Random bits, 16 at a time, four from one random number. */
typedef struct Draws {
    Rng *rng;
    uint64_t bits;
    uint32_t left;
} Draws;

static inline uint32_t draws_next(Draws *draws)
{
    if (draws->left == 0) {
        draws->bits = rng_next(draws->rng);
        draws->left = 4;
    }
    uint32_t next = (uint32_t)(draws->bits & 0xFFFF);
    draws->bits >>= 16;
    draws->left--;
    return next;
}

static inline bool sample_is_chain(uint16_t bucket)
{
    return (bucket & SAMPLE_KIND) == SAMPLE_CHAIN;
}

static inline const uint16_t *sample_chain(const Node *self, uint16_t bucket)
{
    return &self->chains[bucket & (uint16_t)~SAMPLE_KIND];
}

/* One of a chain of several. */
PeerRef sample_from_chain(const uint16_t *chain, Draws *draws);

/* Draws a record, myself and handshakes included. */
static inline PeerRef sample_record(const Node *self, Draws *draws)
{
    uint16_t bucket;
    do {
        bucket = self->buckets[draws_next(draws) & (self->bucket_count - 1)];
    } while (bucket == SAMPLE_NONE);
    if (!sample_is_chain(bucket)) return bucket;
    return sample_from_chain(sample_chain(self, bucket), draws);
}

/* Does the table hold every identity of the run, and nothing else? */
static inline bool sample_knows_all(const Node *self, const NodeEnv *env)
{
    return self->known.count == env->directory->nodes.count && self->derived.handshakes_live == 0;
}

/* Draws a record without regard to buckets (large.h). If all identities are known, that needs no table. */
static inline PeerRef sample_evenly(const Node *self, Draws *draws, const NodeEnv *env)
{
    uint32_t place = draws_next(draws) * self->known.count >> 16;
    return sample_knows_all(self, env) ? (PeerRef)place : self->known.items[place];
}

/* Collects `count` records, or all if there are fewer, from consecutive buckets, beginning at a random one. Returns
 * how many it has found; a record can occur twice. Valkey: dictGetSomeKeys(). */
uint32_t sample_adjacent(const Node *self, uint32_t count, Rng *rng, PeerRef *found);

/* The same without regard to buckets (large.h): consecutive records of Node.known. */
uint32_t sample_in_a_row(const Node *self, uint32_t count, Rng *rng, PeerRef *found);

/* The record at the end of Node.known is new. */
void sample_append(Node *self, Mem *mem);
/* A record is about to leave Node.known. */
void sample_remove(Node *self, PeerRef ref);
/* A record that left with sample_remove is back in its place in Node.known, with another name. */
void sample_insert(Node *self, PeerRef ref);
void sample_rebuild(Node *self);
void sample_deinit(Node *self, Mem *mem);
/* Every record is in exactly one bucket, its own, and chains are in order. */
void sample_check(const Node *self);

#endif
