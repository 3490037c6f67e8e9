/* test_figure_cluster.c -- the objects of the cluster figure, compared with the run. */
#include "tests/viz/figure_bench.h"

#include "viz/figures/diagram/step_row.h"
#include "viz/figures/diagram/vocabulary.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <string.h>

void test_figure_cluster_suite(void);

#define SIX                                                                                        \
    "local c = cluster { primaries = 3, formed = true, node_timeout = '2s', save = '' }\n"         \
    "c:scale { replicas = 1 }\n"                                                                   \
    "local n1, n4, shop = c.n1, c.n4, client { name = 'shop' }\n"                                  \
    "local conn = shop:connect(n1) conn:call 'SET cart:mia tea' wait '1s'\n"

enum { N1, N2, N3, N4 };

static DiagramObject object(const Diagram *still, ObjectKind kind, HostId host, const char *name)
{
    const DiagramObject *found = diagram_find(still, kind, host, name);
    CU_ASSERT_PTR_NOT_NULL(found);
    return found ? *found : (DiagramObject){0};
}

static Point node_at(const Diagram *still, HostId host)
{
    return rect_center(object(still, OBJECT_NODE, host, NULL).bounds);
}

static uint32_t count_ranges(const Diagram *still, RangeState state)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < still->objects.count; i++)
        count +=
            still->objects.items[i].kind == OBJECT_RANGE && still->objects.items[i].state == state;
    return count;
}

static void a_request_crosses_the_bar_at_its_slot_and_the_copy_follows(void)
{
    Bench bench;
    bench_open(&bench, SIX "figure { 'cluster', c, shop, keys = 'cart:mia' }\n"
                           "link(n1, n4, { latency = '50ms' })\n"
                           "beat 'Write.' conn:call 'SET cart:mia mug'\n"
                           "beat 'Copy.' wait '100ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    Rect range = object(still, OBJECT_RANGE, N1, NULL).bounds;
    Point tip = still->paths.items[object(still, OBJECT_ARROW, HOST_NONE, NULL).path_count - 1];
    CU_ASSERT(fabsf(tip.x - (range.x + range.w * 1191 / 5461)) < 2 && tip.y > rect_bottom(range));
    CU_ASSERT_EQUAL(object(still, OBJECT_PILL, HOST_NONE, "OK").state, PILL_REPLY);
    CU_ASSERT_EQUAL(object(still, OBJECT_KEY, N4, "cart:mia").state, KEY_STALE);
    CU_ASSERT_STRING_EQUAL(object(still, OBJECT_KEY, N4, "cart:mia").value, "tea");

    still = still_of_beat(&bench, 2);
    DiagramObject copy = object(still, OBJECT_KEY, N4, "cart:mia");
    CU_ASSERT_STRING_EQUAL(copy.value, "mug");
    CU_ASSERT(copy.entrance == ENTRANCE_FLY &&
              rect_contains(object(still, OBJECT_KEY, N1, NULL).bounds, copy.origin));
    bench_close(&bench);
}

static void a_disk_has_the_keys_that_a_restart_loads(void)
{
    Bench bench;
    bench_open(
        &bench, SIX
        "local disk = { 'cluster', n1, n4, keys = { 'cart:mia', 'stock:mug' }, disk = n1 }\n"
        "figure(disk) beat 'No file.' conn:call 'SAVE' conn:call 'SET stock:mug 5' wait '10ms'\n"
        "figure(disk) beat 'Restart.' n1:restart() wait '8s'\n");
    CU_ASSERT_PTR_NULL(diagram_find(still_of_beat(&bench, 1), OBJECT_LABEL, HOST_NONE, "dump.rdb"));

    const Diagram *still = still_of_beat(&bench, 2);
    Rect disk = object(still, OBJECT_SHAPE, N1, "disk").bounds;
    DiagramObject saved = object(still, OBJECT_KEY, HOST_NONE, "cart:mia");
    CU_ASSERT(saved.state == KEY_SHOWN && rect_contains(disk, rect_center(saved.bounds)));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_LABEL, HOST_NONE, "dump.rdb"));
    CU_ASSERT_EQUAL(object(still, OBJECT_KEY, HOST_NONE, "stock:mug").state, KEY_ABSENT);
    CU_ASSERT_EQUAL(object(still, OBJECT_KEY, N1, "cart:mia").state, KEY_HIGHLIGHTED);
    CU_ASSERT_EQUAL(object(still, OBJECT_KEY, N4, "stock:mug").state, KEY_LOST);
    bench_close(&bench);
}

