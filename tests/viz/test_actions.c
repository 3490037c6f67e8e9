/* test_actions.c -- the table of user actions. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/scene/actions.h"

#include <CUnit/CUnit.h>

void test_actions_suite(void);

static uint32_t action_of(const ScreenKind *screen, uint32_t key)
{
    Binding binding;
    return binding_find(screen->keys, key, &binding) ? binding.action : 0;
}

static void a_fault_key_means_the_same_with_and_without_a_menu(void)
{
    static const struct {
        uint32_t key;
        ViewAction action;
    } rows[] = {{'k', RUN_CRASH},  {'r', RUN_RESTART},  {'c', RUN_ISOLATE},
                {'u', RUN_HEAL},   {'e', RUN_ADD_NODE}, {'g', RUN_REBALANCE},
                {'p', RUN_FREEZE}, {'y', RUN_ADD_NOTE}, {'f', RUN_BRANCH}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_EQUAL(action_of(&run_screen_kind, rows[i].key), rows[i].action);
        CU_ASSERT_EQUAL(action_of(&menu_screen_kind, rows[i].key), rows[i].action);
    }
}

static void each_listed_action_has_its_own_key_and_help(void)
{
    Bench bench;
    const Model *model = &bench.app.model;
    bench_open_at(&bench, bench_lesson, SIM_SEC);
    press(&bench, KEY_F1);
    frame(&bench);

    for (ViewAction action = 0; action < VIEW_ACTION_COUNT; action++) {
        uint32_t key = (uint32_t)user_action_key(action);
        if (key == 0) continue;
        CU_ASSERT_EQUAL(action_of(&run_screen_kind, key), action);
        CU_ASSERT_TRUE(draw_occurs(&bench.app.list, user_action_label(action, model, 0)) > 0);
        CU_ASSERT_PTR_NOT_NULL(hit_find(&bench.app.shell->hits, action, 0));
    }
    bench_close(&bench);
}

void test_actions_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_actions", NULL, NULL);
    CU_ADD_TEST(suite, a_fault_key_means_the_same_with_and_without_a_menu);
    CU_ADD_TEST(suite, each_listed_action_has_its_own_key_and_help);
}
