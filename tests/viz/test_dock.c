/* test_dock.c -- the tabs of the dock on a real run: a failover, and a cluster cut in two. */
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/panels/dock/dock.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_dock_suite(void);

static void view_draw(ClusterView *view, DockTab tab)
{
    view->view.ui.dock = tab;
    cluster_view_draw(view, scene_dock);
}

static void inspector_shows_the_nodes_own_table(void)
{
    ClusterView view;
    cluster_view_open(&view);
    view.view.ui.selected = 3;

    view_draw(&view, DOCK_INSPECTOR);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"myself,slave\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"master\""), 3);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"connected\""), 6);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"10.0.0.2:6379\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "replica of "), 1);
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

    view_draw(&view, DOCK_INSPECTOR);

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
    view_draw(&view, DOCK_INSPECTOR);

    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "has been down since") >= 1);
    cluster_view_close(&view);
}

/* What the dock shows while nobody has chosen, and that a choice stays. */
static void dock_follows_the_story_until_somebody_chooses(void)
{
    ClusterView view;
    cluster_view_open(&view);
    StoryView *on = &view.view;
    on->ui.dock_follows = true;
    fixture_call(&view.fixture, 2, "GET hello");
    view_draw(&view, DOCK_INSPECTOR);
    CU_ASSERT_EQUAL(scene_dock_tab(&on->model, &on->ui), DOCK_REQUESTS);
    CU_ASSERT_EQUAL(draw_occurs(&on->list, "\"GET hello\""), 1);

    fixture_kill(&view.fixture, 0, false);
    while (!on->model.election.active && sim_now(view.fixture.sim) < 60 * SIM_SEC) {
        fixture_run(&view.fixture, 200 * SIM_US);
        model_seek(&on->model, sim_now(view.fixture.sim));
    }
    view_draw(&view, DOCK_INSPECTOR);
    HostId candidate = on->model.election.candidate;
    Text words = {0};
    text_append(&words, "\"election: n%u", candidate + 1u);
    CU_ASSERT_EQUAL(draw_occurs(&on->list, text_chars(&words)), 1);
    CU_ASSERT_EQUAL(draw_occurs(&on->list, "\"auth_epoch\""), 1);
    CU_ASSERT_EQUAL(on->ui.selected, HOST_NONE);

    fixture_run(&view.fixture, 10 * SIM_SEC);
    fixture_fault(&view.fixture, 2, 1 | 4 | 8 | 16 | 32, (NetRule){.cut = true});
    fixture_run(&view.fixture, SIM_SEC);
    view_draw(&view, DOCK_INSPECTOR);
    CU_ASSERT_EQUAL(scene_dock_tab(&on->model, &on->ui), DOCK_AGREEMENT);

    on->ui.dock_follows = false; /* a tab was opened */
    view_draw(&view, DOCK_METRICS);
    CU_ASSERT_EQUAL(draw_occurs(&on->list, "\"Bytes sent by all\""), 1);
    on->ui.dock_follows = true; /* a node was clicked */
    on->ui.selected = 3;
    view_draw(&view, DOCK_INSPECTOR);
    CU_ASSERT_EQUAL(draw_occurs(&on->list, "\"n4  10.0.0.4:6379\""), 1);
    text_deinit(&words);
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
    view.ui.dock_follows = true;
    story_view_draw(&view, scene_dock, 20 * SIM_SEC);

    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"migrating: n2"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"7000 → n1\""), 1);
    story_view_close(&view);
    story_close(&story);
}