static void versions_and_a_control_loop_are_drawn_on_request(void)
{
    Bench bench;
    bench_open(&bench,
               SIX "figure { 'cluster', c, show = 'versions', loop = { 'Ask', 'Upgrade' } }\n"
                   "beat 'Upgrade.' n4:restart { profile = 'redis-8.6' } wait '1s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(diagram_find(still, OBJECT_LABEL, N1, "v7.0") &&
              diagram_find(still, OBJECT_LABEL, N4, "v8.6"));
    Rect step = object(still, OBJECT_SHAPE, HOST_NONE, "Decide").bounds;
    CU_ASSERT(
        rect_contains(step, rect_center(object(still, OBJECT_LABEL, HOST_NONE, "Upgrade").bounds)));
    CU_ASSERT(rect_right(step) < object(still, OBJECT_RANGE, N1, NULL).bounds.x);
    bench_close(&bench);
}

static void the_steps_of_a_procedure_stand_above_the_figure(void)
{
    Bench bench;
    bench_open(&bench, SIX "figure { 'cluster', c, steps = { 'A', 'B', 'C' }, current = 2 }\n"
                           "beat 'Second.' wait '1s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    DiagramObject current = object(still, OBJECT_SHAPE, HOST_NONE, "B");
    CU_ASSERT_EQUAL(object(still, OBJECT_SHAPE, HOST_NONE, "A").state, STEP_DONE);
    CU_ASSERT_EQUAL(current.state, STEP_CURRENT);
    CU_ASSERT_EQUAL(object(still, OBJECT_SHAPE, HOST_NONE, "C").state, STEP_AHEAD);
    CU_ASSERT(rect_bottom(current.bounds) < object(still, OBJECT_RANGE, N1, NULL).bounds.y);
    bench_close(&bench);
}

static void a_promoted_replica_moves_up_and_the_isolated_write_is_lost(void)
{
    Bench bench;
    bench_open(&bench, SIX "figure { 'cluster', c, shop, keys = 'cart:mia' }\n"
                           "beat 'Cut.' cut(n1, n4) conn:call 'SET cart:mia mug'\n"
                           "beat 'Crash.' n1:kill() wait '100ms'\n"
                           "beat 'Failover.' wait '6s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    Point top = node_at(still, N1);
    CU_ASSERT_EQUAL(count_ranges(still, RANGE_OWNED), 3); /* one bar: a cut link is no partition */
    CU_ASSERT(object(still, OBJECT_LINK, N4, NULL).state &&
              still_has_text(still, "1 write only on n1"));
    CU_ASSERT_EQUAL(object(still_of_beat(&bench, 2), OBJECT_RANGE, N1, NULL).state,
                    RANGE_NOT_SERVED);

    still = still_of_beat(&bench, 3);
    CU_ASSERT(fabsf(node_at(still, N4).y - top.y) < 12 && node_at(still, N1).y > top.y + 100);
    CU_ASSERT_EQUAL(object(still, OBJECT_RANGE, N4, NULL).state, RANGE_OWNED);
    CU_ASSERT_EQUAL(object(still, OBJECT_KEY, N1, "cart:mia").state, KEY_LOST);
    CU_ASSERT(diagram_find(still, OBJECT_FLAG, N1, "FAIL") &&
              still_has_text(still, "1 write lost"));
    bench_close(&bench);
}

static void each_side_of_a_partition_has_its_own_bar(void)
{
    Bench bench;
    bench_open(
        &bench,
        SIX "figure { 'cluster', c, shop, keys = 'cart:mia' }\n"
            "beat 'Cut.' isolate { n1, shop } for i = 1, 7 do conn:call('SET', 'cart:mia', i) end\n"
            "beat 'Takeover.' n4:call 'CLUSTER FAILOVER TAKEOVER' wait '200ms'\n"
            "beat 'Stop.' wait '4s'\n"
            "beat 'Heal.' heal() wait '12s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    float bricks = object(still, OBJECT_PARTITION, HOST_NONE, NULL).bounds.x;
    CU_ASSERT(node_at(still, N1).x < bricks && bricks < node_at(still, N4).x);
    CU_ASSERT(count_ranges(still, RANGE_OWNED) == 3 && count_ranges(still, RANGE_UNREACHABLE) == 3);
    CU_ASSERT(still_has_text(still, "Minority: reaches 1 of 3") &&
              still_has_text(still, "Majority: reaches 2 of 3"));
    CU_ASSERT(still_has_text(still, "7 writes only on n1") && !still_has_text(still, "two owners"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "two owners"));

    still = still_of_beat(&bench, 3);
    CU_ASSERT(!still_has_text(still, "two owners") && still_has_text(still, "refuses requests"));
    CU_ASSERT(still_has_text(still, "epoch 1") && !diagram_find(still, OBJECT_FLAG, N2, NULL));
    still = still_of_beat(&bench, 4);
    CU_ASSERT(still_count(still, OBJECT_PARTITION) == 0 && still_has_text(still, "7 writes lost"));
    bench_close(&bench);
}

static void a_request_stops_at_a_partition(void)
{
    Bench bench;
    bench_open(
        &bench,
        SIX "beat 'Cut.' isolate(n1) spawn(function() conn:call 'GET cart:mia' end) wait '100ms'\n"
            "backstage(heal)\n");
    const Diagram *still = still_of_beat(&bench, 1);
    Rect bricks = object(still, OBJECT_PARTITION, HOST_NONE, NULL).bounds;
    CU_ASSERT(still_count(still, OBJECT_ARROW) == 1 && still_count(still, OBJECT_PILL) == 1);
    CU_ASSERT(object(still, OBJECT_ARROW, HOST_NONE, NULL).bounds.x > rect_right(bricks));
    bench_close(&bench);
}

static void a_request_does_not_outlive_backstage(void)
{
    Bench bench;
    bench_open(&bench, SIX "beat 'Write.' conn:call 'SET cart:mia tea'\n"
                           "beat 'A comment.'\n"
                           "backstage(function() c:call('DEL', 'cart:mia') end)\n"
                           "beat 'Again.'\n");
    CU_ASSERT_EQUAL(still_count(still_of_beat(&bench, 2), OBJECT_PILL), 2);
    CU_ASSERT_EQUAL(still_count(still_of_beat(&bench, 3), OBJECT_PILL), 0);
    bench_close(&bench);
}

static void a_blocked_port_is_named_on_request(void)
{
    Bench bench;
    bench_open(&bench, SIX "beat 'Unseen.' local fault = firewall(n4, { port = 'bus' })\n"
                           "figure { 'cluster', c, show = 'firewalls' } beat 'Shown.'\n"
                           "beat 'Open.' fault:heal()\n");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "closed"));
    object(still_of_beat(&bench, 2), OBJECT_LABEL, N4, "port 16379 closed");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 3), "closed"));
    bench_close(&bench);
}

