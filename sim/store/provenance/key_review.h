/* key_review.h -- A KeyReview lists the keys that the next count of keys at risk must visit, so that a long split brain
 * does not visit all its keys at every sample (sim/world/observe/keys_at_risk.c).
 *
 * A key at risk is *settled* if it stays at risk until a key of its name changes on some server, or slots change hands.
 * Its host keeps only totals of such keys. The review lists the names of the others, and all names that change. */
#ifndef STORE_KEY_REVIEW_H
#define STORE_KEY_REVIEW_H

#include "sim/base/bitset.h"
#include "sim/store/keyspace.h"

enum { RISK_SETTLED = 1, RISK_STRANDED = 2, RISK_EXPIRES = 4 }; /* the bits of Key.risk */

typedef struct KeyReview {
    Mem *mem;
    Dict *names; /* keys of database 0; NULL if the next count must visit all keys */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)]; /* changes in other slots are not listed */
} KeyReview;

/* The settled keys of one host. They are valid only while KeyReview.names exists. */
typedef struct SettledKeys {
    uint64_t count, stranded, expiring;
    uint64_t expire_ms;                       /* a lower bound of their expiry times */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)]; /* in other slots, Key.risk is out of date */
} SettledKeys;

void key_review_add(KeyReview *review, uint32_t database, uint16_t slot, Slice name);
void key_review_stop(KeyReview *review);

void settled_keys_add(SettledKeys *settled, Key *key, bool is_stranded);
void settled_keys_remove(SettledKeys *settled, Key *key); /* accepts a key that is not settled */

#endif
