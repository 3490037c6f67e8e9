/* test_film.c -- a slot that moves in a few ms, as a person sees it: time nearly stands for the first of
 * everything, and what glides or flies is a matter of the moment alone. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/panels/slots/panel.h"
#include "viz/scene/film.h"
#include "viz/scene/moving_slot.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <stdio.h>
#include <string.h>

void test_film_suite(void);

#define FRAME_WALL_MS 16u
#define FRAMES_MAX    2000u

/* Three keys of slot 1179 go, one at a time and without a pause; a client asks for them all the while.
 * Then a second slot follows. */
static const char fast[] = "local c = cluster { primaries = 3, formed = true }\n"
                           "for i = 1, 3 do c:set('{cart58}:' .. i, i) end\n"
                           "wait '1s'\n"
                           "c:move_slot(1179, c.n2, { pipeline = 1%s })\n"
                           "wait '3s'\n"
                           "c:move_slot(1180, c.n2)\n"
                           "wait '2s'\n";

static void open_fast(Bench *bench, const char *options)
{
    char script[600];
    snprintf(script, sizeof(script), fast, options);
    bench_open(bench, script);
    bench->app.metrics = draw_metrics_plain();
}

/* At the usual speed the whole move would be over between two frames. */
static void first_steps_of_a_move_are_animated(void)
{
    Bench bench;
    open_fast(&bench, "");
    uint32_t slow = 0, changing = 0, slow_later = 0;
    for (uint32_t i = 0; i < FRAMES_MAX && bench.app.time < 2 * SIM_SEC; i++) {
        play_advance(&bench.app, FRAME_WALL_MS);
        frame(&bench);
        slow += bench.app.ui.slow_factor != 0;
        changing += bench.app.plan.is_changing;
    }
    uint32_t seconds = slow * FRAME_WALL_MS / 100;
    CU_ASSERT_TRUE(seconds >= 20 && seconds <= 27); /* tenths: the figure, the slot, the key */
    CU_ASSERT_TRUE(changing + 3 >= slow);
    for (uint32_t i = 0; i < FRAMES_MAX && bench.app.time < 6 * SIM_SEC; i++) {
        play_advance(&bench.app, FRAME_WALL_MS);
        slow_later += bench.app.ui.slow_factor != 0;
    }
    CU_ASSERT_EQUAL(slow_later, 0); /* the second slot only counts */
    bench_close(&bench);
}

/* A paused view must not show the still from before the crash. */
static void paused_stage_shows_the_moment_itself(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, formed = true }\n"
                  "wait '3s' c.n1:kill() wait '1s'\n",
                  3 * SIM_SEC);
    bench.app.ui.paused = false;
    frame(&bench);
    CU_ASSERT_TRUE(bench.app.plan.is_changing);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_DEAD);

    bench.app.ui.paused = true;
    frame(&bench);

    CU_ASSERT_FALSE(bench.app.plan.is_changing);
    bench_close(&bench);
}

/* Played, jumped to, and reached backwards: the stage at a moment is the same. */
static void stage_depends_on_the_moment_alone(void)
{
    Bench bench, other;
    Text played = {0}, jumped = {0};
    DrawList list = {0};
    open_fast(&bench, "");
    open_fast(&other, "");
    go(&other, 3 * SIM_SEC);
    uint32_t compared = 0;
    for (uint32_t i = 0; i < FRAMES_MAX && bench.app.time < 1500 * SIM_MS; i++) {
        play_advance(&bench.app, FRAME_WALL_MS);
        if (bench.app.ui.slow_factor == 0 || i % 7 != 0) continue;
        go(&other, 3 * SIM_SEC);
        App *apps[] = {&bench.app, &other.app};
        Text *texts[] = {&played, &jumped};
        play_jump(&other.app, bench.app.time);
        other.app.ui.paused = bench.app.ui.paused;
        for (uint32_t k = 0; k < 2; k++) {
            frame(k ? &other : &bench);
            Rect stage = app_layout(apps[k]).stage;
            draw_clear(&list);
            text_clear(texts[k]);
            scene_stage(&list, &apps[k]->model, &apps[k]->ui, &apps[k]->plan, stage,
                        &apps[k]->metrics);
            draw_dump(&list, texts[k]);
        }
        CU_ASSERT_STRING_EQUAL(text_chars(&played), text_chars(&jumped));
        compared++;
    }
    CU_ASSERT_TRUE(compared > 10);
    text_deinit(&played);
    text_deinit(&jumped);
    draw_deinit(&list);
    bench_close(&bench);
    bench_close(&other);
}

