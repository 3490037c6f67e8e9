/* test_figure_slots.c -- the slots figure: from keys to their owners, and ranges that move. */
#include "tests/viz/figure_bench.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

static void maps_take_labels_and_a_slot(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "local a = c:client { rate = 0 } a:get 'x'\n"
                       "figure { 'slots', c, a, show = 'maps', labels = 'lazy', slot = 77 }\n"
                       "beat 'a'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "lazy") && still_has_text(still, "slot 77"));
    bench_close(&bench);
}

static void routes_need_a_client_and_two_nodes(void)
{
    Bench bench;
    bench_open(&bench, "local c, a = cluster { primaries = 3, formed = true }, client {}\n"
                       "assert(not pcall(figure, { 'slots', c, show = 'routes' }))\n"
                       "figure { 'slots', a, c.n2, c.n1, show = 'routes' } beat 'a'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "If nodes forwarded") && still_has_text(still, "MOVED"));
    bench_close(&bench);
}

static void a_range_of_keys_can_hide_its_misses(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 4, formed = true }\n"
                       "for _, upto in ipairs { 'owner', 'key' } do\n"
                       "  figure { 'slots', c, keys = 'k{1..99}', show = 'remainders',\n"
                       "    filled = 3, upto = upto } beat 'a' end\n"
                       "figure { 'slots', c, keys = 'k{1..99}' } beat 'b'");

    CU_ASSERT(still_has_text(still_of_beat(&bench, 1), "not found"));
    CU_ASSERT(!still_has_text(still_of_beat(&bench, 2), "not found"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 3), "a bar is 128 slots"));
    bench_close(&bench);
}

void test_figure_slots_suite(void);

static const DiagramObject *range_of(const Diagram *still, uint16_t first, RangeState state)
{
    for (uint32_t i = still->objects.count; i-- > 0;) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_RANGE && object->first_slot == first && object->state == state)
            return object;
    }
    return NULL;
}

static bool has_label(const Diagram *still, HostId host, const char *text)
{
    return diagram_find(still, OBJECT_LABEL, host, text) != NULL;
}

/* The hashes and counts were computed with Python's binascii.crc_hqx. */
static void keys_are_followed_step_by_step(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "figure { 'slots', keys = 'cart:mia', upto = 'hash' } beat 'One.'\n"
                       "figure { 'slots', keys = 'cart:mia', upto = 'slot' } beat 'Two.'\n"
                       "figure { 'slots', keys = { 'foo', 'x{foo}' } } beat 'Three.'\n"
                       "figure { 'slots', keys = 'order:{1..10000}' } beat 'Four.'\n"
                       "figure { 'slots', keys = { 'a', 'b', 'foo', 'd' } } beat 'Five: `foo`.'\n");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(has_label(still, HOST_NONE, "17575"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_RANGE), 0);

    still = still_of_beat(&bench, 2);
    CU_ASSERT_TRUE(still_has_text(still, "1191"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_RANGE, 0, NULL));

    still = still_of_beat(&bench, 3);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_FUNNEL), 3);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_RANGE, 2, "12182"));
    CU_ASSERT_TRUE(has_label(still, HOST_NONE, "slot 12182"));

    still = still_of_beat(&bench, 4);
    CU_ASSERT_TRUE(has_label(still, 0, "3,328") && has_label(still, 1, "3,346"));
    CU_ASSERT_TRUE(has_label(still, 2, "3,326"));

    still = still_of_beat(&bench, 5);
    CU_ASSERT_TRUE(has_label(still, HOST_NONE, "44950"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_KEY), 4 + 1);
    bench_close(&bench);
}

