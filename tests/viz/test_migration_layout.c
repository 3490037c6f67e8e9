/* test_migration_layout.c -- while slots move, sources sit left and targets right, and nobody changes places. */
#include "sim/trace/record.h"
#include "tests/viz/story.h"
#include "viz/panels/stage/migration_layout.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <stdio.h>

void test_migration_layout_suite(void);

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

typedef struct Places {
    StagePlan plan;
    MoveForm form;
} Places;

static Places places_at(StoryView *view, uint64_t ms)
{
    Places places = {0};
    story_view_seek(view, ms * SIM_MS);
    stage_plan(&places.plan, &view->model, &view->ui, view->layout.stage);
    places.form = move_form(&view->model, &view->ui);
    return places;
}

static float largest_move(const Places *a, const Places *b, HostId but)
{
    float most = 0;
    for (uint32_t i = 0; i < a->plan.places.count; i++) {
        Point from = a->plan.places.items[i].at, to = b->plan.places.items[i].at;
        if (i != but) most = fmaxf(most, hypotf(from.x - to.x, from.y - to.y));
    }
    return most;
}

static void source_sits_left_and_target_right_until_all_is_quiet(void)
{
    static const struct {
        float width, height;
    } sizes[] = {{1920, 1080}, {1280, 720}, {1024, 768}};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        Story story = two_moves(4);
        StoryView view;
        story_view_open(&view, story.trace, sizes[i].width, sizes[i].height);
        view.ui.speed_permille = 1000;
        Places before = places_at(&view, 900), begun = places_at(&view, 1500);
        Places later = places_at(&view, 9000), quiet = places_at(&view, 11000);
        Places over = places_at(&view, 39000);

        CU_ASSERT_EQUAL(before.form, MOVE_NONE);
        CU_ASSERT_EQUAL(begun.form, MOVE_ONE_SLOT);
        CU_ASSERT_EQUAL(quiet.form, MOVE_ONE_SLOT);
        CU_ASSERT_EQUAL(over.form, MOVE_NONE);
        const HostPlace *seats = begun.plan.places.items;
        CU_ASSERT_TRUE(seats[0].at.x < seats[1].at.x && seats[0].at.x < seats[2].at.x);
        CU_ASSERT_TRUE(seats[3].at.x > seats[1].at.x && seats[3].at.x > seats[2].at.x);
        CU_ASSERT_TRUE(seats[1].at.y < seats[0].at.y && seats[1].radius < seats[0].radius);
        CU_ASSERT_TRUE(largest_move(&begun, &later, HOST_NONE) < 0.01f);
        CU_ASSERT_TRUE(largest_move(&begun, &quiet, HOST_NONE) < 0.01f);
        CU_ASSERT_TRUE(largest_move(&before, &begun, HOST_NONE) > 50);
        Places *all[] = {&before, &begun, &later, &quiet, &over};
        for (size_t k = 0; k < ARRAY_LENGTH(all); k++) stage_plan_deinit(&all[k]->plan);
        story_view_close(&view);
        story_close(&story);
    }
}

/* The target of the first move is that of the second: it stays, and so does the first source's side. */
static void second_source_joins_the_first(void)
{
    Story story = two_moves(4);
    StoryView view;
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.speed_permille = 1000;
    Places first = places_at(&view, 9000), second = places_at(&view, 13000);
    const HostPlace *seats = second.plan.places.items;

    CU_ASSERT_EQUAL(seats[0].at.x, seats[1].at.x);
    CU_ASSERT_TRUE(seats[0].at.y < seats[1].at.y);
    CU_ASSERT_EQUAL(seats[3].at.x, first.plan.places.items[3].at.x);
    stage_plan_deinit(&first.plan);
    stage_plan_deinit(&second.plan);
    story_view_close(&view);
    story_close(&story);
}