static void zones_are_rows_and_each_island_is_a_side(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 6, replicas = 1, formed = true, zones = { "
                       "'a', 'b', 'c' } }\n"
                       "wait '2s' isolate 'a' isolate 'b' wait '2s'\n");
    const Diagram *still = still_at(&bench, FIGURE_CLUSTER, SIM_SEC);
    CU_ASSERT(still_count(still, OBJECT_NODE) == 12 && still_has_text(still, "zone c"));
    CU_ASSERT(node_at(still, N1).y == node_at(still, N4).y &&
              node_at(still, N2).y < node_at(still, N3).y);
    still = still_at(&bench, FIGURE_CLUSTER, 3 * SIM_SEC);
    CU_ASSERT(still_count(still, OBJECT_NODE) == 12 && still_count(still, OBJECT_PARTITION) == 2);
    bench_close(&bench);
}

static void a_large_cluster_is_drawn_whole(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 30, replicas = 1, formed = true }\n"
                       "beat 'Watch *n20*.' c.n45:kill() wait '10ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_count(still, OBJECT_NODE) == 60 && still_has_text(still, "1 replica is down"));
    CU_ASSERT(still_has_text(still, "n20") && still_has_text(still, "n45") &&
              !still_has_text(still, "n46"));
    bench_close(&bench);
}