static void an_open_question_hides_the_slot_of_its_key(void)
{
    Bench bench;
    bench_open(&bench, "cluster { primaries = 3, formed = true }\n"
                       "figure { 'slots', keys = { 'order:1', 'order:2' } }\n"
                       "predict { 'Where is `order:2`?', choices = { 'a', 'b' }, answer = 1 }\n"
                       "beat 'There.'\n");
    CU_ASSERT_TRUE(lesson_show(&bench.app, 0));
    LessonScreen *screen = &bench.app.lesson.screen;
    MotionSource source = {.model = &bench.app.model,
                           .index = &bench.app.index,
                           .beats = &screen->beats,
                           .area = FIGURE_AREA,
                           .metrics = &bench.app.metrics};
    Diagram open = {0};

    motion_still(&open, &source, (Shot){0, true}, screen->beats.items[0].begin);

    CU_ASSERT_TRUE(still_has_text(&open, "14374"));
    CU_ASSERT_FALSE(still_has_text(&open, "2117") || still_has_text(&open, "51269"));
    CU_ASSERT_EQUAL(still_count(&open, OBJECT_KEY), 2 + 1); /* 2 keys, and a pin for the first */
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 2), "2117"));
    diagram_deinit(&open);
    bench_close(&bench);
}

static float lane_y(const Diagram *still, HostId host)
{
    const DiagramObject *node = diagram_find(still, OBJECT_NODE, host, NULL);
    return node ? rect_center(node->bounds).y : -1;
}

/* `hia` is in slot 16383. */
static void lanes_show_the_plan_and_its_progress(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "c:set('hia', 1)\n"
                       "local shop = c:client { name = 'shop', rate = 10, keys = 'foo' }\n"
                       "wait '1s'\n"
                       "figure { 'slots', c, shop, keys = 'hia' } beat 'Half.'\n"
                       "c:reshard { slots = '16284-16383', to = c.n1, pace = '1ms', background = "
                       "true }\n"
                       "wait_until(function() return c.n1:slots() > 5500 end, '10s')\n"
                       "beat 'All.' wait '2s'\n");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *moved = range_of(still, 16284, RANGE_OWNED);
    CU_ASSERT_TRUE_FATAL(moved && moved->host == 0 && moved->last_slot < 16383);
    CU_ASSERT_DOUBLE_EQUAL(rect_center(moved->bounds).y, lane_y(still, 0), 1);
    CU_ASSERT_TRUE(still_has_text(still, " of 100"));
    const DiagramObject *key = diagram_find(still, OBJECT_KEY, 2, "hia");
    CU_ASSERT_TRUE(key && key->bounds.y > lane_y(still, 1));

    still = still_of_beat(&bench, 2);
    key = diagram_find(still, OBJECT_KEY, 0, "hia");
    CU_ASSERT_TRUE(key && key->bounds.y < lane_y(still, 0));
    CU_ASSERT_TRUE(has_label(still, HOST_NONE, "100 moved") && has_label(still, 0, "5,561"));
    const DiagramObject *believed = range_of(still, 10923, RANGE_COPY);
    CU_ASSERT_TRUE(believed && believed->last_slot == 16383); /* the shop was never redirected */
    CU_ASSERT_TRUE(still_has_text(still, "out of date"));
    bench_close(&bench);
}

static void a_large_cluster_keeps_both_ends_of_a_move(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 30, formed = true }\n"
                       "c:reshard { slots = 20, from = c.n30, to = c.n17 }\n"
                       "wait '1s'\n");

    const Diagram *still = still_at(&bench, FIGURE_SLOTS, SIM_SEC);

    char others[24];
    snprintf(others, sizeof(others), "%u others", 30 - still_count(still, OBJECT_NODE));
    CU_ASSERT_TRUE(has_label(still, HOST_NONE, others));
    CU_ASSERT_TRUE(lane_y(still, 16) > 0 && lane_y(still, 29) > lane_y(still, 16));
    bench_close(&bench);
}

static void a_crashed_node_without_slots_keeps_its_lane_while_it_is_named(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "local n4 = node { name = 'n4' }\n"
                       "n4:kill()\n"
                       "figure { 'slots', c, n4, show = 'lanes' }\n"
                       "beat '*n4* is down.'");

    CU_ASSERT_PTR_NOT_NULL(diagram_find(still_of_beat(&bench, 1), OBJECT_NODE, 3, NULL));
    bench_close(&bench);
}