static void why_follows_causes_back_to_the_vote(void)
{
    ClusterView view;
    cluster_view_open(&view);
    fixture_kill(&view.fixture, 0, false);
    fixture_run(&view.fixture, 8 * SIM_SEC);
    view_draw(&view, DOCK_WHY);
    HostId heir = view.view.model.hosts.items[0].shard == SHARD_NONE ? HOST_NONE : 0;
    for (uint32_t i = 0; i < view.view.model.hosts.count; i++) {
        if (view.view.model.hosts.items[i].epoch > 3 && view.view.model.hosts.items[i].is_primary)
            heir = (HostId)i;
    }
    view.view.ui.selected = heir;

    view_draw(&view, DOCK_WHY);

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
        cluster_view_open(&view);
        if (rows[i].kill) fixture_kill(&view.fixture, 0, false);
        else fixture_fault(&view.fixture, 1, 2 | 4 | 8 | 16 | 32, (NetRule){.cut = true});
        while (draw_occurs(&view.view.list, " suspects n1 ") == 0 &&
               sim_now(view.fixture.sim) < 60 * SIM_SEC) {
            fixture_run(&view.fixture, 10 * SIM_MS);
            view.view.ui.selected = 1;
            view_draw(&view, DOCK_WHY);
        }

        CU_ASSERT_EQUAL(draw_occurs(&view.view.list, " suspects n1 "), 1);
        CU_ASSERT_EQUAL(draw_occurs(&view.view.list, rows[i].because), 1);
        CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "No recorded cause"), 0);
        cluster_view_close(&view);
    }
}

static void agreement_counts_factions_and_who_suspects_whom(void)
{
    ClusterView view;
    cluster_view_open(&view);
    view_draw(&view, DOCK_AGREEMENT);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"1 faction\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "\"!\""), 0);

    fixture_fault(&view.fixture, 1, 2 | 4 | 8 | 16 | 32, (NetRule){.cut = true});
    fixture_run(&view.fixture, 8 * SIM_SEC);
    view_draw(&view, DOCK_AGREEMENT);

    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "\"!\"") >= 4);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "factions\""), 1);
    CU_ASSERT_TRUE(draw_lines(&view.view.list, "cells") >= 2);
    cluster_view_close(&view);
}

/* Names that have no room are counted, not cut. */
static void agreement_names_all_members_or_counts_them(void)
{
    static const struct {
        uint32_t hosts;
        const char *words;
    } rows[] = {{7, "\"n1 n2 n3 n4 n5 n6 n7\""}, {30, "\"30 nodes\""}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = story_open_plain(rows[i].hosts, 5000);
        StoryView view;
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.dock = DOCK_AGREEMENT;
        story_view_draw(&view, scene_dock, trace_end(story.trace));
        CU_ASSERT_EQUAL(draw_occurs(&view.list, rows[i].words), 1);
        story_view_close(&view);
        story_close(&story);
    }
}

/* 70 hosts are too many for a sign each: a cell tells the worst that two look at two others. */
static void a_cell_of_the_folded_matrix_tells_the_worst(void)
{
    enum { HOSTS = 70, ROWS = 35 };
    Story story = story_open_plain(HOSTS, 5000);
    StoryView view;
    story_suspected(&story, 10, 20);
    story_failed(&story, 11, 21);
    story_suspected(&story, 30, 5);
    story_exit(&story, 40); /* whoever does not run has no opinion */
    story_exit(&story, 41);
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.dock = DOCK_AGREEMENT;
    story_view_draw(&view, scene_dock, trace_end(story.trace));

    const Theme *theme = theme_get(view.ui.theme);
    uint32_t first = UINT32_MAX;
    for (uint32_t i = 0; i < view.list.items.count; i++) {
        const DrawItem *item = &view.list.items.items[i];
        if (item->kind == DRAW_CELLS && item->columns == ROWS) first = item->first;
    }
    CU_ASSERT_FATAL(first != UINT32_MAX);
    const Color *cells = view.list.colors.items + first;
    for (uint32_t i = 0; i < ROWS * ROWS; i++) {
        uint32_t row = i / ROWS, column = i % ROWS;
        Color want = theme->raised;
        if (row == 5 && column == 10) want = theme->danger;
        if (row == 15 && column == 2) want = theme->ghost;
        if (row == 20) want = theme->panel;
        CU_ASSERT_EQUAL(cells[i], want);
    }
    story_view_close(&view);
    story_close(&story);
}

