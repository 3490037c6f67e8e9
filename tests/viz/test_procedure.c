/* test_procedure.c -- what the model knows of an operation in steps, and the hues of its shards. */
#include "sim/trace/record.h"
#include "tests/viz/story.h"
#include "viz/model/internal.h"
#include "viz/scene/procedure.h"
#include "viz/scene/shard.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_procedure_suite(void);

/* Three shards, n1 to n3 with n4 to n6 as their replicas. */
static Story served(void)
{
    Story story = story_open_plain(6, 5000);
    story_three_primaries(&story);
    for (NodeId i = 3; i < 6; i++) story_replica(&story, i, i - 3);
    story_states(&story, STATE_OK);
    return story;
}

static uint32_t begins(Story *story, const char *name, const char *steps)
{
    TraceRecord begun = {.u.OPERATION_BEGUN.name = trace_text(name)};
    uint32_t number = (uint32_t)story_record(story, TRACE_OPERATION_BEGUN, HOST_NONE, begun);
    TraceRecord list = {.u.OPERATION_STEPS = {.operation = number, .steps = trace_text(steps)}};
    story_record(story, TRACE_OPERATION_STEPS, HOST_NONE, list);
    return number;
}

static void is_at(Story *story, uint32_t number, uint16_t step, const char *waits)
{
    TraceRecord record = {
        .u.OPERATION_STEP = {.operation = number, .step = step, .waits = trace_text(waits)}};
    story_record(story, TRACE_OPERATION_STEP, HOST_NONE, record);
}

static void ends(Story *story, uint32_t number, bool done, const char *why)
{
    TraceRecord record = {
        .u.OPERATION_ENDED = {.operation = number, .done = done, .why = trace_text(why)}};
    story_record(story, TRACE_OPERATION_ENDED, HOST_NONE, record);
}

/* The number of the only operation so far. */
static uint32_t operation_of(const Trace *trace)
{
    TraceRecord record = {0};
    uint64_t seq = 0;
    while (record.type != TRACE_OPERATION_BEGUN) trace_get(trace, ++seq, &record);
    return (uint32_t)seq;
}

static const char restart[] = "restart\t3\npromote\t3\t0\nrestart\t0\n"
                              "restart\t4\npromote\t4\t1\nrestart\t1\n"
                              "restart\t5\npromote\t5\t2\nrestart\t2";

/* The first shard took 10, 1 and 12 s; n5 restarts since 24 s, and has been down for 2 s. */
static Story half_way(void)
{
    Story story = served();
    story_at(&story, 1000);
    uint32_t number = begins(&story, "rolling_restart", restart);
    is_at(&story, number, 1, "");
    story_at(&story, 11000);
    is_at(&story, number, 2, "all nodes know n4 as the owner");
    story_at(&story, 12000);
    is_at(&story, number, 3, "");
    story_at(&story, 24000);
    is_at(&story, number, 4, "n5 answers again");
    story_exit(&story, 4);
    story_at(&story, 26000);
    return story;
}

static void the_model_follows_the_steps(void)
{
    Story story = half_way();
    Model model;
    model_init(&model, story.trace);
    const ProcedureModel *procedure = &model.procedure;

    model_seek(&model, 500 * SIM_MS);
    CU_ASSERT_EQUAL(procedure->seq, 0);

    model_seek(&model, 5 * SIM_SEC); /* no step is done */
    CU_ASSERT_EQUAL(procedure->now, 0);

    model_seek(&model, 26 * SIM_SEC);
    CU_ASSERT_EQUAL(procedure->steps.count, 9);
    CU_ASSERT_EQUAL(procedure->now, 3);
    CU_ASSERT_EQUAL(procedure->steps.items[3].shard, 1);
    CU_ASSERT_TRUE(bitset_has(procedure->restarted, 3) && bitset_has(procedure->restarted, 0));
    CU_ASSERT_FALSE(bitset_has(procedure->restarted, 4));
    ProcedureCount count = procedure_count(procedure);
    CU_ASSERT_EQUAL(count.done, 2); /* nodes, not steps */
    CU_ASSERT_EQUAL(count.all, 6);
    model_deinit(&model);
    story_close(&story);
}

static void a_move_belongs_to_the_shard_of_its_target(void)
{
    Story story = served();
    Model model;
    uint32_t number = begins(&story, "scale", "move\t0\t2\t100\nmove\t1\t2\t300\nremove\t1");
    is_at(&story, number, 1, "");
    story_at(&story, 10000);
    is_at(&story, number, 2, "");
    model_init(&model, story.trace);

    model_seek(&model, 10 * SIM_SEC);

    CU_ASSERT_EQUAL(model.procedure.steps.items[1].shard, 2);
    model_deinit(&model);
    story_close(&story);
}

/* A killed operator has done what it has done: the next one goes on counting. */
static void another_one_goes_on_where_a_killed_one_was(void)
{
    Story story = half_way();
    Model model;
    ends(&story, operation_of(story.trace), false, "the operator was killed");
    story_at(&story, 30000);
    uint32_t next = begins(&story, "rolling_restart",
                           "restart\t4\npromote\t4\t1\nrestart\t1\nrestart\t5\n"
                           "promote\t5\t2\nrestart\t2");
    is_at(&story, next, 2, "");
    story_at(&story, 31000);
    model_init(&model, story.trace);

    model_seek(&model, 29 * SIM_SEC);
    CU_ASSERT_TRUE(model.procedure.ended > 0 && !model.procedure.done);

    model_seek(&model, 31 * SIM_SEC);
    CU_ASSERT_EQUAL(model.procedure.ended, 0);
    CU_ASSERT_EQUAL(model.procedure.before, 3);
    CU_ASSERT_EQUAL(procedure_count(&model.procedure).done, 3);
    CU_ASSERT_EQUAL(procedure_count(&model.procedure).all, 6);
    model_deinit(&model);
    story_close(&story);
}

static void only_the_shard_under_way_has_its_hue(void)
{
    Story story = half_way();
    StoryView view;
    Color fill, ink;
    story_view_open(&view, story.trace, 1920, 1080);
    for (uint64_t ms = 500; ms <= 26000; ms += 25500) { /* before it, all have theirs */
        story_view_seek(&view, ms * SIM_MS);
        ShardPalette palette = shard_palette(&view.model, &view.ui);
        CU_ASSERT_EQUAL(shard_hue(&palette, 0, &fill, &ink), ms == 500);
        CU_ASSERT_EQUAL(shard_hue(&palette, 2, &fill, &ink), ms == 500);
        CU_ASSERT_TRUE(shard_hue(&palette, 1, &fill, &ink));
        CU_ASSERT_EQUAL(fill, palette.theme->shard[1]);
    }
    story_view_close(&view);
    story_close(&story);
}

void test_procedure_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: operations in steps", NULL, NULL);
    CU_ADD_TEST(suite, the_model_follows_the_steps);
    CU_ADD_TEST(suite, a_move_belongs_to_the_shard_of_its_target);
    CU_ADD_TEST(suite, another_one_goes_on_where_a_killed_one_was);
    CU_ADD_TEST(suite, only_the_shard_under_way_has_its_hue);
}
