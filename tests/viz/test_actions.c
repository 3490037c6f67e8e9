/* test_actions.c -- the table of user actions. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/scene/actions.h"

#include <CUnit/CUnit.h>

void test_actions_suite(void);

static void released_keys_keep_their_meaning(void)
{
    static const struct {
        uint32_t key;
        ViewAction dashboard, live;
    } rows[] = {{'k', RUN_CRASH, RUN_CRASH},
                {'r', USER_START, RUN_RESTART},
                {'c', RUN_ISOLATE, RUN_ISOLATE},
                {'u', RUN_HEAL, RUN_HEAL},
                {'e', RUN_ADD_UNJOINED, RUN_ADD_NODE},
                {'g', RUN_MOVE_SLOTS, RUN_REBALANCE},
                {'p', RUN_FREEZE, USER_ACTION_COUNT},
                {'l', RUN_SLOW, USER_ACTION_COUNT},
                {'d', RUN_FILL_DISK, USER_ACTION_COUNT},
                {'y', RUN_ADD_NOTE, USER_ACTION_COUNT},
                {'f', RUN_BRANCH, USER_ACTION_COUNT},
                {0, USER_ACTION_COUNT, USER_ACTION_COUNT}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_EQUAL(user_action_of_key(ON_DASHBOARD, rows[i].key), rows[i].dashboard);
        CU_ASSERT_EQUAL(user_action_of_key(ON_LIVE, rows[i].key), rows[i].live);
    }
}

static void each_listed_action_has_its_own_key_and_help(void)
{
    Bench bench;
    const Model *model = &bench.app.model;
    bench_open_at(&bench, bench_lesson, SIM_SEC);
    press(&bench, KEY_F1);
    frame(&bench);

    for (ViewAction action = 0; action < USER_ACTION_COUNT; action++) {
        HostId host = user_action_targets(action) & FOR_NODE ? 0 : HOST_NONE;
        uint32_t key = (uint32_t)user_action_key(action);
        if (key != 0 && user_action_is_listed(action, ON_LIVE, model, host))
            CU_ASSERT_EQUAL(user_action_of_key(ON_LIVE, key), action);
        if (!user_action_is_listed(action, ON_RUN, model, host)) continue;
        CU_ASSERT_EQUAL(user_action_of_key(ON_DASHBOARD, key), action);
        CU_ASSERT_TRUE(draw_occurs(&bench.app.list, user_action_label(action, model, host) + 1) >
                       0);
    }
    bench_close(&bench);
}

void test_actions_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_actions", NULL, NULL);
    CU_ADD_TEST(suite, released_keys_keep_their_meaning);
    CU_ADD_TEST(suite, each_listed_action_has_its_own_key_and_help);
}
