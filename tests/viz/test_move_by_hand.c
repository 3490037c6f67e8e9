/* test_move_by_hand.c -- slots that a person drags from the map or the bar onto a node, or gives it by its menu. */
#include "tests/viz/app_bench.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_move_by_hand_suite(void);

/* n1, n2 and n3 have a third of the slots each, n4 to n6 copy them; n7 stands alone. */
static const char script[] = "c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                             "node { name = 'n7' }\n"
                             "client { name = 'shop', zone = '' }\n"
                             "wait '5s'\n";

/* Opens the slot map, and returns the middle of a slot's cell. */
static Point slot_point(Bench *bench, uint16_t slot)
{
    const RunScreen *screen = &bench->app.run.screen;
    if (!bench->app.ui.has_panel) act(bench, DOCK_ACTION_TAB, DOCK_SLOTS);
    Rect map = transform_rect(transform_then(screen->canvas.to_grid, screen->to_window),
                              screen->canvas.map);
    uint32_t row = slot / 128;
    return (Point){map.x + map.w * ((float)(slot % 128) + 0.5F) / 128,
                   map.y + map.h * ((float)row + 0.5F) / 128};
}

static void drag(Bench *bench, Point from, Point to)
{
    drag_along(bench, (Point[]){from, to}, 2);
    drop(bench, from, to);
    finish_command(bench);
}

static void choose(Bench *bench, uint16_t first, uint16_t last)
{
    drag(bench, slot_point(bench, first), slot_point(bench, last));
}

static HostId owner(const Bench *bench, uint16_t slot)
{
    return bench->app.model.owner_host[slot];
}

/* Two drags: over the map, where the choice is shown with its numbers, then from there onto a node.
 * The slots come from two owners, and go on moving when the script has ended. */
static void slots_are_dragged_onto_a_node(void)
{
    Bench bench;
    bench_open_at(&bench, script, 4 * SIM_SEC);

    choose(&bench, 5499, 5450); /* backwards is as good */
    CU_ASSERT(bench_says(&bench, "5450–5499: 50 slots"));
    CU_ASSERT(bench_says(&bench, "Drag them onto a primary"));
    CU_ASSERT_STRING_EQUAL(said(&bench), "");
    drag(&bench, slot_point(&bench, 5470), place(&bench, 2));

    const char *line = "4.000  c:reshard { slots = \"5450-5499\", to = c.n3, pace = \"20ms\", "
                       "background = true }";
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), line));
    CU_ASSERT_FALSE(bench.app.ui.has_choice);
    go(&bench, 6 * SIM_SEC);
    CU_ASSERT_EQUAL(bench.app.source.status, SCRIPT_FINISHED);
    CU_ASSERT(bench.app.model.operation.moved > 0 && bench.app.model.operation.moved < 50);
    CU_ASSERT_EQUAL(bench.app.model.operation.parts.count, 2);
    go(&bench, 20 * SIM_SEC);
    CU_ASSERT_TRUE(bench.app.model.operation.done);
    CU_ASSERT_EQUAL(owner(&bench, 5450), 2);
    CU_ASSERT_EQUAL(owner(&bench, 5499), 2);
    CU_ASSERT_EQUAL(owner(&bench, 5449), 0);
    CU_ASSERT_EQUAL(owner(&bench, 5500), 1);
    bench_close(&bench);
}

static void one_slot_is_dragged_from_the_map(void)
{
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC);
    Point slot = slot_point(&bench, 1179);

    drag(&bench, slot, place(&bench, 1));

    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c:move_slot(1179, c.n2, { pace = \"500ms\""));
    go(&bench, 20 * SIM_SEC);
    CU_ASSERT(owner(&bench, 1178) == 0 && owner(&bench, 1179) == 1 && owner(&bench, 1180) == 0);
    bench_close(&bench);
}

/* Returns a point of the figure's slot bar, near a slot. */
static Point bar_point(const Bench *bench, int slot)
{
    for (float y = 0; y < 540; y += 8) {
        for (float x = 0; x < 1920; x++) {
            int found = run_screen_slot_at(&bench->app.run.screen, (Point){x, y});
            if (found >= slot && found < slot + 30) return (Point){x, y};
        }
    }
    CU_FAIL("the slot is not on the bar");
    return (Point){0, 0};
}

