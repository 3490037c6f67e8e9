/* test_moved_slots.c -- the model, the timeline and the slot map stay true during and after migrations. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_moved_slots_suite(void);

/* The target owns the slots before the source hears of it, but the source executes no write. */
static void atomic_migration_is_no_split_brain(void)
{
    static const char script[] =
        "profile 'valkey-9.1'\n"
        "local c = cluster { primaries = 3, formed = true, link = { latency = '200us' } }\n"
        "wait '3s'\n"
        "c:reshard { slots = 1000, from = c.n1, to = c.n2, atomic = true }\n"
        "wait '3s'\n";
    Bench bench;
    bench_open_at(&bench, script, 5 * SIM_SEC);
    Model *model = &bench.app.model;
    uint32_t claimed_twice = 0, contested = 0;
    for (uint64_t seq = trace_last_at(model->trace, 3 * SIM_SEC); seq <= trace_count(model->trace);
         seq++) {
        model_seek_record(model, seq);
        claimed_twice +=
            model->hosts.items[0].slot_count + model->hosts.items[1].slot_count > 10923;
        contested += model->contest.total > 0;
    }
    CU_ASSERT(claimed_twice > 0);
    CU_ASSERT_EQUAL(contested, 0);
    bench_close(&bench);
}

static void selecting_a_new_node_keeps_the_slot_map(void)
{
    Bench bench;
    bench_open_at(&bench, "cluster { primaries = 3, formed = true }\nnode {}\nwait '5s'\n",
                  3 * SIM_SEC);
    bench.app.ui.selected = 3;
    frame(&bench);
    CU_ASSERT_EQUAL(bench.app.model.covered, SLOT_COUNT);
    bench_close(&bench);
}

/* n5 owns one slot, and n4 owns three ranges that are each short. */
static void every_owner_has_a_label_on_the_map(void)
{
    static const char script[] = "local c = cluster { primaries = 3, formed = true }\n"
                                 "local n4, n5 = c:add_node(node {}), c:add_node(node {})\n"
                                 "c:reshard { slots = 900, to = n4 }\n"
                                 "c:move_slot(8000, n5)\n"
                                 "wait '60s'\n";
    Bench bench;
    bench_open_at(&bench, script, 50 * SIM_SEC);
    run_show_panel(&bench.app, DOCK_SLOTS);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"n4: 899 slots\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"n5: 1 slot\""), 1);
    bench_close(&bench);
}

/* Three primaries and a newcomer, n4. Slot 324 goes from n1 to n4 between 1 s and 10 s, and at 12 s
 * another one from n2 to n4. */
static Story two_moves(uint32_t hosts)
{
    Story story = story_open(hosts, 5000);
    story_three_primaries(&story);
    story_states(&story, STATE_OK);
    story_at(&story, 1000);
    story_opens(&story, 3, 324, 0, true);
    story_at(&story, 2000);
    story_opens(&story, 0, 324, 3, false);
    story_at(&story, 10000);
    story_closes(&story, 3, 324, true);
    story_closes(&story, 0, 324, false);
    story_at(&story, 12000);
    story_opens(&story, 3, 6000, 1, true);
    story_at(&story, 14000);
    story_closes(&story, 3, 6000, true);
    story_at(&story, 40000);
    story_note(&story, TRACE_SAY, "the end");
    return story;
}

static void newcomer_has_its_shard_before_its_first_slot(void)
{
    Story story = two_moves(4);
    StoryView view;
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_seek(&view, 900 * SIM_MS);
    CU_ASSERT_EQUAL(view.model.hosts.items[3].shard, SHARD_NONE);
    story_view_seek(&view, 1100 * SIM_MS);
    CU_ASSERT_EQUAL(view.model.hosts.items[3].shard, 3);
    CU_ASSERT_EQUAL(view.model.hosts.items[3].slot_count, 0);
    story_view_close(&view);
    story_close(&story);
}

/* All sources and targets of a plan belong to the migration from its start. */
static void a_plan_names_all_nodes_at_once(void)
{
    Story story = story_open(4, 5000);
    StoryView view;
    for (HostId i = 0; i < 3; i++)
        story_owner(&story, i, i ? i == 1 ? "100-199" : "200-299" : "0-99", i + 1u);
    story_states(&story, STATE_OK);
    story_at(&story, 1000);
    story_opens(&story, 3, 0, 0, true);
    story_closes(&story, 3, 0, true);
    story_at(&story, 30000);
    TraceRecord begun = {.time = 30 * SIM_SEC, .host = HOST_NONE, .type = TRACE_OPERATION_BEGUN};
    begun.u.OPERATION_BEGUN.name = trace_text("rebalance");
    TraceRecord plan = {.time = 30 * SIM_SEC, .host = HOST_NONE, .type = TRACE_OPERATION_PLAN};
    plan.u.OPERATION_PLAN.operation = (uint32_t)trace_append(story.trace, &begun);
    plan.u.OPERATION_PLAN.slots = trace_text("1-9=0>3 100-109=1>3 200-209=2>3");
    trace_append(story.trace, &plan);
    story_at(&story, 32000);
    story_note(&story, TRACE_SAY, "the end");
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_seek(&view, 31 * SIM_SEC);

    CU_ASSERT_EQUAL(view.model.migration.nodes.count, 4);
    story_view_close(&view);
    story_close(&story);
}

void test_moved_slots_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: moved slots", NULL, NULL);
    CU_ADD_TEST(suite, atomic_migration_is_no_split_brain);
    CU_ADD_TEST(suite, newcomer_has_its_shard_before_its_first_slot);
    CU_ADD_TEST(suite, a_plan_names_all_nodes_at_once);
    CU_ADD_TEST(suite, selecting_a_new_node_keeps_the_slot_map);
    CU_ADD_TEST(suite, every_owner_has_a_label_on_the_map);
}
