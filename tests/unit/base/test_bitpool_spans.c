/* test_bitpool_spans.c -- sets that are changed and compared within a span of words, against whole bitmaps. */
#include "sim/base/bitpool.h"
#include "sim/base/rng.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

#include <string.h>

#define BITS  1024u
#define WORDS BITSET_WORDS(BITS)

/* Returns a random word of a set: mostly ranges that end at or near a word's border, sometimes noise for a bitmap. */
static uint64_t draw_word(Rng *rng)
{
    uint32_t kind = rng_below(rng, 40);
    if (kind == 0) return rng_next(rng);
    if (kind < 5) return UINT64_MAX << rng_below(rng, 64);
    if (kind < 9) return UINT64_MAX >> rng_below(rng, 64);
    return kind % 2 ? UINT64_MAX : 0;
}

static void a_changed_set_gets_the_id_of_its_bitmap(void)
{
    BitPool *pool = bitpool_create(NULL, BITS);
    Rng rng = rng_derive(1, "spans", 0);
    uint64_t whole[WORDS] = {0}, words[WORDS];
    for (uint32_t round = 0, id = 0; round < 5000; round++) {
        WordSpan span = {.first = rng_below(&rng, WORDS + 1)};
        span.end = span.first + rng_below(&rng, WORDS + 1 - span.first);
        for (uint32_t i = 0; i < WORDS; i++) words[i] = draw_word(&rng);
        memcpy(whole + span.first, words + span.first, (span.end - span.first) * sizeof(uint64_t));

        id = bitpool_intern_changed(pool, id, words, span);

        EXPECT_EQ_IN("id", id, bitpool_intern(pool, whole));
    }
    bitpool_destroy(pool);
}

static void sets_are_equal_outside_their_difference(void)
{
    BitPool *pool = bitpool_create(NULL, BITS);
    Rng rng = rng_derive(2, "spans", 0);
    uint64_t before[WORDS] = {0}, after[WORDS] = {0};
    for (uint32_t round = 0; round < 5000; round++) {
        memcpy(before, after, sizeof(before));
        for (uint32_t n = rng_below(&rng, 3); n > 0; n--)
            after[rng_below(&rng, WORDS)] = draw_word(&rng);
        uint32_t a = bitpool_intern(pool, before), b = bitpool_intern(pool, after);

        WordSpan span = bitpool_difference(pool, a, b);

        for (uint32_t i = 0; i < WORDS; i++) before[i] ^= after[i];
        WordSpan least = bitset_span(before, WORDS);
        bool is_whole = span.first == 0 && span.end == WORDS; /* bitmaps give the whole span */
        CU_ASSERT(is_whole || (span.first == least.first && span.end == least.end));
        for (uint32_t i = 0; i < WORDS; i++)
            CU_ASSERT(before[i] == 0 || (i >= span.first && i < span.end));
    }
    bitpool_destroy(pool);
}

void test_bitpool_spans_suite(void);
void test_bitpool_spans_suite(void)
{
    CU_pSuite suite = CU_add_suite("bitpool_spans", NULL, NULL);
    CU_ADD_TEST(suite, a_changed_set_gets_the_id_of_its_bitmap);
    CU_ADD_TEST(suite, sets_are_equal_outside_their_difference);
}