/* Nodes glide past each other, not through each other, to their seats and back. */
static void nodes_that_glide_cover_nobody(void)
{
    static const uint32_t counts[] = {4, 6, 9, 12};
    for (size_t i = 0; i < ARRAY_LENGTH(counts); i++) {
        Story story = two_moves(counts[i]);
        StoryView view;
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.speed_permille = 1000;
        for (uint64_t ms = 1000; ms < 25000; ms += ms == 1500 ? 10500 : ms == 12500 ? 11000 : 20) {
            Places places = places_at(&view, ms);
            for (uint32_t a = 0; a < counts[i]; a++) {
                for (uint32_t b = a + 1; b < counts[i]; b++) {
                    const HostPlace *p = &places.plan.places.items[a];
                    const HostPlace *q = &places.plan.places.items[b];
                    float apart = hypotf(p->at.x - q->at.x, p->at.y - q->at.y);
                    if (apart < p->radius + q->radius) {
                        printf("\n  %u nodes at %u ms: n%u covers n%u", counts[i], (uint32_t)ms,
                               a + 1, b + 1);
                        CU_FAIL("a node covers another");
                    }
                }
            }
            stage_plan_deinit(&places.plan);
        }
        story_view_close(&view);
        story_close(&story);
    }
}

/* A slot that goes back soon after is a move of its own: its source sits left, too. */
static void sides_change_when_slots_go_back(void)
{
    Story story = story_open(4, 5000);
    StoryView view;
    story_owner(&story, 0, "0-5460", 1);
    story_owner(&story, 1, "5461-16383", 2);
    story_states(&story, STATE_OK);
    story_at(&story, 1000);
    story_opens(&story, 3, 324, 0, true);
    story_at(&story, 3000);
    story_closes(&story, 3, 324, true);
    story_at(&story, 6000);
    story_opens(&story, 0, 324, 3, true);
    story_at(&story, 8000);
    story_note(&story, TRACE_SAY, "the end");
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.speed_permille = 1000;
    Places there = places_at(&view, 5900), gliding = places_at(&view, 6100);
    Places back = places_at(&view, 7000);

    CU_ASSERT_TRUE(there.plan.places.items[0].at.x < there.plan.places.items[3].at.x);
    CU_ASSERT_TRUE(back.plan.places.items[3].at.x < back.plan.places.items[0].at.x);
    CU_ASSERT_EQUAL(back.plan.places.items[3].at.x, there.plan.places.items[0].at.x);
    CU_ASSERT_TRUE(largest_move(&there, &gliding, HOST_NONE) > 50);
    Places *all[] = {&there, &gliding, &back};
    for (size_t k = 0; k < ARRAY_LENGTH(all); k++) stage_plan_deinit(&all[k]->plan);
    story_view_close(&view);
    story_close(&story);
}

/* Whoever takes part by the plan sits from the start: nobody comes later. */
static void all_of_a_plan_sit_down_at_once(void)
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
    CU_ASSERT_EQUAL(view.model.migration.since, 30 * SIM_SEC);
    story_view_close(&view);
    story_close(&story);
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

/* Of many nodes only the two are lifted out; the others stay in their order, and are seen. */
static void two_are_lifted_out_of_many(void)
{
    static const uint32_t counts[] = {13, 60, 130};
    for (size_t i = 0; i < ARRAY_LENGTH(counts); i++) {
        Story story = two_moves(counts[i]);
        StoryView view;
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.speed_permille = 1000;
        Places places = places_at(&view, 5000);
        const HostPlace *seats = places.plan.places.items;
        for (uint32_t k = 0; k < counts[i]; k++) {
            if (k == 0 || k == 3) continue;
            CU_ASSERT_TRUE(seats[k].at.y + seats[k].radius < seats[0].at.y - seats[0].radius);
            CU_ASSERT_TRUE(seats[k].radius >= 3);
        }
        CU_ASSERT_TRUE(seats[0].radius > 30 && seats[3].radius > 30);
        CU_ASSERT_TRUE(seats[0].at.x < 200 && seats[3].at.x > 700);
        stage_plan_deinit(&places.plan);
        story_view_close(&view);
        story_close(&story);
    }
}

void test_migration_layout_suite(void)
{
    CU_pSuite suite = CU_add_suite("seats", NULL, NULL);
    CU_add_test(suite, "source left, target right",
                source_sits_left_and_target_right_until_all_is_quiet);
    CU_add_test(suite, "a second source", second_source_joins_the_first);
    CU_add_test(suite, "gliding", nodes_that_glide_cover_nobody);
    CU_add_test(suite, "back again", sides_change_when_slots_go_back);
    CU_add_test(suite, "a plan", all_of_a_plan_sit_down_at_once);
    CU_add_test(suite, "a newcomer's shard", newcomer_has_its_shard_before_its_first_slot);
    CU_add_test(suite, "many nodes", two_are_lifted_out_of_many);
}