/* How often a name stands in the panel of the slots. */
static uint32_t names(Bench *bench, HostId host)
{
    DrawList list = {0};
    char name[16];
    Layout layout = app_layout(&bench->app);
    snprintf(name, sizeof(name), "\"n%u\"", host + 1u);
    scene_slots(&list, &bench->app.model, &bench->app.ui, &layout, &bench->app.metrics);
    uint32_t count = draw_occurs(&list, name);
    draw_deinit(&list);
    return count;
}

/* Each node's tile turns over when the news has come to it. */
static void tiles_turn_when_the_news_comes(void)
{
    Bench bench;
    open_fast(&bench, ", pace = '1s'");
    bench.app.director = false;
    go(&bench, 12 * SIM_SEC);
    while (bench.app.model.migration.closed == SIM_TIME_NEVER) go(&bench, bench.app.time + SIM_SEC);
    SimTime taken = bench.app.model.migration.closed;
    go(&bench, taken + 5 * SIM_SEC);
    for (HostId host = 0; host < 3; host++) {
        go(&bench, taken + 1500 * SIM_MS);
        SimTime heard = model_heard(&bench.app.model, host);
        CU_ASSERT_TRUE_FATAL(heard >= taken - SIM_MS && heard <= taken + 1500 * SIM_MS);
        go(&bench, heard - 1);
        CU_ASSERT_EQUAL(model_heard(&bench.app.model, host), SIM_TIME_NEVER);
        CU_ASSERT_EQUAL(moving_slot_owner(&bench.app.model, host, 1179), 0);
        go(&bench, heard);
        CU_ASSERT_EQUAL(moving_slot_owner(&bench.app.model, host, 1179), 1);
        uint32_t turning = names(&bench, host);
        go(&bench, heard + 161 * SIM_MS);
        CU_ASSERT_EQUAL(names(&bench, host), turning + 1);
    }
    bench_close(&bench);
}

/* Spans in which time nearly stands may overlap; each ns counts once. */
static void film_takes_its_time(void)
{
    UiState ui = {.speed_permille = 1000};
    CU_ASSERT_EQUAL(film_ms(&ui, SIM_SEC, 2 * SIM_SEC), 1000);
    ui.film.count = 2;
    ui.film.slow[0].from = SIM_SEC;
    ui.film.slow[0].to = SIM_SEC + 100 * SIM_US;
    ui.film.slow[1].from = SIM_SEC + 50 * SIM_US;
    ui.film.slow[1].to = SIM_SEC + 150 * SIM_US;
    CU_ASSERT_DOUBLE_EQUAL(film_ms(&ui, SIM_SEC, SIM_SEC + 150 * SIM_US), 1500, 0.01);
    CU_ASSERT_DOUBLE_EQUAL(film_ms(&ui, 0, SIM_SEC + 50 * SIM_US), 1500, 0.1);
    CU_ASSERT_DOUBLE_EQUAL(film_ms(&ui, 2 * SIM_SEC, SIM_SEC), 0, 0);
    CU_ASSERT_EQUAL(film_part(&ui, SIM_TIME_NEVER, SIM_SEC, 100), 1);
}

void test_film_suite(void)
{
    CU_pSuite suite = CU_add_suite("film of a move", NULL, NULL);
    CU_ADD_TEST(suite, first_steps_of_a_move_are_animated);
    CU_ADD_TEST(suite, paused_stage_shows_the_moment_itself);
    CU_ADD_TEST(suite, stage_depends_on_the_moment_alone);
    CU_ADD_TEST(suite, tiles_turn_when_the_news_comes);
    CU_ADD_TEST(suite, film_takes_its_time);
}
