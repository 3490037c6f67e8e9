/* test_figure_queue.c -- the queue figure: one node, and many. */
#include "tests/viz/figure_bench.h"

#include <CUnit/CUnit.h>

void test_figure_queue_suite(void);

static void the_queue_grows_with_the_clients(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true, machine = { cores = 4 } }\n"
                       "local function load(n) c:client { loops = n, weight = 50,\n"
                       "  keys = '{cart:mia}:{1..9}' } wait '250ms' end\n"
                       "figure { 'queue', c.n1, hide = 'throughput' } beat 'a' load(5)\n"
                       "figure { 'queue', c.n1 } beat 'b' load(395)\n"
                       "figure { 'queue', c.n1, max = 4000 } beat 'c' wait '100ms'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "5 clients") && still_has_text(still, "No queue"));
    CU_ASSERT(still_has_text(still, "4 cores") && !still_has_text(still, "a second"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "400 clients") && still_has_text(still, "57,000 a second"));
    CU_ASSERT(still_has_text(still, "100% busy") && still_has_text(still, "latency: 7 ms"));
    const DiagramObject *queue = diagram_find(still, OBJECT_SHAPE, 0, "queue");
    CU_ASSERT(queue && queue->state == 39);
    queue = diagram_find(still_of_beat(&bench, 3), OBJECT_SHAPE, 0, "queue");
    CU_ASSERT(queue && queue->state == 4);
    bench_close(&bench);
}

static void the_busiest_of_many_nodes_get_a_row(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 12, formed = true }\n"
                       "c:client { loops = 20, weight = 50, keys = '{foo}:{1..9}' }\n"
                       "figure { 'queue', c } beat 'a' wait '250ms'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_NODE), 5);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_NODE, HOST_NONE, "n9")); /* slot 12182 */
    CU_ASSERT(still_has_text(still, "7 others"));
    bench_close(&bench);
}

static void two_clusters_stand_side_by_side(void)
{
    Bench bench;
    bench_open(&bench, "local a, b = cluster { name = 'a', formed = true },\n"
                       "  cluster { name = 'b', formed = true }\n"
                       "a:client { loops = 400, weight = 50 }\n"
                       "b:client { loops = 400, weight = 50, keys = 'cart:mia' }\n"
                       "figure { 'queue', a, b } beat 'a' wait '250ms'\n"
                       "figure { 'queue', b, keys = 'cart:mia', show = 'machine' }\n"
                       "beat 'b' wait '90ms'\n"
                       "local lone = cluster { nodes = { node {} } }\n"
                       "figure { 'queue', lone, b } beat 'c' lone[1]:kill() wait '90ms'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "Total: about 170,000") &&
              still_has_text(still, "Total: about 57,000"));
    still = still_of_beat(&bench, 2);
    const DiagramObject *key = diagram_find(still, OBJECT_KEY, HOST_NONE, "cart:mia");
    const DiagramObject *next = diagram_find(still, OBJECT_NODE, HOST_NONE, "b2");
    CU_ASSERT(key && next && key->bounds.y < next->bounds.y); /* in the row of b1 */
    const DiagramObject *frame = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "machine");
    CU_ASSERT(frame && next && frame->bounds.x < next->bounds.x &&
              frame->bounds.h > 3 * next->bounds.h);
    still = still_of_beat(&bench, 3);
    CU_ASSERT(still_has_text(still, "1 node") && still_has_text(still, "down"));
    bench_close(&bench);
}

static void every_node_has_a_column_of_utilisation(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 10, formed = true }\n"
                       "c:client { loops = 400, weight = 50, keys = 'cart:mia' }\n"
                       "figure { 'queue', c, show = 'utilisation' } beat 'a' wait '250ms'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *busy = diagram_find(still, OBJECT_SHAPE, 0, "utilisation");
    const DiagramObject *idle = diagram_find(still, OBJECT_SHAPE, 9, "utilisation");
    CU_ASSERT(still_count(still, OBJECT_NODE) == 10 && still_has_text(still, "10 nodes, 10% busy"));
    CU_ASSERT(busy && idle && busy->bounds.h > 50 * idle->bounds.h);
    bench_close(&bench);
}

static void each_node_can_have_its_own_machine(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true }\n"
                       "figure { 'queue', c, show = 'machines' } beat 'a'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *first = diagram_find(still, OBJECT_SHAPE, 0, "machine");
    const DiagramObject *second = diagram_find(still, OBJECT_SHAPE, 1, "machine");
    CU_ASSERT(first && second && first->bounds.y + first->bounds.h < second->bounds.y);
    CU_ASSERT(still_has_text(still, "Total: 0 a second"));
    bench_close(&bench);
}

static void a_queue_lasts_until_an_arrival_need_not_wait(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { formed = true, link = { jitter = '0us' } }\n"
                       "local shop, pool = client {}, {}\n"
                       "for i = 1, 4 do pool[i] = shop:connect(c.n1) pool[i]:call 'PING' end\n"
                       "figure { 'queue', c.n1, c.n2, show = 'arrivals' } beat 'a'\n"
                       "for i = 1, 4 do spawn(pool[i].call, pool[i], 'PING') end wait '300us'\n"
                       "beat 'b' pool[1]:call 'PING'");

    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "a queue for"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "a queue for 0.30 ms"));
    bench_close(&bench);
}

void test_figure_queue_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_figure_queue", NULL, NULL);
    CU_ADD_TEST(suite, the_queue_grows_with_the_clients);
    CU_ADD_TEST(suite, the_busiest_of_many_nodes_get_a_row);
    CU_ADD_TEST(suite, two_clusters_stand_side_by_side);
    CU_ADD_TEST(suite, every_node_has_a_column_of_utilisation);
    CU_ADD_TEST(suite, each_node_can_have_its_own_machine);
    CU_ADD_TEST(suite, a_queue_lasts_until_an_arrival_need_not_wait);
}
