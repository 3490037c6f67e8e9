/* footprint.h -- These functions estimate the memory that keys would take in a real server of the simulated version,
 * for used_memory, maxmemory and MEMORY USAGE.
 *
 * For Redis 8.6 and Valkey 9.1, they add up the allocations of a key, each rounded to a size class of jemalloc. Every
 * element of a value counts with the average size. The constants were fitted to the measurements in
 * tests/real/calibrate/memory.txt. Redis 7.0 has a simpler estimate. */
#ifndef STORE_FOOTPRINT_H
#define STORE_FOOTPRINT_H

#include "sim/store/keyspace.h"

/* Returns the bytes that the key adds to used_memory, without its expiry time and the per-slot tables. */
uint64_t footprint_of_key(const Key *key);

typedef struct TableUse {
    uint32_t slots;      /* the number of slots with keys; 0 without cluster mode */
    uint32_t expires;    /* keys with an expiry */
    bool has_histograms; /* rules_have_slot_histograms */
} TableUse;
/* The memory for expiry times, and for the separate tables of each slot. */
uint64_t footprint_of_tables(Family version, TableUse use);

uint64_t footprint_reported(const Key *key); /* the result of MEMORY USAGE */
/* Returns the reply to OBJECT ENCODING. After Redis 7.0, whether a string is "embstr" also depends on its key. */
const char *footprint_encoding(const Key *key);

#endif