static void clusters_have_their_own_bars_and_a_small_range_is_named(void)
{
    Bench bench;
    bench_open(&bench, "local a = cluster { primaries = 3, formed = true }\n"
                       "local b = cluster { primaries = 3, formed = true }\n"
                       "a:move_slot(1191, a.n2) wait '2s' beat 'Two.' wait '1ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(count_ranges(still, RANGE_OWNED) == 8 && still_count(still, OBJECT_FUNNEL) == 6);
    CU_ASSERT(still_count(still, OBJECT_PARTITION) == 0 && still_has_text(still, "n2: 1191"));
    bench_close(&bench);
}

static void an_operation_shows_only_commands_that_change_the_cluster(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "beat 'Add.' c:add_node(node { name = 'n4' })\n"
                       "beat 'Ask.' c.n1:call 'FUNCTION DUMP'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "CLUSTER MEET n1") && still_count(still, OBJECT_PILL) == 2);
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "FUNCTION DUMP") && still_has_text(still, "(blank)"));
    bench_close(&bench);
}

static void a_node_with_scattered_slots_is_named_in_its_ranges(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "c:add_node(node { name = 'n4' }) c:rebalance { use_empty = true }\n"
                       "beat 'Done.' wait '1ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_count(still, OBJECT_FUNNEL) == 0 && count_ranges(still, RANGE_OWNED) == 6);
    CU_ASSERT(still_has_text(still, "n2: ") && still_has_text(still, "n3: "));
    bench_close(&bench);
}

static void replicas_open_before_primaries_without_keys(void)
{
    Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 5, replicas = 1, formed = true }\n"
               "local station = c:client { name = 'station', rate = 0 }\n"
               "local keys = { 'temp:oslo', 'temp:lisbon', 'temp:nairobi', 'temp:reykjavik' }\n"
               "figure { 'cluster', c, station, keys = keys }\n"
               "beat 'Write.' for _, key in ipairs(keys) do station:set(key, 5) end wait '10ms'\n"
               "beat 'Read.' station:get 'temp:oslo'\n"
               "beat 'Count.' station:call('INCR', 'temp:oslo')\n");
    CU_ASSERT_EQUAL(still_count(still_of_beat(&bench, 1), OBJECT_KEY), 8);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still_of_beat(&bench, 2), OBJECT_PILL, HOST_NONE, "\"5\""));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 3), "(integer) 6"));
    bench_close(&bench);
}

static void a_narrow_side_keeps_its_request_and_its_width(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 5, replicas = 1, formed = true }\n"
                       "local ward = c:client { name = 'ward', rate = 0 }\n"
                       "ward:set('bed:icu:7', 'free') isolate { c.n1, ward }\n"
                       "figure { 'cluster', c, ward, keys = 'bed:icu:7', hide = 'slots' }\n"
                       "beat 'Short.' ward:set('bed:icu:7', 'Okafor')\n"
                       "beat 'Long.' ward:set('bed:icu:7', 'Lindqvist')\n");
    const Diagram *still = still_of_beat(&bench, 1);
    float bricks = object(still, OBJECT_PARTITION, HOST_NONE, NULL).bounds.x;
    CU_ASSERT(still_has_text(still, "SET bed:icu:7 Okafor"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(object(still, OBJECT_PARTITION, HOST_NONE, NULL).bounds.x == bricks);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PILL), 2);
    bench_close(&bench);
}

