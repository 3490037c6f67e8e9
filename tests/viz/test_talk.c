/* test_talk.c -- the clients of a split brain, on the stage and in the Node tab. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_talk_suite(void);

/* The two writers of the lesson stand on their islands with what they get: OK, nothing, a refusal. */
static void split_brain_shows_its_writers(void)
{
    static const AppOptions options = {.source.seed = 1};
    static const struct {
        SimSpan after; /* the wall */
        const char *words;
    } rows[] = {{3 * SIM_SEC, "\"bakery: 30 acknowledged\""},
                {3 * SIM_SEC, "\"served by n1, at risk\""},
                {14 * SIM_SEC, "\"cafe: 80 acknowledged\""}};
    App app;
    Error err = {{0}};
    TextMetrics metrics = draw_metrics_plain();
    bool ok = app_open(&app, "tests/viz/scenarios/split-brain.lua", &options, &err);
    CU_ASSERT_TRUE_FATAL(ok);
    app_resize(&app, 1920, 1080, 1);
    run_open(&app);
    app.ui.paused = true;
    source_run(&app.source, 30 * SIM_SEC);
    play_jump(&app, 30 * SIM_SEC);
    SimTime wall = model_cut_since(&app.model);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        play_jump(&app, wall + rows[i].after);
        app_frame(&app, &metrics);
        if (draw_occurs(&app.list, rows[i].words) != 1) {
            printf("\n  %s", rows[i].words);
            CU_FAIL("missing words");
        }
        CU_ASSERT_TRUE(draw_occurs(&app.list, "bakery") >= 2); /* its laptop, and its receipt */
        CU_ASSERT_TRUE(draw_occurs(&app.list, "cafe") >= 2);
    }
    app.ui.selected = app_find_host(&app, "bakery"); /* the Node tab lists what it got */
    run_show_panel(&app, DOCK_INSPECTOR);
    app_frame(&app, &metrics);
    CU_ASSERT_TRUE(draw_occurs(&app.list, "\"SET {hello}:bakery:") > 4);
    CU_ASSERT_TRUE(draw_occurs(&app.list, "\"refused\"") > 4);
    app_close(&app);
}

void test_talk_suite(void)
{
    CU_pSuite suite = CU_add_suite("stage: what clients say", NULL, NULL);
    CU_ADD_TEST(suite, split_brain_shows_its_writers);
}