static void a_new_divisor_leaves_a_key_on_the_wrong_server(void)
{
    Bench bench;
    bench_open(&bench, "local s = {}\n"
                       "for i = 1, 4 do s[i] = node { conf = 'cluster-enabled no' } end\n"
                       "figure { 'slots', s, keys = 'cart:mia', show = 'remainders' }\n"
                       "beat '`cart:mia`' s[2]:call 'SET cart:mia tea'\n"
                       "beat '`cart:mia`' s[2]:migrate(s[4], 'cart:mia')");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *stored = diagram_find(still, OBJECT_KEY, 1, "cart:mia");
    const DiagramObject *wanted = diagram_find(still, OBJECT_KEY, 3, "cart:mia");
    CU_ASSERT(still_has_text(still, "17575") && still_has_text(still, "mod 4"));
    CU_ASSERT(stored && stored->state == KEY_AT_RISK && wanted && wanted->state == KEY_MISSED);
    still = still_of_beat(&bench, 2);
    wanted = diagram_find(still, OBJECT_KEY, 3, "cart:mia");
    CU_ASSERT(wanted && wanted->state == KEY_HIGHLIGHTED);
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_KEY, 1, "cart:mia"));
    bench_close(&bench);
}

static void each_client_has_its_own_map(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "local a, b = c:client { rate = 0 }, client { name = 'web' } a:get 'x'\n"
                       "c:reshard { slots = '0-2', to = c.n2 }\n"
                       "figure { 'slots', c, a, b, show = 'maps' } beat 'a'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "3 slots out of date") &&
              still_has_text(still, "knows 0 slots"));
    bench_close(&bench);
}

static void a_single_slot_of_a_map_is_named(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "local a = c:client { rate = 0, refresh = false } a:get 'x'\n"
                       "c:reshard { slots = '1190-1192', to = c.n2 }\n"
                       "figure { 'slots', c, a, show = 'maps' } beat 'a'\n"
                       "beat 'b' a:get 'cart:mia'");

    CU_ASSERT(!still_has_text(still_of_beat(&bench, 1), "slot 1191"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "slot 1191"));
    bench_close(&bench);
}

static void a_single_pile_is_compared_with_an_even_spread(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "figure { 'slots', c, keys = 'a{1..1280}' } beat 'a'\n"
                       "figure { 'slots', c, keys = '{a}{1..1280}' } beat 'b'");

    CU_ASSERT(!still_has_text(still_of_beat(&bench, 1), "as high"));
    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "128 times as high") && still_has_text(still, "10 each"));
    bench_close(&bench);
}

void test_figure_slots_suite(void)
{
    CU_pSuite suite = CU_add_suite("slots figure", NULL, NULL);
    CU_ADD_TEST(suite, keys_are_followed_step_by_step);
    CU_ADD_TEST(suite, an_open_question_hides_the_slot_of_its_key);
    CU_ADD_TEST(suite, lanes_show_the_plan_and_its_progress);
    CU_ADD_TEST(suite, each_client_has_its_own_map);
    CU_ADD_TEST(suite, a_large_cluster_keeps_both_ends_of_a_move);
    CU_ADD_TEST(suite, a_crashed_node_without_slots_keeps_its_lane_while_it_is_named);
    CU_ADD_TEST(suite, a_new_divisor_leaves_a_key_on_the_wrong_server);
    CU_ADD_TEST(suite, maps_take_labels_and_a_slot);
    CU_ADD_TEST(suite, routes_need_a_client_and_two_nodes);
    CU_ADD_TEST(suite, a_range_of_keys_can_hide_its_misses);
    CU_ADD_TEST(suite, a_single_pile_is_compared_with_an_even_spread);
    CU_ADD_TEST(suite, a_single_slot_of_a_map_is_named);
}
