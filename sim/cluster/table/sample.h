/* sample.h -- This module draws a random peer with the same bias as Redis (protocol.md §3.5, §3.6 step 3).
 *
 * Redis keeps its nodes in a hash table of chains. dictGetRandomKey draws buckets until one is not empty, and then an
 * element of its chain. A peer that shares its bucket is therefore drawn less often, for the life of the process,
 * because the hash is seeded once. Among six nodes in eight buckets, one is easily mentioned half as often as the rest,
 * so a join takes twice as long as with fair draws. A peer's bucket is drawn from the node's own random stream.
 *
 * Each word of Node.buckets holds a peer, SAMPLE_NONE, or the index of a chain in Node.chains. A chain is its length
 * followed by its peers, the youngest first. So a draw needs no other table. */
#ifndef CLUSTER_SAMPLE_H
#define CLUSTER_SAMPLE_H

#include "sim/cluster/node.h"

#define SAMPLE_NONE ((uint16_t)0xFFFF) /* a bucket of the hash table that holds no peer */
/* Marks a hash bucket with several peers; the other bits are the index of their list. No PeerRef looks like this. */
#define SAMPLE_CHAIN ((uint16_t)0x4000)
#define SAMPLE_KIND  ((uint16_t)0xC000)

/* A source of 16-bit random draws, which takes four draws from each random number. */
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

/* Picks a random peer from the chain of a hash bucket that holds several. */
PeerRef sample_from_chain(const uint16_t *chain, Draws *draws);

/* Picks a random peer as dictGetRandomKey would; the result may be myself or a handshake. */
static inline PeerRef sample_record(const Node *self, Draws *draws)
{
    uint16_t bucket;
    do {
        bucket = self->buckets[draws_next(draws) & (self->bucket_count - 1)];
    } while (bucket == SAMPLE_NONE);
    if (!sample_is_chain(bucket)) return bucket;
    return sample_from_chain(sample_chain(self, bucket), draws);
}

/* Returns true if this node knows every node that the run has created, and has no handshake in progress. */
static inline bool sample_knows_all(const Node *self, const NodeEnv *env)
{
    return self->known.count == env->directory->nodes.count && self->derived.handshakes_live == 0;
}

/* Picks a random peer uniformly, without the bias of the hash table; a simplification for large clusters (large.h). */
static inline PeerRef sample_evenly(const Node *self, Draws *draws, const NodeEnv *env)
{
    uint32_t place = draws_next(draws) * self->known.count >> 16;
    return sample_knows_all(self, env) ? (PeerRef)place : self->known.items[place];
}

/* Collects `count` peers, or all if there are fewer, from consecutive hash buckets, beginning at a random one. Returns
 * how many it has found; a peer can occur twice. Valkey: dictGetSomeKeys(). */
uint32_t sample_adjacent(const Node *self, uint32_t count, Rng *rng, PeerRef *found);

/* Collects `count` consecutive peers of Node.known from a random position: a cheaper sample for large clusters. */
uint32_t sample_in_a_row(const Node *self, uint32_t count, Rng *rng, PeerRef *found);

/* Adds the peer that was just appended to Node.known to the hash table. */
void sample_append(Node *self, Mem *mem);
/* Removes a peer from the hash table. Call it before the peer leaves Node.known. */
void sample_remove(Node *self, PeerRef ref);
/* Puts a peer back into the hash table after its handshake has given it a new ID; it keeps its place in Node.known. */
void sample_insert(Node *self, PeerRef ref);
void sample_rebuild(Node *self);
void sample_deinit(Node *self, Mem *mem);
/* Asserts that every peer is in its own hash bucket and in no other, and that the chains are in order. */
void sample_check(const Node *self);

#endif