static void portrait_sides_stand_below_each_other_and_keep_their_cards(void)
{
    Bench bench;
    bench_open(&bench, SIX "figure { 'cluster', c, shop, keys = 'cart:mia' }\n"
                           "beat 'Cut.' isolate { n1, shop } conn:call 'SET cart:mia mug'\n");
    lesson_set_bare(&bench.app, FIGURE_PORTRAIT);
    const Diagram *still = still_of_beat(&bench, 1);
    Rect bricks = object(still, OBJECT_PARTITION, HOST_NONE, NULL).bounds;
    CU_ASSERT(node_at(still, N1).y < bricks.y && node_at(still, N4).y > rect_bottom(bricks));
    CU_ASSERT(still_has_text(still, "SET cart:mia mug") && still_has_text(still, "tea") &&
              still_has_text(still, "only on n1"));
    for (HostId a = 0; a < 6; a++) { /* nodes must be far enough apart to tap */
        for (HostId b = 0; b < a; b++)
            CU_ASSERT(point_distance(node_at(still, a), node_at(still, b)) >= 56);
    }
    bench_close(&bench);
}

static void a_client_reaches_the_side_below_past_the_end_of_the_bricks(void)
{
    Bench bench;
    bench_open(&bench,
               SIX "local other = shop:connect(c.n2) other:call 'PING'\n"
                   "figure { 'cluster', c, shop }\n"
                   "beat 'Cut.' cut({ n1, n4 }, { c.n2, c.n3, c.n5, c.n6 }) other:call 'PING'\n");
    lesson_set_bare(&bench.app, FIGURE_PORTRAIT);
    const Diagram *still = still_of_beat(&bench, 1);
    Rect bricks = object(still, OBJECT_PARTITION, HOST_NONE, NULL).bounds;
    DiagramObject arrow = object(still, OBJECT_ARROW, HOST_NONE, NULL);
    const Point *path = still->paths.items + arrow.path_first;
    uint32_t below = 0;
    while (below + 1 < arrow.path_count && path[below].y < bricks.y) below++;
    CU_ASSERT(below > 0 && path[below].y > rect_bottom(bricks) &&
              path[below].x > rect_right(bricks));
    CU_ASSERT(point_distance(path[arrow.path_count - 1], node_at(still, N2)) < NODE_SIZE);
    bench_close(&bench);
}

static void pills_stand_on_their_arrows_in_a_partition(void)
{
    Bench bench;
    bench_open(
        &bench,
        SIX "figure { 'cluster', n1, n4, shop, keys = 'cart:mia', hide = { 'slots', 'writes' } }\n"
            "beat 'Cut.' isolate { n1, shop } conn:call 'SET cart:mia teapot'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    Rect pill = object(still, OBJECT_PILL, HOST_NONE, NULL).bounds;
    DiagramObject arrow = object(still, OBJECT_ARROW, HOST_NONE, NULL);
    const Point *path = still->paths.items + arrow.path_first;
    Point end = path[arrow.path_count - 1];
    CU_ASSERT(pill.x < end.x && end.x < rect_right(pill) && path[0].y < pill.y && pill.y < end.y);
    bench_close(&bench);
}

static void a_side_that_is_down_keeps_its_zone_and_values_can_be_hidden(void)
{
    Bench bench;
    bench_open(
        &bench,
        "local c = cluster { formed = true, zones = { 'north', 'south', 'south' } }\n"
        "c:set('cart:mia', 'teapot') figure { 'cluster', c, keys = 'cart:mia', hide = 'values' }\n"
        "beat 'Off.' cut('north', 'south') c.n2:kill() c.n3:kill() wait '1s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "south"));
    CU_ASSERT(still_has_text(still, "cart:mia") && !still_has_text(still, "teapot"));
    bench_close(&bench);
}

static void a_named_slot_near_the_edge_is_labelled(void)
{
    static Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 3, formed = true }\n"
               "local shop = c:client { name = 'shop', rate = 0 } shop:set('cart:mia', 'tea')\n"
               "figure { 'cluster', c, shop, keys = 'cart:mia' }\n"
               "beat 'It is in slot 1191.' shop:get 'cart:mia'");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 1), "slot 1191"));
    bench_close(&bench);
}

