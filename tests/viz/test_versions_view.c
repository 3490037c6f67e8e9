/* test_versions_view.c -- while nodes run different versions, the view says which node runs which. */
#include "tests/support/script_run.h"
#include "tests/viz/draw_expect.h"
#include "viz/scene/scene.h"
#include "viz/screens/run/screen.h"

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

typedef struct Play {
    ScriptRun run;
    Model model;
    DrawList list;
    RunIndex index;
    TextMetrics metrics;
    UiState ui;
} Play;

static Play begin(const char *script)
{
    Play play = {.run = script_run_text(script, 1), .metrics = draw_metrics_plain()};
    CU_ASSERT_EQUAL_FATAL(play.run.status, SCRIPT_FINISHED);
    const Trace *trace = sim_trace(script_sim(play.run.script));
    model_init(&play.model, trace);
    run_index_update(&play.index, trace);
    play.ui = (UiState){.selected = HOST_NONE,
                        .hovered = HOST_NONE,
                        .hovered_slot = -1,
                        .dock_follows = true,
                        .speed_permille = 1000,
                        .mouse_gone = true,
                        .width = 1920,
                        .height = 1080,
                        .scale = 1,
                        .known_to = trace_end(trace),
                        .view_to = trace_end(trace)};
    return play;
}

static void end(Play *play)
{
    run_index_deinit(&play->index);
    draw_deinit(&play->list);
    model_deinit(&play->model);
    script_run_close(&play->run);
}

static void frame_at(Play *play, SimTime time)
{
    StagePlan plan = {0};
    Lanes lanes = {0};
    model_seek(&play->model, time);
    play->ui.index = &play->index;
    draw_clear(&play->list);
    scene_frame(&play->list, &play->model, &play->ui, &plan, &lanes, &play->metrics);
    stage_plan_deinit(&plan);
    lanes_deinit(&lanes);
}

static void each_node_tells_its_version_while_they_differ(void)
{
    Play play = begin(upgrade);
    const Model *model = &play.model;
    frame_at(&play, 3 * SIM_SEC);
    CU_ASSERT_FALSE(model_is_mixed(model));
    CU_ASSERT_EQUAL(draw_occurs(&play.list, "redis-7.0"), 0);
    frame_at(&play, 5 * SIM_SEC);
    CU_ASSERT_TRUE(model_is_mixed(model));
    CU_ASSERT_STRING_EQUAL(model->versions.items[model->hosts.items[3].version].name.chars,
                           "valkey-9.1");
    CU_ASSERT_EQUAL(model->versions.items[model->hosts.items[0].version].running, 5);
    CU_ASSERT_EQUAL(draw_occurs(&play.list, "redis-7.0"), 5);
    CU_ASSERT_EQUAL(draw_occurs(&play.list, "valkey-9.1"), 1);
    frame_at(&play, trace_end(model->trace)); /* all at once */
    CU_ASSERT_FALSE(model_is_mixed(model));
    CU_ASSERT_STRING_EQUAL(model->versions.items[model->hosts.items[3].version].name.chars,
                           "redis-8.6");
    end(&play);
}

void test_versions_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_versions_view", NULL, NULL);
    CU_add_test(suite, "each node tells its version while they differ",
                each_node_tells_its_version_while_they_differ);
}
