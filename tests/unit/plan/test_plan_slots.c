/* test_plan_slots.c -- protocol.md §9.9 and §9.10: which slots reshard and rebalance move. What is wanted
 * was printed by redis-cli 7.0.15, for real nodes with 5461, 5461, 5462 and 0 slots. */
#include "sim/base/ids.h"
#include "sim/plan/plan.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_plan_slots_suite(void);

enum { A, C, B, FRESH }; /* in the order in which redis-cli saw them */

static void fill(uint32_t *owner)
{
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        owner[slot] = slot <= 5460 ? A : slot <= 10922 ? B : C;
}

/* "2 5461-5794; ": the giver, its slots; a change of receiver is shown as "to 0:". */
static const char *told(const SlotMoves *moves)
{
    static char text[400];
    int size = 0;
    for (uint32_t i = 0, first = 0; i < moves->count; i++) {
        const SlotMove *move = &moves->items[i], *next = move + 1;
        bool goes_on = i + 1 < moves->count && next->from == move->from && next->to == move->to &&
                       next->slot == move->slot + 1;
        if (goes_on) continue;
        size += snprintf(text + size, sizeof(text) - (size_t)size, "%u>%u %u-%u; ", move->from,
                         move->to, moves->items[first].slot, move->slot);
        first = i + 1;
    }
    text[size] = '\0';
    return text;
}

static void reshard_takes_the_slots_that_redis_cli_takes(void)
{
    static const struct {
        uint32_t slots;
        const char *moves;
    } rows[] = {
        {1000, "2>3 5461-5794; 0>3 0-332; 1>3 10923-11255; "},
        {4097, "2>3 5461-6826; 0>3 0-1364; 1>3 10923-12287; "},
        {1, "2>3 5461-5461; "},
        {2, "2>3 5461-5461; "},
        {3, "2>3 5461-5462; "},
        {7, "2>3 5461-5463; 0>3 0-1; 1>3 10923-10924; "},
        {16000, "2>3 5461-10794; 0>3 0-5332; 1>3 10923-16255; "},
    };
    static const uint32_t sources[] = {A, C, B};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint32_t owner[SLOT_COUNT];
        SlotMoves moves = {0};
        fill(owner);
        plan_reshard(owner, sources, 3, FRESH, rows[i].slots, &moves);
        CU_ASSERT_STRING_EQUAL(told(&moves), rows[i].moves);
        for (uint32_t m = 0; m < moves.count; m++)
            CU_ASSERT_EQUAL(owner[moves.items[m].slot], FRESH);
        array_deinit(NULL, &moves);
    }
}

static void rebalance_moves_what_redis_cli_moves(void)
{
    static const struct {
        RebalanceNode nodes[4];
        uint32_t count;
        float threshold;
        const char *moves;
    } rows[] = {
        {{{A, 1}, {C, 1}, {B, 1}}, 3, 2, ""},
        {{{A, 1}, {C, 1}, {B, 1}, {FRESH, 1}},
         4,
         2,
         "2>3 5461-6826; 1>3 10923-12287; 0>3 0-1364; "},
        {{{A, 2}, {C, 1}, {B, 1}}, 3, 2, "2>0 5461-6826; 1>0 10923-12287; "},
        {{{A, 0}, {C, 1}, {B, 1}}, 3, 2, "0>1 0-2730; 0>2 2731-5460; "},
        {{{A, 1.5f}, {C, 1}, {B, 0.7f}, {FRESH, 1}},
         4,
         2,
         "2>3 5461-8192; 1>3 10923-12091; 1>0 12092-12483; "},
        {{{A, 1}, {C, 1}, {B, 1}, {FRESH, 3}},
         4,
         2,
         "2>3 5461-8192; 1>3 10923-13653; 0>3 0-2730; "},
        {{{A, 1}, {C, 1}, {B, 1}, {FRESH, 1}},
         4,
         40,
         "2>3 5461-6826; 1>3 10923-12287; 0>3 0-1364; "},
        {{{A, 1}, {C, 1}, {B, 1}, {FRESH, 1}}, 4, 0, ""},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint32_t owner[SLOT_COUNT];
        SlotMoves moves = {0};
        fill(owner);
        RebalanceResult result =
            plan_rebalance(owner, rows[i].nodes, rows[i].count, rows[i].threshold, &moves);
        CU_ASSERT_STRING_EQUAL(told(&moves), rows[i].moves);
        CU_ASSERT_EQUAL(result.is_needed, rows[i].moves[0] != '\0');
        array_deinit(NULL, &moves);
    }
}

/* With these weights, each share of 4096 is rounded down to 4095. */
static void rebalance_ends_when_rounding_leaves_no_target(void)
{
    static const RebalanceNode nodes[] = {{0, 41}, {1, 41}, {2, 41}, {3, 41}};
    uint32_t owner[SLOT_COUNT];
    SlotMoves moves = {0};
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) owner[slot] = slot % 4;

    CU_ASSERT_TRUE(plan_rebalance(owner, nodes, 4, 0.001f, &moves).is_needed);
    CU_ASSERT_EQUAL(moves.count, 0);
}

void test_plan_slots_suite(void)
{
    CU_pSuite suite = CU_add_suite("plans: slots that move", NULL, NULL);
    CU_ADD_TEST(suite, reshard_takes_the_slots_that_redis_cli_takes);
    CU_ADD_TEST(suite, rebalance_moves_what_redis_cli_moves);
    CU_ADD_TEST(suite, rebalance_ends_when_rounding_leaves_no_target);
}
