/* test_stage_figure.c -- which figure the stage shows, and that the mouse and the lenses work on it. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/app/actions.h"
#include "viz/figures/diagram/vocabulary.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_stage_figure_suite(void);

#define SIX                                                                                        \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
#define THIRTY                                                                                     \
    "local c = cluster { primaries = 15, replicas = 1, node_timeout = '2s', formed = true }\n"
#define STEP ((SimSpan)50 * SIM_MS)

static const char *figure_now(const Bench *bench)
{
    StageFigure figure = stage_choose_figure(&bench->app.model, &bench->app.ui);
    return figure.is_shown ? figure_word(figure.kind) : "nodes";
}

/* The whole sequence is compared, so a figure that flickers fails. */
static void figure_follows_what_happens(void)
{
    static const struct {
        const char *cluster, *event, *figures;
    } rows[] = {
        {SIX, "c.n1:kill()", "cluster election cluster"},
        {SIX, "c.n4:kill()", "cluster"},
        {SIX, "isolate(c.n1)", "cluster"},
        {SIX, "c:move_slot(5, c.n2, { pace = '200ms' })", "cluster migration cluster"},
        {SIX, "c:reshard { slots = 50, to = c.n2, pace = '5ms' }", "cluster slots cluster"},
        {"profile 'valkey-9.1'\n" SIX,
         "c:reshard { slots = 50, from = c.n1, to = c.n2, atomic = true }",
         "cluster migration cluster"},
        {SIX, "c:rolling_restart()", "cluster"},
        {THIRTY, "c.n1:kill()", "nodes"},
        {THIRTY, "c:move_slot(5, c.n2, { pace = '200ms' })", "nodes migration nodes"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        Text script = {0}, figures = {0};
        const char *last = "";
        text_append(&script, "%swait '3s'\n%s\nwait '20s'\n", rows[i].cluster, rows[i].event);
        bench_open_at(&bench, text_chars(&script), 20 * SIM_SEC);
        for (SimTime time = 0; time < 20 * SIM_SEC; time += STEP) {
            model_seek(&bench.app.model, time);
            if (strcmp(last, figure_now(&bench)) == 0) continue;
            last = figure_now(&bench);
            text_append(&figures, "%s%s", figures.size > 0 ? " " : "", last);
        }
        if (strcmp(text_chars(&figures), rows[i].figures) != 0) {
            printf("\n  %s: %s", rows[i].event, text_chars(&figures));
            CU_FAIL("other figures");
        }
        bench_close(&bench);
        text_deinit(&script);
        text_deinit(&figures);
    }
}

/* The migration figure draws two nodes, but any node may get the next slots. */
static void selected_slots_bring_all_nodes_back(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '3s' c:move_slot(5, c.n2, { pace = '1s' })\n", 6 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(figure_now(&bench), "migration");
    click(&bench, place(&bench, 1), BUTTON_LEFT);
    CU_ASSERT_EQUAL(bench.app.ui.selected, 1);

    move_choose(&bench.app, 100, 200);
    frame(&bench);

    for (HostId host = 0; host < 6; host++)
        CU_ASSERT_EQUAL(stage_host_at(&bench.app.plan, place(&bench, host)), host);
    bench_close(&bench);
}

static uint32_t state_of(const Bench *bench, HostId host)
{
    const DiagramObject *node = diagram_find(&bench->app.plan.still, OBJECT_NODE, host, NULL);
    return node ? node->state : UINT32_MAX;
}

/* n1 is isolated and n5 has replaced it. n1 has not heard of that, nor of the crash of n4. */
static void node_lens_draws_beliefs(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '3s' isolate(c.n1) wait '8s' c.n4:kill() wait '5s'\n",
                  12 * SIM_SEC);
    const Diagram *still = &bench.app.plan.still;
    CU_ASSERT_EQUAL(state_of(&bench, 4), NODE_OWNS_SLOTS);
    CU_ASSERT_EQUAL(state_of(&bench, 3), NODE_REPLICATES | NODE_STATE_DOWN);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_PARTITION, HOST_NONE, NULL));

    bench.app.ui.selected = 0;
    bench.app.ui.lens = LENS_NODE;
    frame(&bench);

    CU_ASSERT_EQUAL(state_of(&bench, 4), NODE_REPLICATES);
    CU_ASSERT_EQUAL(state_of(&bench, 3), NODE_REPLICATES);
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_PARTITION, HOST_NONE, NULL));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_FLAG, 1, "PFAIL"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_RANGE, 4, NULL));
    bench_close(&bench);
}

/* The client has rested since before the slots moved. */
static void client_lens_draws_its_slot_map(void)
{
    Bench bench;
    bench_open_at(&bench,
                  SIX "local shop = c:client { name = 'shop', rate = 10, keys = 'a' }\n"
                      "wait '3s' shop:stop()\n"
                      "c:reshard { slots = 100, from = c.n1, to = c.n2 } wait '9s'\n",
                  11 * SIM_SEC);
    bench.app.ui.selected = 6;
    bench.app.ui.lens = LENS_CLIENT;

    frame(&bench);

    const DiagramObject *range = diagram_find(&bench.app.plan.still, OBJECT_RANGE, 0, NULL);
    CU_ASSERT_TRUE(range && range->first_slot == 0 && range->last_slot == 5460);
    CU_ASSERT_EQUAL(state_of(&bench, 3), UINT32_MAX); /* it knows no replicas */
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"100 stale slots\""), 1);
    bench_close(&bench);
}

static void header_offers_lesson_mode_if_there_are_beats(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '2s'\n", SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"lesson\""), 0);
    bench_close(&bench);

    bench_open_at(&bench, SIX "beat 'This is the **primary n1** of a shard.'\nwait '2s'\n",
                  SIM_SEC);

    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"primary n1\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "*"), 0);
    click(&bench, draw_text_at(&bench.app.list, "lesson"), BUTTON_LEFT);
    CU_ASSERT_TRUE(bench.app.lesson.is_shown);
    bench_close(&bench);
}

void test_stage_figure_suite(void)
{
    CU_pSuite suite = CU_add_suite("stage: figures", NULL, NULL);
    CU_ADD_TEST(suite, figure_follows_what_happens);
    CU_ADD_TEST(suite, selected_slots_bring_all_nodes_back);
    CU_ADD_TEST(suite, node_lens_draws_beliefs);
    CU_ADD_TEST(suite, client_lens_draws_its_slot_map);
    CU_ADD_TEST(suite, header_offers_lesson_mode_if_there_are_beats);
}