/* Checks in the nodes' own tables that exactly these slots have gone from their first owners to a node. */
static void check_moved(Bench *bench, uint32_t first, uint32_t last, HostId to)
{
    uint32_t wrong = 0;
    while (!bench->app.model.operation.ended && bench->app.time < 200 * SIM_SEC)
        go(bench, bench->app.time + 5 * SIM_SEC);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId before = slot < 5461 ? 0 : slot < 10923 ? 1 : 2;
        wrong += owner(bench, (uint16_t)slot) != (slot >= first && slot <= last ? to : before);
    }
    CU_ASSERT_EQUAL(wrong, 0);
}

static void a_range_of_the_bar_arrives_at_the_node(void)
{
    Bench bench;
    bench_open_at(&bench, script, SIM_SEC);
    Point path[] = {bar_point(&bench, 5300), bar_point(&bench, 5600), place(&bench, 2)};
    drag_along(&bench, path, ARRAY_LENGTH(path));
    uint32_t first = bench.app.ui.choice_from, last = bench.app.ui.choice_to;
    CU_ASSERT(first / 100 == 53 && last / 100 == 56);

    drop(&bench, path[0], path[2]);

    check_moved(&bench, first, last, 2);
    bench_close(&bench);
}

static void a_diagonal_from_the_bar_takes_slots_of_one_owner_at_any_angle(void)
{
    for (HostId to = 1; to <= 2; to++) {
        Bench bench;
        bench_open_at(&bench, script, SIM_SEC);
        Point path[60] = {bar_point(&bench, 4000)}, end = place(&bench, to);
        path[0].y += 12;
        for (size_t i = 1; i < ARRAY_LENGTH(path); i++)
            path[i] = (Point){path[0].x + (end.x - path[0].x) * (float)i / 59,
                              path[0].y + (end.y - path[0].y) * (float)i / 59};
        drag_along(&bench, path, ARRAY_LENGTH(path));
        CU_ASSERT(bench.app.ui.choice_from / 100 == 35 &&
                  bench.app.ui.choice_to == bench.app.ui.choice_from + 999);
        bench_close(&bench);
    }
}

static void the_menu_gives_slots(void)
{
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC);
    choose(&bench, 128, 257);
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_FALSE(bench.app.ui.has_choice);

    click_on(&bench, RUN_SELECT, 1);
    CU_ASSERT_PTR_NULL(find_hit(&bench, RUN_MOVE_SLOTS, 0));
    click_on(&bench, RUN_MOVE_MENU, 0);
    click_on(&bench, RUN_GIVE_SLOTS, 0);
    finish_command(&bench);

    check_moved(&bench, 5461, 5460 + MENU_MOVE_SLOTS, 0);
    bench_close(&bench);

    bench_open_at(&bench, script, 3 * SIM_SEC);
    click_on(&bench, RUN_SELECT, 1);
    click_on(&bench, RUN_MOVE_MENU, 0);
    click_on(&bench, RUN_MOVE_AMOUNT, 100);
    click_on(&bench, RUN_GIVE_SLOTS, 0);
    finish_command(&bench);

    check_moved(&bench, 5461, 5560, 0);
    bench_close(&bench);
}

static void the_menu_takes_the_selected_slots(void)
{
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC);
    choose(&bench, 128, 257);

    click_on(&bench, RUN_SELECT, 1);
    click_on(&bench, RUN_MOVE_SLOTS, 0);

    check_moved(&bench, 128, 257, 1);
    bench_close(&bench);
}

/* A node that cannot take them is told in one sentence, and nothing is done. */
static void who_cannot_take_slots_is_told(void)
{
    static const struct {
        HostId to;
        uint16_t first, last;
        const char *want;
    } rows[] = {
        {0, 10, 20, "n1 already owns these slots."},
        {0, 10, 10, "n1 already owns this slot."},
        {3, 10, 20, "n4 is a replica. Only primaries have slots."},
        {6, 10, 20, "n7 is not in the cluster of n1."},
        {7, 10, 20, "shop is a client. Only primaries have slots."},
        {2, 10, 20, "n3 is down. It cannot receive slots."},
        {0, 10920, 10930, "n3 owns slot 10923, but is not responding."},
    };
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC);
    bench_command(&bench, RUN_CRASH, 2);
    uint64_t hash = trace_hash(bench.app.source.trace);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        choose(&bench, rows[i].first, rows[i].last);

        bench_command(&bench, RUN_MOVE_SLOTS, rows[i].to);

        if (strcmp(bench.app.ui.message, rows[i].want) != 0)
            printf("\n  got  %s\n  want %s\n", bench.app.ui.message, rows[i].want);
        CU_ASSERT_STRING_EQUAL(bench.app.ui.message, rows[i].want);
        CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);
    }
    bench_close(&bench);
}

