/* test_bitpool.c -- sets of bits: ranges, and a pool that forgets its last ones. */
#include "sim/base/bitpool.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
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

/* From a few long ranges to so many short ones that the pool stores the bitmap. */
static void make_set(uint32_t number, uint64_t *words)
{
    memset(words, 0, BITSET_WORDS(BITS) * sizeof(uint64_t));
    uint64_t random = number;
    uint32_t longest = 1 + number % 150;
    for (uint32_t at = 0, turn = number; at < BITS; turn++) {
        random = hash_u64(random, turn);
        uint32_t end = at + 1 + (uint32_t)(random % longest);
        if (turn % 2 == 0) bitset_add_range(words, at, end < BITS ? end : BITS);
        at = end;
    }
}

static bool holds(const BitPool *pool, uint32_t id, const uint64_t *words)
{
    for (uint32_t bit = 0; bit < BITS; bit++) {
        if (bitpool_has(pool, id, bit) != bitset_has(words, bit)) return false;
    }
    return bitpool_members(pool, id) == bitset_count(words, BITSET_WORDS(BITS)) &&
           memcmp(bitpool_words(pool, id), words, BITS / 8) == 0;
}

static void pool_returns_every_set_as_it_was_given(void)
{
    enum { COUNT = 600 };
    BitPool *pool = bitpool_create(NULL, BITS);
    uint64_t words[BITSET_WORDS(BITS)];
    uint32_t ids[COUNT];
    for (uint32_t i = 0; i < COUNT; i++) {
        make_set(i, words);
        ids[i] = bitpool_intern(pool, words);
        CU_ASSERT_TRUE(holds(pool, ids[i], words));
        bitpool_release(pool);
    }
    for (uint32_t i = 0; i < COUNT; i++) {
        make_set(i, words);
        CU_ASSERT_EQUAL(bitpool_intern(pool, words), ids[i]);
        CU_ASSERT_TRUE(holds(pool, ids[i], words));
    }
    bitpool_destroy(pool);
}

static void released_sets_take_less_than_their_bitmaps(void)
{
    enum { COUNT = 4000 };
    Mem *mem = mem_create();
    BitPool *pool = bitpool_create(mem, BITPOOL_BITS_MAX);
    uint64_t words[BITSET_WORDS(BITPOOL_BITS_MAX)] = {0};
    for (uint32_t i = 0; i < COUNT; i++) {
        bitset_add(words, i);
        CU_ASSERT_TRUE(bitset_has(bitpool_words(pool, bitpool_intern(pool, words)), i));
        bitpool_release(pool);
    }
    CU_ASSERT_TRUE(mem_used(mem) < COUNT * sizeof(words) / 10);
    bitpool_destroy(pool);
    CU_ASSERT_EQUAL(mem_used(mem), 0);
    mem_destroy(mem);
}

/* Two pools agree up to set 40. A third follows them in turn, backwards and forwards. */
static void assigned_pool_has_exactly_the_sets_of_its_source(void)
{
    static const uint32_t counts[] = {100, 30, 60, 1, 100, 41, 42, 100};
    BitPool *sources[2] = {bitpool_create(NULL, BITS), bitpool_create(NULL, BITS)};
    BitPool *pool = bitpool_create(NULL, BITS);
    uint64_t words[BITSET_WORDS(BITS)];
    for (uint32_t i = 1; i < 100; i++) {
        for (uint32_t side = 0; side < 2; side++) {
            make_set(side == 1 && i > 40 ? 150 - i : i + 10, words);
            if (side == 1 && i > 40) words[0] ^= 1;
            CU_ASSERT_EQUAL_FATAL(bitpool_intern(sources[side], words), i);
        }
    }
    CU_ASSERT_EQUAL(bitpool_common(sources[0], sources[1]), 41);
    for (uint32_t turn = 0; turn < 3 * ARRAY_LENGTH(counts); turn++) {
        const BitPool *source = sources[turn / 3 % 2];
        uint32_t count = counts[turn % ARRAY_LENGTH(counts)];

        bitpool_assign(pool, source, count);

        CU_ASSERT_EQUAL_FATAL(bitpool_count(pool), count);
        for (uint32_t id = 0; id < count; id++) {
            CU_ASSERT_TRUE(holds(pool, id, bitpool_words(source, id)));
            CU_ASSERT_EQUAL(bitpool_intern(pool, bitpool_words(source, id)), id);
        }
    }
    bitpool_destroy(pool);
    bitpool_destroy(sources[0]);
    bitpool_destroy(sources[1]);
}

void test_bitpool_suite(void)
{
    CU_pSuite suite = CU_add_suite("sets of bits", NULL, NULL);
    CU_ADD_TEST(suite, range_adds_all_its_bits);
    CU_ADD_TEST(suite, pool_forgets_its_last_sets);
    CU_ADD_TEST(suite, pool_returns_every_set_as_it_was_given);
    CU_ADD_TEST(suite, released_sets_take_less_than_their_bitmaps);
    CU_ADD_TEST(suite, assigned_pool_has_exactly_the_sets_of_its_source);
}
