/* test_dock.c -- the tabs of the side panel on a real run: a failover, and a cluster cut in two. */
#include "sim/analysis/diagnosis/diagnosis.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/panels/dock/dock.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_dock_suite(void);

static void inspector_shows_the_nodes_own_table(void)
{
    ClusterView view;
    cluster_view_open(&view);
    view.view.ui.selected = 3;

    cluster_view_draw(&view, DOCK_TABLE);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"myself,slave\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"master\""), 3);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"connected\""), 6);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"10.0.0.2:6379\""), 1);
    cluster_view_draw(&view, DOCK_INSPECTOR);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"*n4* replica of "), 1);
    cluster_view_close(&view);
}

/* Danger has a word of its own and the colour of danger. */
static void inspector_marks_a_failed_peer(void)
{
    ClusterView view;
    cluster_view_open(&view);
    view.view.ui.selected = 1;
    fixture_kill(&view.fixture, 0, false);
    fixture_run(&view.fixture, 4 * SIM_SEC);

    cluster_view_draw(&view, DOCK_TABLE);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "FF8A45FF \"master,fail\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "FF8A45FF \"disconnected\""), 1);
    cluster_view_close(&view);
}

static void inspector_says_what_is_wrong_without_a_table(void)
{
    ClusterView view;
    cluster_view_open(&view);
    fixture_kill(&view.fixture, 0, false);
    view.view.ui.selected = 0;
    cluster_view_draw(&view, DOCK_INSPECTOR);

    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "has been down since") >= 1);
    cluster_view_close(&view);
}

static void dock_shows_who_moves_a_slot(void)
{
    Story story = story_open(3, 5000);
    StoryView view;
    story_owner(&story, 0, "0-5460", 1);
    story_owner(&story, 1, "5461-16383", 2);
    story_at(&story, 20000);
    story_opens(&story, 1, 7000, 0, false);
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.selected = 1;
    story_view_tab(&view, DOCK_INSPECTOR, 20 * SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "It is migrating slot 7000 to *n1*."), 1);
    story_view_close(&view);
    story_close(&story);
}

/* The Why tab lists the causes of the latest decision below a diagnosis, which is empty here. */
static void open_why(ClusterView *view)
{
    static const Diagnosis diagnosis;
    cluster_view_open(view);
    view->view.tabs.why.diagnosis = &diagnosis;
}

static void why_follows_causes_back_to_the_vote(void)
{
    ClusterView view;
    open_why(&view);
    fixture_kill(&view.fixture, 0, false);
    fixture_run(&view.fixture, 8 * SIM_SEC);
    cluster_view_draw(&view, DOCK_WHY);
    HostId heir = view.view.model.hosts.items[0].shard == SHARD_NONE ? HOST_NONE : 0;
    for (uint32_t i = 0; i < view.view.model.hosts.count; i++) {
        if (view.view.model.hosts.items[i].epoch > 3 && view.view.model.hosts.items[i].is_primary)
            heir = (HostId)i;
    }
    view.view.ui.selected = heir;

    cluster_view_draw(&view, DOCK_WHY);

    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "won the election") >= 1);
    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "sends AUTH_ACK to") >= 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "receives AUTH_ACK"), 0);
    cluster_view_close(&view);
}

/* A node that suspects another one has only heard nothing; whoever watches has seen more. */
static void why_names_the_fault_behind_a_suspicion(void)
{
    static const struct {
        bool kill;
        const char *because;
    } rows[] = {{true, "\"n1 is killed (kill -9)\""},
                {false, "\"the network is cut: n1 on one side, n2-n6 on the other\""}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ClusterView view;
        open_why(&view);
        if (rows[i].kill) fixture_kill(&view.fixture, 0, false);
        else fixture_fault(&view.fixture, 1, 2 | 4 | 8 | 16 | 32, (NetRule){.cut = true});
        while (draw_occurs(&view.view.list, " suspects n1 ") == 0 &&
               sim_now(view.fixture.sim) < 60 * SIM_SEC) {
            fixture_run(&view.fixture, 10 * SIM_MS);
            view.view.ui.selected = 1;
            cluster_view_draw(&view, DOCK_WHY);
        }

        CU_ASSERT_EQUAL(draw_occurs(&view.view.list, " suspects n1 "), 1);
        CU_ASSERT_EQUAL(draw_occurs(&view.view.list, rows[i].because), 1);
        cluster_view_close(&view);
    }
}

static void agreement_counts_factions_and_who_suspects_whom(void)
{
    ClusterView view;
    cluster_view_open(&view);
    cluster_view_draw(&view, DOCK_AGREEMENT);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "All running nodes agree on every slot."), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "FAIL on"), 0);

    fixture_fault(&view.fixture, 1, 2 | 4 | 8 | 16 | 32, (NetRule){.cut = true});
    fixture_run(&view.fixture, 8 * SIM_SEC);
    cluster_view_draw(&view, DOCK_AGREEMENT);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "*n1* is FAIL on n2, n3, n4, n5, n6"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "*n2* is PFAIL on n1"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "The nodes have 2 different slot tables"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "Slots 0-5460: owned by n1 in epoch 1"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "Slots 0-5460: owned by n4 in epoch"), 1);
    cluster_view_close(&view);
}

