/* test_bitpool.c -- sets of bits: ranges, and a pool that forgets its last ones. */
#include "sim/base/bitpool.h"
#include "sim/base/bitset.h"
#include "sim/base/rng.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_bitpool_suite(void);

#define BITS 256u

/* Compared with bits that are added one by one, over the borders of words, too. */
static void range_adds_all_its_bits(void)
{
    Rng rng = rng_derive(1, "ranges", 0);
    for (int i = 0; i < 2000; i++) {
        uint64_t fast[BITSET_WORDS(BITS)] = {0}, slow[BITSET_WORDS(BITS)] = {0};
        uint32_t a = (uint32_t)rng_below64(&rng, BITS + 1);
        uint32_t b = (uint32_t)rng_below64(&rng, BITS + 1), first = a < b ? a : b;
        uint32_t end = a < b ? b : a;
        for (uint32_t bit = first; bit < end; bit++) bitset_add(slow, bit);

        bitset_add_range(fast, first, end);

        CU_ASSERT_EQUAL(memcmp(fast, slow, sizeof(fast)), 0);
    }
}

/* Those that stay keep their ids and are found; those that are made again get the ids that are free. */
static void pool_forgets_its_last_sets(void)
{
    BitPool *pool = bitpool_create(NULL, BITS);
    uint64_t words[BITSET_WORDS(BITS)];
    for (uint32_t round = 0; round < 3; round++) {
        for (uint32_t i = 1; i <= 200; i++) {
            memset(words, 0, sizeof(words));
            bitset_add_range(words, 0, i);
            CU_ASSERT_EQUAL(bitpool_intern(pool, words), i);
        }
        CU_ASSERT_EQUAL(bitpool_count(pool), 201);
        bitpool_trim(pool, 50 + round);
        CU_ASSERT_EQUAL(bitpool_count(pool), 50 + round);
        CU_ASSERT_EQUAL(bitpool_members(pool, 49), 49);
    }
    bitpool_trim(pool, 100); /* there are no more */
    CU_ASSERT_EQUAL(bitpool_count(pool), 52);
    memset(words, 0, sizeof(words));
    CU_ASSERT_EQUAL(bitpool_intern(pool, words), 0);
    bitpool_destroy(pool);
}

void test_bitpool_suite(void)
{
    CU_pSuite suite = CU_add_suite("sets of bits", NULL, NULL);
    CU_ADD_TEST(suite, range_adds_all_its_bits);
    CU_ADD_TEST(suite, pool_forgets_its_last_sets);
}
