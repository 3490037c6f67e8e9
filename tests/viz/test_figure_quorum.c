/* test_figure_quorum.c -- ballots, believed owners and reports, compared with the run. */
#include "tests/viz/figure_bench.h"

#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <string.h>

void test_figure_quorum_suite(void);

#define SIX                                                                                        \
    "local c = cluster { primaries = 3, formed = true, node_timeout = '2s' }\n"                    \
    "c:scale { replicas = 1 } wait '1s'\n"

enum { N1, N2, N3, N4 };

static const char *value_of(const Diagram *still, HostId host, const char *name)
{
    const DiagramObject *object = diagram_find(still, OBJECT_SHAPE, host, name);
    return object ? object->value : "";
}

static uint32_t count_flags(const Diagram *still, HostId reporter, const char *text)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *flag = &still->objects.items[i];
        count += flag->kind == OBJECT_FLAG && flag->host == reporter && !strcmp(flag->name, text);
    }
    return count;
}

/* Whether the arrow of a node ends below the claim of an owner. */
static bool believes(const Diagram *still, HostId host, HostId owner)
{
    const DiagramObject *arrow = diagram_find(still, OBJECT_ARROW, host, NULL);
    const DiagramObject *claim = diagram_find(still, OBJECT_SHAPE, owner, "claim");
    if (!arrow || !claim) return false;
    Point tip = still->paths.items[arrow->path_first + arrow->path_count - 1];
    return fabsf(tip.x - rect_center(claim->bounds).x) < claim->bounds.w / 2;
}

static void a_crashed_voter_counts_until_it_is_replaced(void)
{
    Bench bench;
    bench_open(&bench, SIX "c:add_node(node { node_timeout = '2s' })\n"
                           "figure { 'cluster', c, show = 'voters' }\n"
                           "beat 'Crash.' c.n1:kill() wait '100ms'\n"
                           "beat 'Failover.' wait '8s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_STRING_EQUAL(value_of(still, HOST_NONE, "ballot 0"), "n1 down");
    CU_ASSERT_STRING_EQUAL(value_of(still, HOST_NONE, "ballot 3"), "no vote");
    const DiagramObject *ballot = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "ballot 0");
    const DiagramObject *replica = diagram_find(still, OBJECT_NODE, N4, NULL);
    CU_ASSERT(ballot && replica && rect_bottom(ballot->bounds) < replica->bounds.y);
    CU_ASSERT(still_has_text(still, "2 of 3 can vote. The quorum is 2."));
    still = still_of_beat(&bench, 2);
    CU_ASSERT_STRING_EQUAL(value_of(still, HOST_NONE, "ballot 0"), "n4 votes");
    CU_ASSERT(still_has_text(still, "3 of 3 can vote."));
    bench_close(&bench);
}

static void each_zone_counts_its_voters_and_the_tally_includes_a_stack(void)
{
    Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 3, formed = true, zones = { 'a', 'a', 'b' } }\n"
               "local big = cluster { name = 'b', primaries = 20, formed = true }\n"
               "figure { 'cluster', c, show = 'voters' }\n"
               "beat 'Zones.' c.n1:kill() wait '1ms'\n"
               "figure { 'cluster', big, show = 'voters' }\n"
               "beat 'Bands.' wait '1ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_STRING_EQUAL(value_of(still, HOST_NONE, "ballot 0"), "1 of 2 up");
    CU_ASSERT_STRING_EQUAL(value_of(still, HOST_NONE, "ballot 1"), "1 voter");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "20 of 20 primaries"));
    bench_close(&bench);
}

static void a_replica_stands_beside_the_funnel_of_its_primary(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true, zones = { 'b' } }\n"
                       "c:add_node(node { zone = 'a' }, { replica_of = c.n1 })\n"
                       "figure { 'cluster', c } beat 'Zones.' wait '1ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *primary = diagram_find(still, OBJECT_NODE, N1, NULL);
    const DiagramObject *replica = diagram_find(still, OBJECT_NODE, N4, NULL);
    CU_ASSERT(primary && replica && replica->bounds.y < primary->bounds.y &&
              replica->bounds.x > rect_center(primary->bounds).x + 24);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_FUNNEL), 3);
    bench_close(&bench);
}

static void each_node_points_at_the_owner_that_it_believes(void)
{
    Bench bench;
    bench_open(&bench, SIX "figure { 'gossip', c, show = 'owners', slot = 1191 }\n"
                           "beat 'Cut.' isolate(c.n1) wait '8s'\n"
                           "beat 'Healed.' heal() wait '3s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(believes(still, N1, N1) && believes(still, N2, N4) && believes(still, N4, N4));
    CU_ASSERT_STRING_EQUAL(value_of(still, N1, "claim"), "epoch 1");
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PARTITION), 1);
    still = still_of_beat(&bench, 2);
    CU_ASSERT(believes(still, N1, N4));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_SHAPE, N1, "claim"));
    bench_close(&bench);
}

static void reports_are_each_nodes_own_flags(void)
{
    Bench bench;
    bench_open(&bench, SIX "figure { 'gossip', c, show = 'reports' }\n"
                           "beat 'Cut.' isolate(c.n1) wait '8s'\n"
                           "figure { 'gossip', c, show = 'reports', observer = c.n1 }\n"
                           "beat 'One view.'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(count_flags(still, N1, "PFAIL"), 5);
    CU_ASSERT_EQUAL(count_flags(still, N2, "FAIL"), 1);
    CU_ASSERT_EQUAL(count_flags(still, N2, "PFAIL"), 0);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PARTITION), 1);
    still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_FLAG), 5);
    bench_close(&bench);
}

void test_figure_quorum_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_quorum", NULL, NULL);
    CU_ADD_TEST(suite, a_crashed_voter_counts_until_it_is_replaced);
    CU_ADD_TEST(suite, each_zone_counts_its_voters_and_the_tally_includes_a_stack);
    CU_ADD_TEST(suite, a_replica_stands_beside_the_funnel_of_its_primary);
    CU_ADD_TEST(suite, each_node_points_at_the_owner_that_it_believes);
    CU_ADD_TEST(suite, reports_are_each_nodes_own_flags);
}