static void the_request_of_a_question_stays_until_its_client_sends_another(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { formed = true } local shop = c:client { rate = 0 }\n"
                       "c:set('a', 'stale') figure { 'cluster', c, shop }\n"
                       "predict { 'One?', choices = { 'x', 'y' }, answer = 1 } shop:get 'a'\n"
                       "beat 'It stays.' wait '1s'\n"
                       "predict { 'Two?', choices = { 'x', 'y' }, answer = 1 } shop:get 'a'\n"
                       "beat 'It is replaced.' wait '1s' shop:set('a', 'fresh')");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "GET a"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 4), "SET a"));
    CU_ASSERT(!still_has_text(still_of_beat(&bench, 4), "GET a"));
    bench_close(&bench);
}

static void probes_show_whom_each_node_names_as_the_primary(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true, node_timeout = '1s' }\n"
                       "c:scale { replicas = 1 } local tool = client {} wait '10s'\n"
                       "cut(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 }) wait '5s'\n"
                       "figure { 'cluster', tool, c.n1, c.n4, c.n2, c.n3, keys = 'cart:mia',\n"
                       "  show = { 'probes', 'voters' } }\n"
                       "beat 'a' tool:connect(c.n1):call 'CLUSTER NODES'\n"
                       "beat 'b' tool:connect(c.n2):call 'CLUSTER NODES' c.n1:restart() wait '1s'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "n1, epoch") && !still_has_text(still, "restart"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "n4, epoch") && still_has_text(still, "restart"));
    CU_ASSERT(still_has_text(still, "voted for n4"));
    bench_close(&bench);
}

void test_figure_cluster_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_cluster", NULL, NULL);
    CU_ADD_TEST(suite, probes_show_whom_each_node_names_as_the_primary);
    CU_ADD_TEST(suite, a_request_crosses_the_bar_at_its_slot_and_the_copy_follows);
    CU_ADD_TEST(suite, a_disk_has_the_keys_that_a_restart_loads);
    CU_ADD_TEST(suite, versions_and_a_control_loop_are_drawn_on_request);
    CU_ADD_TEST(suite, the_steps_of_a_procedure_stand_above_the_figure);
    CU_ADD_TEST(suite, a_promoted_replica_moves_up_and_the_isolated_write_is_lost);
    CU_ADD_TEST(suite, each_side_of_a_partition_has_its_own_bar);
    CU_ADD_TEST(suite, a_request_stops_at_a_partition);
    CU_ADD_TEST(suite, pills_stand_on_their_arrows_in_a_partition);
    CU_ADD_TEST(suite, a_side_that_is_down_keeps_its_zone_and_values_can_be_hidden);
    CU_ADD_TEST(suite, a_request_does_not_outlive_backstage);
    CU_ADD_TEST(suite, a_blocked_port_is_named_on_request);
    CU_ADD_TEST(suite, zones_are_rows_and_each_island_is_a_side);
    CU_ADD_TEST(suite, a_large_cluster_is_drawn_whole);
    CU_ADD_TEST(suite, clusters_have_their_own_bars_and_a_small_range_is_named);
    CU_ADD_TEST(suite, an_operation_shows_only_commands_that_change_the_cluster);
    CU_ADD_TEST(suite, a_node_with_scattered_slots_is_named_in_its_ranges);
    CU_ADD_TEST(suite, replicas_open_before_primaries_without_keys);
    CU_ADD_TEST(suite, a_narrow_side_keeps_its_request_and_its_width);
    CU_ADD_TEST(suite, portrait_sides_stand_below_each_other_and_keep_their_cards);
    CU_ADD_TEST(suite, a_client_reaches_the_side_below_past_the_end_of_the_bricks);
    CU_ADD_TEST(suite, the_request_of_a_question_stays_until_its_client_sends_another);
    CU_ADD_TEST(suite, a_named_slot_near_the_edge_is_labelled);
}
