/* test_timeline_view.c -- axis, lanes, handle and veil. */
#include "tests/viz/draw_expect.h"
#include "tests/viz/view_run.h"
#include "viz/panels/timeline/timeline.h"
#include "viz/scene/panel.h"

#include <CUnit/CUnit.h>

void test_timeline_view_suite(void);

#define TAB ((Rect){0, 0, 1920, 440}) /* wide enough for every label */

static HitList hits;

static void draw_in(ViewRun *run, SimTime at, Rect rect)
{
    Scene scene = {panel_ui_with_hits(&run->list, &hits, &run->ui, &run->metrics), &run->model,
                   &run->ui};
    model_seek(&run->model, at);
    draw_clear(&run->list);
    hit_clear(&hits);
    timeline_draw(&scene, &run->lanes, rect);
}

static void draw(ViewRun *run, SimTime at)
{
    draw_in(run, at, TAB);
}

static SimTime moment_at(Point at)
{
    const Hit *hit = hit_at(&hits, at);
    return hit && hit->action == DOCK_ACTION_MOMENT ? (SimTime)hit->argument : SIM_TIME_NEVER;
}

static int free_hits(void)
{
    hit_deinit(&hits);
    return 0;
}

static void span_and_x_agree(void)
{
    const float left = 160, right = 1896;
    Plot plot = {.left = left, .right = right, .from = 10 * SIM_SEC, .to = 20 * SIM_SEC};
    CU_ASSERT_EQUAL(plot_x(&plot, 0), left);
    CU_ASSERT_EQUAL(plot_x(&plot, 15 * SIM_SEC), (left + right) / 2);
    CU_ASSERT_EQUAL(plot_x(&plot, 99 * SIM_SEC), right);
}

/* Nothing of what comes is shown; while a question is open the veil says why. */
static void future_is_hidden_while_a_question_is_open(void)
{
    ViewRun run;
    view_run_open(&run, 3, 1);
    SimTime before = run.killed - 100 * SIM_MS;
    draw(&run, before);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "n1 killed"), 0);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "hidden until you predict"), 0);

    run.ui.question_open = true;
    draw(&run, before);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "hidden until you predict"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "n1 killed"), 0);

    run.ui.question_open = false;
    draw(&run, trace_end(run.model.trace));
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "n1 killed"), 1);
    view_run_close(&run);
}

/* Going back makes what was seen pale and keeps it; an open question hides it again. */
static void what_was_seen_stays_when_somebody_goes_back(void)
{
    ViewRun run;
    view_run_open(&run, 3, 1);
    SimTime end = trace_end(run.model.trace), before = run.killed - 100 * SIM_MS;
    run.ui.view_from = run.killed - SIM_SEC;
    run.ui.view_to = end;
    draw(&run, end);
    uint32_t ticks = draw_occurs(&run.list, "\"FAIL\"");
    CU_ASSERT_TRUE(ticks > 0);

    run.ui.seen_to = run.killed + 10 * SIM_MS;
    draw(&run, before);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "n1 killed"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "\"FAIL\""), 0); /* never seen */
    const Theme *theme = theme_get(run.ui.theme);
    Text pale = {0};
    text_append(&pale, "%08X", color_alpha(theme->panel, 0.58f));
    CU_ASSERT_TRUE(draw_occurs(&run.list, text_chars(&pale)) == 1);
    text_deinit(&pale);

    run.ui.seen_to = end;
    draw(&run, before);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "\"FAIL\""), ticks);
    draw(&run, 0); /* before there was any host */
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "n1 killed"), 1);

    run.ui.question_open = true;
    draw(&run, before);
    CU_ASSERT_EQUAL(draw_occurs(&run.list, "n1 killed"), 0);
    view_run_close(&run);
}

/* A px is some milliseconds wide; a label stands for its moment to the nanosecond. */
static void label_stands_for_its_very_moment(void)
{
    ViewRun run;
    view_run_open(&run, 3, 1);
    SimTime end = trace_end(run.model.trace);
    run.ui.view_from = 0;
    run.ui.view_to = end;
    draw(&run, end);
    Point label = draw_text_at(&run.list, "n1 killed"), axis = draw_text_at(&run.list, "2");

    CU_ASSERT_EQUAL(moment_at(label), run.killed);
    CU_ASSERT_EQUAL(moment_at(axis), 2 * SIM_SEC);
    Point empty = {TAB.w - 30, TAB.h - 10};
    CU_ASSERT_EQUAL(moment_at(empty), SIM_TIME_NEVER);
    view_run_close(&run);
}

static void handle_stands_at_the_moment(void)
{
    ViewRun run;
    view_run_open(&run, 3, 1);
    run.ui.view_from = 0;
    run.ui.view_to = 2 * run.killed;
    draw(&run, run.killed);
    Text line = {0};
    float middle = (120 + TAB.w - 24) / 2;
    text_append(&line, "line %.0f", (double)middle);
    CU_ASSERT_TRUE(draw_lines(&run.list, text_chars(&line)) >= 1);
    text_deinit(&line);

    run.ui.view_to = run.killed / 2; /* scrolled away: no handle */
    draw(&run, run.killed);
    char now[48];
    panel_time(run.killed, 3, now, sizeof(now));
    CU_ASSERT_EQUAL(draw_occurs(&run.list, now), 0);
    view_run_close(&run);
}

/* At every tenth of a second of a failover, at five zooms and four sizes. */
static void words_never_lie_on_each_other(void)
{
    static const Rect sizes[] = {
        {0, 0, 780, 480}, {0, 0, 780, 300}, {0, 0, 620, 380}, {0, 0, 470, 290}};
    static const SimSpan windows[] = {400 * SIM_MS, 2 * SIM_SEC, 5 * SIM_SEC, 12 * SIM_SEC,
                                      60 * SIM_SEC};
    ViewRun run;
    view_run_open(&run, 3, 1);
    for (uint32_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        for (uint32_t w = 0; w < ARRAY_LENGTH(windows); w++) {
            for (SimSpan after = 0; after < 8 * SIM_SEC; after += 190 * SIM_MS) {
                SimTime at = run.killed + after;
                run.ui.view_from = at > windows[w] * 3 / 4 ? at - windows[w] * 3 / 4 : 0;
                run.ui.view_to = run.ui.view_from + windows[w];
                run.ui.question_open = after % (380 * SIM_MS) == 0;
                draw_in(&run, at, sizes[i]);
                CU_ASSERT_EQUAL_FATAL(texts_overlapping(&run.list, &run.metrics, "timeline"), 0);
                CU_ASSERT_EQUAL_FATAL(texts_outside(&run.list, &run.metrics, sizes[i], "timeline"),
                                      0);
            }
        }
    }
    view_run_close(&run);
}

void test_timeline_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("scene: timeline", NULL, free_hits);
    CU_ADD_TEST(suite, span_and_x_agree);
    CU_ADD_TEST(suite, future_is_hidden_while_a_question_is_open);
    CU_ADD_TEST(suite, what_was_seen_stays_when_somebody_goes_back);
    CU_ADD_TEST(suite, label_stands_for_its_very_moment);
    CU_ADD_TEST(suite, handle_stands_at_the_moment);
    CU_ADD_TEST(suite, words_never_lie_on_each_other);
}