static void metrics_time_a_failure_from_its_first_moment(void)
{
    ClusterView view;
    cluster_view_open(&view);
    fixture_kill(&view.fixture, 0, false);
    fixture_run(&view.fixture, 8 * SIM_SEC);

    view_draw(&view, DOCK_METRICS);

    CU_ASSERT_EQUAL(view.view.index.facts->failovers.failures.count, 1);
    const NodeFailure *story = view.view.index.facts->failovers.failures.items;
    CU_ASSERT_EQUAL(story->host, 0);
    CU_ASSERT_TRUE(story->down < story->suspect && story->suspect <= story->failed);
    CU_ASSERT_TRUE(story->failed < story->asked && story->asked < story->replaced);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "no client in this scenario"), 1);
    cluster_view_close(&view);
}

static void console_shows_calls_of_the_selected_node_only(void)
{
    ClusterView view;
    cluster_view_open(&view);
    fixture_call(&view.fixture, 0, "CLUSTER MYID");
    fixture_call(&view.fixture, 1, "CLUSTER NONSENSE");
    view.view.ui.selected = 1;

    view_draw(&view, DOCK_REQUESTS);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "CLUSTER NONSENSE"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "CLUSTER MYID"), 0);
    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "\"10.0.0.2:6379> \"") >= 1);
    CU_ASSERT_TRUE(draw_occurs(&view.view.list, "FF8A45FF \"(error) ERR") >= 1);
    cluster_view_close(&view);
}

static void source_marks_the_line_now_executing(void)
{
    ClusterView view;
    cluster_view_open(&view);
    view_draw(&view, DOCK_SOURCE);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "A trace does not contain its script"), 1);
    view.view.ui.source_text = "-- a comment\nc:create()\nwait \"5s\"\n";
    view.view.ui.source_line = 2;

    view_draw(&view, DOCK_SOURCE);

    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "ECEFF3FF \"c:create()\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.view.list, "7D8794FF \"-- a comment\""), 1);
    cluster_view_close(&view);
}

static void tabs_are_found_under_the_mouse_and_the_dock_may_lie_over_all(void)
{
    UiState ui = {.width = 1920, .height = 1080, .scale = 1};
    TextMetrics metrics = draw_metrics_plain();
    Layout layout = scene_layout(&ui, SCENE_LANES);
    Rect dock = scene_dock_rect(&ui, &layout);
    CU_ASSERT_EQUAL(scene_dock_tab_at(&ui, &layout, &metrics, (Point){dock.x + 30, dock.y + 20}),
                    0);
    CU_ASSERT_EQUAL(scene_dock_tab_at(&ui, &layout, &metrics, (Point){dock.x + 30, dock.y + 90}),
                    -1);

    ui.width = 1280;
    ui.height = 720;
    ui.projector = true;
    layout = scene_layout(&ui, SCENE_LANES);
    CU_ASSERT_EQUAL(scene_dock_rect(&ui, &layout).w, 0);
    ui.dock_over = true;

    CU_ASSERT_TRUE(scene_dock_rect(&ui, &layout).w > 1000);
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
    CU_add_test(suite, "follows the story", dock_follows_the_story_until_somebody_chooses);
    CU_add_test(suite, "who moves a slot", dock_shows_who_moves_a_slot);
    CU_add_test(suite, "why: back to the vote", why_follows_causes_back_to_the_vote);
    CU_add_test(suite, "why names the fault", why_names_the_fault_behind_a_suspicion);
    CU_add_test(suite, "agreement: members", agreement_names_all_members_or_counts_them);
    CU_add_test(suite, "agreement: factions, suspicion",
                agreement_counts_factions_and_who_suspects_whom);
    CU_add_test(suite, "agreement: folded matrix", a_cell_of_the_folded_matrix_tells_the_worst);
    CU_add_test(suite, "metrics: times of a failure", metrics_time_a_failure_from_its_first_moment);
    CU_add_test(suite, "console: calls of a node", console_shows_calls_of_the_selected_node_only);
    CU_add_test(suite, "source: line now executing", source_marks_the_line_now_executing);
    CU_add_test(suite, "tabs under the mouse",
                tabs_are_found_under_the_mouse_and_the_dock_may_lie_over_all);
    CU_add_test(suite, "index is cut at the present", index_lists_are_cut_at_the_present_record);
}
