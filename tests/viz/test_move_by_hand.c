/* test_move_by_hand.c -- slots that a person drags from the map onto a node, or gives it by keys. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/app/actions.h"
#include "viz/app/shell/bindings.h"
#include "viz/panels/slots/panel.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_move_by_hand_suite(void);

/* n1, n2 and n3 have a third of the slots each, n4 to n6 copy them; n7 stands alone. */
static const char script[] = "c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                             "node { name = 'n7' }\n"
                             "client { name = 'shop', zone = '' }\n"
                             "wait '2s'\n";

static Point slot_point(const Bench *bench, uint16_t slot)
{
    Layout layout = app_layout(&bench->app);
    for (float y = layout.map.y; y < layout.map.y + 128 * layout.cell; y += layout.cell) {
        for (float x = layout.map.x; x < rect_right(layout.slots); x += layout.cell) {
            Point at = {x + layout.cell / 2, y + layout.cell / 2};
            if (scene_slot_at(&layout, &bench->app.ui, &bench->app.model, at) == slot) return at;
        }
    }
    CU_FAIL("the slot is not on the map");
    return (Point){0, 0};
}

/* From one point to another with the left button held, as the window reports it. */
static void drag(Bench *bench, Point from, Point to)
{
    Input input = {.kind = INPUT_MOUSE_DOWN, .button = BUTTON_LEFT, .buttons = BUTTON_LEFT};
    input.at = input.from = from;
    app_input(&bench->app, &input);
    input.kind = INPUT_MOUSE_MOVE;
    input.at = to;
    input.is_drag = true;
    app_input(&bench->app, &input);
    frame(bench);
    input.kind = INPUT_MOUSE_UP;
    input.buttons = 0;
    app_input(&bench->app, &input);
    frame(bench);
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
    bench_open_at(&bench, script, SIM_SEC);

    choose(&bench, 5499, 5450); /* backwards is as good */
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"5450–5499: 50 slots\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"drag them onto a node\""), 1);
    CU_ASSERT_STRING_EQUAL(said(&bench), "");
    drag(&bench, slot_point(&bench, 5470), place(&bench, 2));

    const char *line = "1.000  c:reshard { slots = \"5450-5499\", to = c.n3, pace = \"20ms\", "
                       "background = true }";
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), line));
    CU_ASSERT_STRING_EQUAL(bench.app.ui.message, line + 7);
    CU_ASSERT_FALSE(bench.app.ui.has_choice);
    go(&bench, 3 * SIM_SEC);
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

/* The label is a handle, too: one slot is a few px wide. Before the release the mouse says to whom
 * they would go, or why not. */
static void label_is_a_handle_and_tells_the_target(void)
{
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC);
    click(&bench, slot_point(&bench, 1179), BUTTON_LEFT);
    Point label = draw_text_at(&bench.app.list, "drag it onto a node");
    Input input = {.kind = INPUT_MOUSE_DOWN, .button = BUTTON_LEFT, .buttons = BUTTON_LEFT};
    input.at = label;
    app_input(&bench.app, &input);
    input.kind = INPUT_MOUSE_MOVE;

    input.at = place(&bench, 1);
    app_input(&bench.app, &input);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"Slot 1179\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"to n2\""), 1);
    input.at = place(&bench, 3);
    app_input(&bench.app, &input);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"n4 is a replica. Only primaries"), 1);
    input.at = place(&bench, 1);
    input.kind = INPUT_MOUSE_UP;
    input.is_drag = true;
    app_input(&bench.app, &input);

    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c:move_slot(1179, c.n2, { pace = \"500ms\""));
    bench_close(&bench);
}

static void keys_choose_and_give(void)
{
    Bench bench;
    bench_open_at(&bench, script, 3 * SIM_SEC);
    press(&bench, 'g');
    CU_ASSERT_STRING_EQUAL(bench.app.ui.message, "Select slots first: drag over the slot map.");
    press(&bench, KEY_DOWN);
    press(&bench, KEY_DOWN);
    press_with(&bench, KEY_RIGHT, MODIFIER_SHIFT);
    press_with(&bench, KEY_DOWN, MODIFIER_SHIFT);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"128–257: 130 slots\""), 1);
    press(&bench, 'g');
    CU_ASSERT_STRING_EQUAL(bench.app.ui.message, "Select a node first: click it or press Tab.");
    press(&bench, KEY_TAB);
    press(&bench, KEY_TAB);

    press(&bench, 'g');

    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c:reshard { slots = \"128-257\", to = c.n2, "));
    click(&bench, slot_point(&bench, 9000), BUTTON_LEFT);
    CU_ASSERT_TRUE(bench.app.ui.has_choice);
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_FALSE(bench.app.ui.has_choice);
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
    bench.app.ui.selected = 2;
    press(&bench, 'k');
    uint64_t hash = trace_hash(bench.app.source.trace);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        choose(&bench, rows[i].first, rows[i].last);
        if (rows[i].first == rows[i].last) move_choose(&bench.app, rows[i].first, rows[i].last);
        bench.app.ui.selected = rows[i].to;

        press(&bench, 'g');

        if (strcmp(bench.app.ui.message, rows[i].want) != 0)
            printf("\n  got  %s\n  want %s\n", bench.app.ui.message, rows[i].want);
        CU_ASSERT_STRING_EQUAL(bench.app.ui.message, rows[i].want);
        CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);
        press(&bench, KEY_ESCAPE);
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
                  "c.n1:setslot(5, 'stable')\n",
                  SIM_SEC);
    choose(&bench, 10, 20);
    drag(&bench, slot_point(&bench, 15), place(&bench, 1));
    for (int i = 0; i < 60; i++) play_advance(&bench.app, 16);
    CU_ASSERT_STRING_EQUAL(
        bench.app.ui.message,
        "redis-cli has stopped: Please fix your cluster problems before resharding.");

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
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "a new branch starts"));
    go(&bench, 20 * SIM_SEC);
    CU_ASSERT_EQUAL(owner(&bench, 9), 1);
    uint64_t hash = trace_hash(bench.app.source.trace);
    bench.app.ui.selected = 2;
    press(&bench, 'k');
    CU_ASSERT_NOT_EQUAL(trace_hash(bench.app.source.trace), hash);

    press_with(&bench, 'z', MODIFIER_CTRL);
    CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);
    press_with(&bench, 'z', MODIFIER_CTRL);

    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "Undone: c:reshard {"));
    go(&bench, 20 * SIM_SEC);
    CU_ASSERT_EQUAL(owner(&bench, 9), 0);
    bench_close(&bench);
}

static void trace_file_says_why_not(void)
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
    play_jump(&bench.app, 3 * SIM_SEC);
    frame(&bench);

    choose(&bench, 0, 9);
    drag(&bench, slot_point(&bench, 5), place(&bench, 1));

    CU_ASSERT_STRING_EQUAL(bench.app.ui.message,
                           "A trace file cannot be changed; open the scenario instead.");
    app_close(&bench.app);
    bench.app = live;
    remove(path);
    bench_close(&bench);
}

void test_move_by_hand_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: slots by hand", NULL, NULL);
    CU_ADD_TEST(suite, slots_are_dragged_onto_a_node);
    CU_ADD_TEST(suite, label_is_a_handle_and_tells_the_target);
    CU_ADD_TEST(suite, keys_choose_and_give);
    CU_ADD_TEST(suite, who_cannot_take_slots_is_told);
    CU_ADD_TEST(suite, refusal_of_redis_cli_is_told);
    CU_ADD_TEST(suite, moves_begin_in_the_past_and_are_taken_back);
    CU_ADD_TEST(suite, trace_file_says_why_not);
}