/* What only redis-cli finds out is told when it stops; while it works, no second one begins. */
static void refusal_of_redis_cli_is_told(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "c = cluster { primaries = 3, formed = true }\n"
                  "c.n1:setslot(5, 'migrating', c.n2)\n"
                  "wait '2s'\n"
                  "c.n1:setslot(5, 'stable') wait '9s'\n",
                  SIM_SEC);
    choose(&bench, 10, 20);
    drag(&bench, slot_point(&bench, 15), place(&bench, 1));
    for (int i = 0; i < 100 && bench.app.run.screen.event.size == 0; i++) bench_play(&bench, 100);
    CU_ASSERT(bench_says(&bench, "n1 has slots in migrating state 5; fix your cluster problems"));

    go(&bench, 3 * SIM_SEC);
    choose(&bench, 10, 20);
    drag(&bench, slot_point(&bench, 15), place(&bench, 1));
    go(&bench, 4 * SIM_SEC);
    choose(&bench, 30, 40);
    drag(&bench, slot_point(&bench, 35), place(&bench, 1));
    CU_ASSERT_STRING_EQUAL(bench.app.ui.message,
                           "Another migration is in progress. Wait until it ends.");
    bench_close(&bench);
}

/* In the past a new branch starts; taken back, the run is as if nothing had been done. A move that
 * was begun before a later command is done again with it. */
static void moves_begin_in_the_past_and_are_taken_back(void)
{
    Bench bench;
    bench_open_at(&bench, script, 4 * SIM_SEC);
    go(&bench, 1500 * SIM_MS);
    choose(&bench, 0, 9);
    drag(&bench, slot_point(&bench, 5), place(&bench, 1));
    CU_ASSERT_EQUAL(source_end(&bench.app.source), 1500 * SIM_MS);
    go(&bench, 20 * SIM_SEC);
    CU_ASSERT_EQUAL(owner(&bench, 9), 1);
    uint64_t hash = trace_hash(bench.app.source.trace);
    bench_command(&bench, RUN_CRASH, 2);
    CU_ASSERT_NOT_EQUAL(trace_hash(bench.app.source.trace), hash);

    bench_undo(&bench);
    CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);
    bench_undo(&bench);

    CU_ASSERT_EQUAL(bench.app.source.by_hand.count, 0);
    go(&bench, 20 * SIM_SEC);
    CU_ASSERT_EQUAL(owner(&bench, 9), 0);
    bench_close(&bench);
}

static void a_trace_file_is_replayed_for_a_move(void)
{
    static const AppOptions options = {.source.seed = 3};
    char path[] = "/tmp/slotscope-test-XXXXXX";
    Bench bench;
    Error err = {{0}};
    bench_open_at(&bench, script, 3 * SIM_SEC);
    bench_save(&bench, path);
    App live = bench.app;
    CU_ASSERT_TRUE_FATAL(app_open(&bench.app, path, &options, &err));
    app_resize(&bench.app, 1920, 1080, 1);
    run_open(&bench.app);
    go(&bench, SIM_SEC);

    choose(&bench, 0, 9);
    drag(&bench, slot_point(&bench, 5), place(&bench, 1));

    check_moved(&bench, 0, 9, 1);
    app_close(&bench.app);
    bench.app = live;
    remove(path);
    bench_close(&bench);
}

void test_move_by_hand_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: slots by hand", NULL, NULL);
    CU_ADD_TEST(suite, slots_are_dragged_onto_a_node);
    CU_ADD_TEST(suite, one_slot_is_dragged_from_the_map);
    CU_ADD_TEST(suite, a_range_of_the_bar_arrives_at_the_node);
    CU_ADD_TEST(suite, a_diagonal_from_the_bar_takes_slots_of_one_owner_at_any_angle);
    CU_ADD_TEST(suite, the_menu_gives_slots);
    CU_ADD_TEST(suite, the_menu_takes_the_selected_slots);
    CU_ADD_TEST(suite, who_cannot_take_slots_is_told);
    CU_ADD_TEST(suite, refusal_of_redis_cli_is_told);
    CU_ADD_TEST(suite, moves_begin_in_the_past_and_are_taken_back);
    CU_ADD_TEST(suite, a_trace_file_is_replayed_for_a_move);
}
