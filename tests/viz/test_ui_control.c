/* test_ui_control.c -- buttons, filters, tooltips and icons: what can be hit, what is shown as chosen. */
#include "tests/viz/draw_expect.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"

#include <CUnit/CUnit.h>

void test_ui_control_suite(void);

enum { ACTION_PRESS = 7 };

static void button_is_hit_unless_disabled_or_without_action(void)
{
    static const struct {
        const char *row;
        ControlState state;
        uint32_t action;
        uint32_t want; /* hits */
    } rows[] = {
        {"normal", CONTROL_NORMAL, ACTION_PRESS, 1},
        {"chosen", CONTROL_CHOSEN, ACTION_PRESS, 1},
        {"disabled", CONTROL_DISABLED, ACTION_PRESS, 0},
        {"no action", CONTROL_NORMAL, HIT_NONE, 0},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        UiBench bench;
        bench_init(&bench);
        Action action = {.id = rows[i].action, .argument = 3};
        control_choice(&bench.ui, (Rect){10, 10, 80, 30}, 1, "Go", rows[i].state, action);
        if (bench.hits.items.count != rows[i].want) CU_FAIL(rows[i].row);
        if (rows[i].want == 1) CU_ASSERT_EQUAL(hit_at(&bench.hits, (Point){20, 20})->argument, 3);
        bench_deinit(&bench);
    }
}

static void button_is_brighter_under_the_mouse(void)
{
    UiBench bench;
    bench_init(&bench);
    Action action = {.id = ACTION_PRESS};

    bench.ui.mouse = (Point){20, 20};
    control_choice(&bench.ui, (Rect){10, 10, 80, 30}, 1, "Go", CONTROL_NORMAL, action);
    Color hovered = bench.list.items.items[0].fill;
    draw_clear(&bench.list);
    control_choice(&bench.ui, (Rect){10, 10, 80, 30}, 1, "Go", CONTROL_DISABLED, action);

    CU_ASSERT_NOT_EQUAL(hovered, bench.ui.theme->raised);
    CU_ASSERT_EQUAL(bench.list.items.items[0].fill, bench.ui.theme->raised);
    bench_deinit(&bench);
}

static void button_without_a_hit_list_is_only_a_picture(void)
{
    UiBench bench;
    bench_init(&bench);
    bench.ui.hits = NULL;
    bench.ui.mouse = (Point){20, 20};

    control_choice(&bench.ui, (Rect){10, 10, 80, 30}, 1, "Go", CONTROL_NORMAL,
                   (Action){ACTION_PRESS, 0});

    CU_ASSERT_EQUAL(bench.list.items.items[0].fill, bench.ui.theme->raised);
    CU_ASSERT_EQUAL(bench.hits.items.count, 0);
    bench_deinit(&bench);
}

/* View tokens §1: what vermillion says is said again by a shape and a word. */
static void hover_note_stays_inside_its_bounds(void)
{
    static const Point points[] = {{5, 5}, {795, 5}, {5, 595}, {795, 595}, {400, 300}};
    Rect bounds = {0, 0, 800, 600};
    for (size_t i = 0; i < ARRAY_LENGTH(points); i++) {
        UiBench bench;
        bench_init(&bench);
        control_hover(&bench.ui, points[i], bounds, "n5: replica of n1", "epoch 1");
        Rect note = bench.list.items.items[0].rect;
        CU_ASSERT_TRUE(note.x >= 0 && note.y >= 0);
        CU_ASSERT_TRUE(rect_right(note) <= 800 && rect_bottom(note) <= 600);
        CU_ASSERT_FALSE(rect_contains(note, points[i])); /* never under the pointer */
        bench_deinit(&bench);
    }
}

void test_ui_control_suite(void)
{
    CU_pSuite suite = CU_add_suite("ui: controls and marks", NULL, NULL);
    CU_ADD_TEST(suite, button_is_hit_unless_disabled_or_without_action);
    CU_ADD_TEST(suite, button_is_brighter_under_the_mouse);
    CU_ADD_TEST(suite, button_without_a_hit_list_is_only_a_picture);
    CU_ADD_TEST(suite, hover_note_stays_inside_its_bounds);
}