/* Names that have no room are counted, not cut. */
static void agreement_names_all_members_or_counts_them(void)
{
    static const struct {
        uint32_t hosts;
        const char *words;
    } rows[] = {{7, "\"n1, n2, n3, n4, n5, n6, n7\""}, {30, "\"30 nodes\""}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = story_open_plain(rows[i].hosts, 5000);
        StoryView view;
        story_view_open(&view, story.trace, 1920, 1080);
        story_view_tab(&view, DOCK_AGREEMENT, trace_end(story.trace));
        CU_ASSERT_EQUAL(draw_occurs(&view.list, rows[i].words), 1);
        story_view_close(&view);
        story_close(&story);
    }
}

static void agreement_lists_the_flags_of_running_nodes(void)
{
    enum { HOSTS = 70 };
    Story story = story_open_plain(HOSTS, 5000);
    StoryView view;
    story_suspected(&story, 10, 20);
    story_failed(&story, 11, 21);
    story_suspected(&story, 30, 5);
    story_suspected(&story, 40, 5);
    story_exit(&story, 40); /* a node that is down has no opinion */
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_tab(&view, DOCK_AGREEMENT, trace_end(story.trace));

    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"*n21* is PFAIL on n11\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"*n22* is FAIL on n12\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"*n6* is PFAIL on n31\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "FAIL on"), 3);
    story_view_close(&view);
    story_close(&story);
}

static void metrics_time_a_failure_from_its_first_moment(void)
{
    ClusterView view;
    cluster_view_open(&view);
    fixture_kill(&view.fixture, 0, false);
    fixture_run(&view.fixture, 8 * SIM_SEC);

    cluster_view_draw(&view, DOCK_METRICS);

    CU_ASSERT_EQUAL(view.view.index.facts->failovers.failures.count, 1);
    const NodeFailure *story = view.view.index.facts->failovers.failures.items;
    CU_ASSERT_EQUAL(story->host, 0);
    CU_ASSERT_TRUE(story->down < story->suspect && story->suspect <= story->failed);
    CU_ASSERT_TRUE(story->failed < story->asked && story->asked < story->replaced);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "No requests of a workload"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"after "), 4);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "Replaced by *n4*"), 1);
    cluster_view_close(&view);
}

static void console_shows_calls_of_the_selected_node_only(void)
{
    ClusterView view;
    cluster_view_open(&view);
    fixture_call(&view.fixture, 0, "CLUSTER MYID");
    fixture_call(&view.fixture, 1, "CLUSTER NONSENSE");
    view.view.ui.selected = 1;

    cluster_view_draw(&view, DOCK_COMMANDS);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "CLUSTER NONSENSE"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "CLUSTER MYID"), 0);
    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "\"n2>\"") >= 1);
    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "FF8A45FF \"ERR") >= 1);
    cluster_view_close(&view);
}

/* Scrubbing back shows less, never something of the future. */
static void index_lists_are_cut_at_the_present_record(void)
{
    ClusterView view;
    cluster_view_open(&view);
    uint64_t before = trace_count(sim_trace(view.fixture.sim));
    fixture_call(&view.fixture, 0, "CLUSTER MYID");
    run_index_update(&view.view.index, sim_trace(view.fixture.sim));

    uint32_t then = array_until(&view.view.index.calls, before);
    uint32_t now = array_until(&view.view.index.calls, view.view.index.seq);

    CU_ASSERT_EQUAL(now, then + 2);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run_index_last(&view.view.index.calls, before, 0));
    CU_ASSERT_TRUE(run_index_last(&view.view.index.calls, before, 0)->seq <= before);
    cluster_view_close(&view);
}

void test_dock_suite(void)
{
    CU_pSuite suite = CU_add_suite("dock", NULL, NULL);
    CU_add_test(suite, "inspector: own table", inspector_shows_the_nodes_own_table);
    CU_add_test(suite, "inspector: failed peer", inspector_marks_a_failed_peer);
    CU_add_test(suite, "inspector: sentences", inspector_says_what_is_wrong_without_a_table);
    CU_add_test(suite, "who moves a slot", dock_shows_who_moves_a_slot);
    CU_add_test(suite, "why: back to the vote", why_follows_causes_back_to_the_vote);
    CU_add_test(suite, "why names the fault", why_names_the_fault_behind_a_suspicion);
    CU_add_test(suite, "agreement: members", agreement_names_all_members_or_counts_them);
    CU_add_test(suite, "agreement: factions, suspicion",
                agreement_counts_factions_and_who_suspects_whom);
    CU_add_test(suite, "agreement: flags", agreement_lists_the_flags_of_running_nodes);
    CU_add_test(suite, "metrics: times of a failure", metrics_time_a_failure_from_its_first_moment);
    CU_add_test(suite, "console: calls of a node", console_shows_calls_of_the_selected_node_only);
    CU_add_test(suite, "index is cut at the present", index_lists_are_cut_at_the_present_record);
}
