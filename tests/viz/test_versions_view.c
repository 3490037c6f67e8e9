/* test_versions_view.c -- while nodes run different versions, the view says which node runs which. */
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/scene/scene.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_versions_view_suite(void);

static const char upgrade[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '5s', formed = true }\n"
    "wait '4s'\n"
    "c.n4:restart { profile = 'valkey-9.1' }\n"
    "wait '2s'\n"
    "profile { name = 'redis-8.6' }\n"
    "wait '2s'\n";

static void each_node_tells_its_version_while_they_differ(void)
{
    ScriptView play;
    script_view_follow(&play, upgrade);
    const Model *model = &play.view.model;
    story_view_frame(&play.view, 3 * SIM_SEC);
    CU_ASSERT_FALSE(model_is_mixed(model));
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "redis-7.0"), 0);
    story_view_frame(&play.view, 5 * SIM_SEC);
    CU_ASSERT_TRUE(model_is_mixed(model));
    CU_ASSERT_STRING_EQUAL(model->versions.items[model->hosts.items[3].version].name.chars,
                           "valkey-9.1");
    CU_ASSERT_EQUAL(model->versions.items[model->hosts.items[0].version].running, 5);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "5 nodes: redis-7.0"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "n4: valkey-9.1"), 1);
    story_view_frame(&play.view, trace_end(model->trace)); /* all at once */
    CU_ASSERT_FALSE(model_is_mixed(model));
    CU_ASSERT_STRING_EQUAL(model->versions.items[model->hosts.items[3].version].name.chars,
                           "redis-8.6");
    script_view_close(&play);
}

void test_versions_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_versions_view", NULL, NULL);
    CU_add_test(suite, "each node tells its version while they differ",
                each_node_tells_its_version_while_they_differ);
}
