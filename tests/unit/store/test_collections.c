/* test_collections.c -- These tests compare the structures behind large values with plain arrays. */
#include "sim/base/rng.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/types/rank_tree.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_collections_suite(void);

#define STEPS 20000U

typedef ARRAY_OF(uint32_t) Numbers;

static void insert_number(Numbers *numbers, uint32_t at, uint32_t number)
{
    array_push(NULL, numbers, number);
    memmove(numbers->items + at + 1, numbers->items + at,
            (numbers->count - 1 - at) * sizeof(number));
    numbers->items[at] = number;
}

static Slice bytes_of(const uint32_t *number)
{
    return (Slice){(const char *)number, sizeof(*number)};
}

/* A collection mostly grows for STEPS steps, and then mostly shrinks. */
static bool adds(Rng *rng, uint32_t step, const Numbers *numbers)
{
    return numbers->count == 0 || rng_below(rng, 4) < (step < STEPS ? 3U : 1U);
}

static bool is_less(const void *item, const void *key)
{
    return *(const uint32_t *)item < *(const uint32_t *)key;
}

static void a_rank_tree_stays_sorted_and_shallow(void)
{
    for (uint32_t order = 0; order < 3; order++) {
        Mem *mem = mem_create();
        Rng rng = rng_derive(order, "tree", 0);
        RankTree tree = {0};
        Numbers plain = {0};
        uint32_t wrong = 0, at;
        for (uint32_t step = 0; step < STEPS || plain.count > 0; step++) {
            const uint32_t numbers[] = {step, ~step, rng_below(&rng, STEPS)},
                           *number = &numbers[order];
            if (adds(&rng, step, &plain)) {
                array_search(at, 0, plain.count, plain.items[at] < *number);
                wrong += rank_tree_search(&tree, is_less, number) != at;
                rank_tree_insert(&tree, at, number, sizeof(*number), mem);
                insert_number(&plain, at, *number);
            } else {
                at = step % 2 ? 0 : rng_below(&rng, plain.count);
                wrong += *(uint32_t *)rank_tree_at(&tree, at) != plain.items[at];
                rank_tree_remove(&tree, at, mem);
                array_remove(&plain, at);
            }
            wrong += tree.count != plain.count;
            if (step == STEPS) CU_ASSERT_TRUE(tree.height == 2 || tree.height == 3);
        }
        CU_ASSERT_EQUAL(wrong, 0);
        CU_ASSERT_EQUAL(mem_used(mem), 0);
        array_deinit(NULL, &plain);
        mem_destroy(mem);
    }
}

static void a_dict_with_gaps_finds_entries_by_position(void)
{
    Rng rng = rng_derive(1, "dict", 0);
    Dict *dict = dict_create(NULL);
    Numbers plain = {0};
    uint32_t wrong = 0;
    for (uint32_t step = 0; step < STEPS || plain.count > 0; step++) {
        if (adds(&rng, step, &plain)) {
            bool is_added;
            uint32_t number = rng_below(&rng, STEPS);
            dict_need(dict, bytes_of(&number), &is_added, NULL);
            if (is_added) array_push(NULL, &plain, number);
            continue;
        }
        uint32_t at = rng_below(&rng, plain.count);
        wrong += dict_at(dict, at) != dict_find(dict, bytes_of(&plain.items[at]));
        wrong += !dict_remove(dict, bytes_of(&plain.items[at]), NULL);
        array_remove(&plain, at);
    }
    CU_ASSERT_EQUAL(wrong, 0);
    array_deinit(NULL, &plain);
    dict_destroy(dict, NULL);
}

static void a_list_inserts_anywhere_even_when_it_is_full(void)
{
    Rng rng = rng_derive(1, "list", 0);
    List *list = list_create(NULL);
    Numbers plain = {0};
    for (uint32_t number = 0; number < 300; number++) {
        uint32_t at = rng_below(&rng, number + 1);
        list_insert(list, at, bytes_of(&number), NULL);
        insert_number(&plain, at, number);
    }
    for (uint32_t i = 0; i < plain.count; i++)
        CU_ASSERT_TRUE(slice_equal(list_at(list, i), bytes_of(&plain.items[i])));
    array_deinit(NULL, &plain);
    list_destroy(list, NULL);
}

void test_collections_suite(void)
{
    CU_pSuite suite = CU_add_suite("collections", NULL, NULL);
    CU_add_test(suite, "a rank tree stays sorted and shallow",
                a_rank_tree_stays_sorted_and_shallow);
    CU_add_test(suite, "a dict with gaps finds entries by position",
                a_dict_with_gaps_finds_entries_by_position);
    CU_add_test(suite, "a list inserts anywhere, even when it is full",
                a_list_inserts_anywhere_even_when_it_is_full);
}
