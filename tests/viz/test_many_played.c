/* test_many_played.c -- a reshard of many slots, played as a person sees it: time never slows. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_many_played_suite(void);

#define FRAME_WALL_MS 16u

static const char reshard[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '5s', formed = true }\n"
    "wait '1s'\n"
    "local n7 = node { name = 'n7', node_timeout = '5s' }\n"
    "c:add_node(n7)\n"
    "local shop = c:client { name = 'shop', rate = 100, refresh = false }\n"
    "wait '1s'\n"
    "c:reshard { slots = 400, to = n7, pace = '4ms' }\n"
    "wait '8s'\n";

/* A slot that gets a new owner is announced by PONG and corrected by UPDATE: no alarm. */
static void a_slot_that_goes_is_no_alarm(void)
{
    Bench bench;
    bench_open_at(&bench, reshard, 6 * SIM_SEC);
    while (bench.app.model.operation.moved < 3) play_advance(&bench.app, FRAME_WALL_MS);
    SimTime begun = bench.app.time;
    uint32_t frames = 0, slow = 0;
    while (bench.app.model.operation.ended == 0) {
        play_advance(&bench.app, FRAME_WALL_MS);
        slow += bench.app.ui.slow_factor != 0;
        frames++;
    }
    CU_ASSERT_TRUE(bench.app.director);
    CU_ASSERT_TRUE(frames > 300);
    CU_ASSERT_EQUAL(slow, 0);
    SimSpan wall = (SimSpan)frames * FRAME_WALL_MS * SIM_MS;
    CU_ASSERT_EQUAL(bench.app.time - begun, wall);
    bench_close(&bench);
}

/* Whoever stops sees the slot that is open then, still and whole, and can follow it step by step. Going
 * on, or another moment of the timeline, brings the slots figure back. */
static void pause_shows_the_slot_that_is_open(void)
{
    Bench bench;
    bench_open_at(&bench, reshard, 6 * SIM_SEC);
    while (bench.app.model.operation.moved < 30 || bench.app.model.open_slots.count == 0 ||
           !bench.app.model.open_slots.items[0].importing) {
        play_advance(&bench.app, 1);
        frame(&bench);
    }
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"400 slots move to n7\""), 1);

    press(&bench, ' ');
    char title[60];
    const OpenSlotModel *open = &bench.app.model.open_slots.items[0];
    snprintf(title, sizeof(title), "\"Slot %u is moving from n%u to n7\"", open->slot,
             open->source + 1u);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, title), 1);
    snprintf(title, sizeof(title), "slot %u of 400\"", bench.app.model.operation.moved + 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, title), 1);
    CU_ASSERT_EQUAL(stage_choose_figure(&bench.app.model, &bench.app.ui), FIGURE_MIGRATION);
    for (int i = 0; i < 200 && bench.app.model.open_slots.count > 0; i++) press(&bench, '.');
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, " has moved from n"), 1);

    press(&bench, ' ');
    play_advance(&bench.app, FRAME_WALL_MS);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"400 slots move to n7\""), 1);
    press(&bench, ' ');
    press(&bench, KEY_LEFT);
    CU_ASSERT_TRUE(bench.app.ui.paused);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"400 slots move to n7\""), 1);
    bench_close(&bench);
}

void test_many_played_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: a reshard is played", NULL, NULL);
    CU_add_test(suite, "a slot that goes is no alarm", a_slot_that_goes_is_no_alarm);
    CU_add_test(suite, "a pause", pause_shows_the_slot_that_is_open);
}
