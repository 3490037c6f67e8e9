/* test_client_side.c -- what the view tells of a client while a slot moves: its card, and the question
 * that is sent on from one node to the other. */
#include "sim/trace/record.h"
#include "tests/support/lone_node.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/parts.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_client_side_suite(void);

/* Two keys of slot 1179 go from n1 to n2, while somebody reads them. */
static const char reads[] =
    "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
    "c.n1:call('SET', '{cart58}:1', 'one pear') c.n1:call('SET', '{cart58}:2', 'two pears')\n"
    "c:client { name = 'cart', rate = 20, keys = '{cart58}:{1..2}', mix = { get = 1 } }\n"
    "wait '1s'\n"
    "c:move_slot(1179, c.n2, { pace = '2s', pipeline = 1 })\n"
    "wait '9s'\n";

static bool says(const ScriptView *play, const char *words)
{
    char quoted[100];
    snprintf(quoted, sizeof(quoted), "\"%s\"", words);
    return draw_occurs(&play->view.list, quoted) == 1;
}

/* --- the tab Metrics --- */

static void draw_metrics(ScriptView *play, SimTime time)
{
    StoryView *view = &play->view;
    story_view_tab(view, DOCK_METRICS, time);
}

/* What ended in the second before a time. */
static uint32_t count_events(const ScriptView *play, SimTime time, bool only_errors)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < play->view.index.clients.count; i++) {
        const ClientEvent *event = &play->view.index.clients.items[i];
        bool is_bad = event->operation.end == CLIENT_ERROR || event->operation.end == CLIENT_LOST;
        bool is_in = event->time >= time - SIM_SEC && event->time < time;
        count += is_in && (is_bad || !only_errors);
    }
    return count;
}

/* An MSET of three keys is one operation, and so is a DEL whose keys went to three nodes. */
static void metrics_count_all_operations(void)
{
    ScriptView play;
    script_view_open(
        &play,
        "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
        "c:client { name = 'shop', rate = 100, keys = 'k:{1..50}', policy = 'redis-py',\n"
        "  mix = { get = 1, mget = 1, set = 1, mset = 1, del = 1 } }\n"
        "wait '5s'\n");
    const WorkloadCounts *counts = sim_workload_counts(script_sim(play.run.script), 1);
    char words[24];
    CU_ASSERT_EQUAL(play.view.index.clients.count, counts->well + counts->failed);
    draw_metrics(&play, 4500 * SIM_MS);
    snprintf(words, sizeof(words), "%u",
             count_events(&play, 4 * SIM_SEC, false) - count_events(&play, 4 * SIM_SEC, true));
    CU_ASSERT_TRUE(says(&play, "Requests per second") && says(&play, "p99 latency"));
    CU_ASSERT_TRUE(says(&play, words));
    CU_ASSERT_TRUE(says(&play, "*shop*") && says(&play, "*n1*"));
    CU_ASSERT_TRUE(says(&play, "The busiest slots in the last 4 s") && says(&play, "Cluster bus"));
    script_view_close(&play);
}

/* Nobody moves slots, but a primary dies: the tab tells what its clients got meanwhile. Where the trace
 * tells of no reads, what is counted are writes. */
static void metrics_tell_of_a_failover(void)
{
    ScriptView play;
    script_view_open(
        &play,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "c:client { name = 'shop', rate = 50, keys = 'k:{1..50}' }\n"
        "wait '3s' c.n1:kill() wait '9s'\n");
    char words[24];
    uint32_t errors = 0;
    for (SimTime time = 4 * SIM_SEC; time <= 12 * SIM_SEC; time += SIM_SEC)
        errors += count_events(&play, time, true);
    CU_ASSERT_TRUE_FATAL(errors > 1);
    draw_metrics(&play, 12 * SIM_SEC);
    snprintf(words, sizeof(words), "\"%u\"", errors);
    CU_ASSERT_TRUE(says(&play, "Writes per second") && says(&play, "Failed requests"));
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, words) > 0);
    script_view_close(&play);
}

/* A request that still waits has not failed, in this tab as in the time bar. */
static void metrics_count_failures_as_the_time_bar_does(void)
{
    ScriptView play;
    script_view_open(
        &play,
        "local c = cluster { primaries = 3, replicas = 0, node_timeout = '1s', formed = true }\n"
        "c:client { name = 'shop', rate = 20, keys = 'k:{1..50}' }\n"
        "wait '3s' c.n1:freeze() wait '9s'\n");
    Content tab = {0};
    draw_metrics(&play, 11500 * SIM_MS);
    RequestTotals totals =
        requests_totals(play.view.screen.source->index->measure, ALL_CLIENTS, 11500 * SIM_MS);
    details_content(&play.view.screen, &tab);
    CU_ASSERT_STRING_EQUAL_FATAL(text_chars(&tab.items.items[4].text), "Failed requests");
    CU_ASSERT_STRING_EQUAL(text_chars(&tab.items.items[4].value), count_text(totals.failed).chars);
    CU_ASSERT(totals.hanging > 0);
    content_deinit(&tab);
    script_view_close(&play);
}

/* --- the lens "Client" --- */

/* The Slots tab then shows the client's own map, which is stale until a MOVED corrects it. */
static void the_lens_shows_the_map_of_a_client(void)
{
    ScriptView play;
    script_view_open(&play, reads);
    const RunIndex *index = &play.view.index;
    const Redirect *moved = &index->redirects.items[index->redirects.count - 1];
    play.view.ui.lens = LENS_CLIENT;
    play.view.ui.hovered_slot = 1179;
    for (int is_told = 0; is_told < 2; is_told++) {
        SimTime at = is_told ? moved->time + SIM_MS : moved->time - SIM_US;
        story_view_stage(&play.view, at);
        CU_ASSERT_TRUE(says(&play, "As cart sees it") && !says(&play, "MIGRATING"));
        story_view_tab(&play.view, DOCK_SLOTS, at);
        CU_ASSERT_TRUE(says(&play, is_told ? "Slot 1179: n2" : "Slot 1179: n1"));
    }
    script_view_close(&play);
}

/* The selected client, else one that works. A node that is selected has no slot map. */
static void the_lens_follows_the_selected_client(void)
{
    Story story = story_open(3, 5000);
    StoryView view;
    HostId idle = story_client(&story, "idle", ""), shop = story_client(&story, "shop", "");
    story_owner(&story, 0, "0-16383", 1);
    story_at(&story, 500);
    for (HostId client = idle; client <= shop; client++)
        story_record(
            &story, TRACE_CLIENT_MAP, client,
            (TraceRecord){
                .u.CLIENT_MAP = {.from = 0, .whole = true, .slots = trace_text("0-16383=0")}});
    story_at(&story, 1000);
    story_record(&story, TRACE_READ_ENDED, shop,
                 (TraceRecord){.u.READ_ENDED = {.to = 0, .key = trace_text("k")}});
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_seek(&view, SIM_SEC);
    CU_ASSERT_EQUAL(panel_client(&view.model, &view.ui), HOST_NONE);
    CU_ASSERT_TRUE(panel_is_truth(&view.model, &view.ui));
    view.ui.lens = LENS_CLIENT;
    story_view_seek(&view, 0);
    CU_ASSERT_TRUE(panel_is_truth(&view.model, &view.ui));

    story_view_seek(&view, SIM_SEC);
    CU_ASSERT_EQUAL(panel_client(&view.model, &view.ui), shop);
    CU_ASSERT_FALSE(panel_is_truth(&view.model, &view.ui));
    view.ui.selected = idle;
    CU_ASSERT_EQUAL(panel_client(&view.model, &view.ui), idle);
    view.ui.selected = 1;
    CU_ASSERT_EQUAL(panel_client(&view.model, &view.ui), shop);
    story_view_close(&view);
    story_close(&story);
}

/* --- the timeline --- */

void test_client_side_suite(void)
{
    CU_pSuite suite = CU_add_suite("the client's side of a reshard", NULL, NULL);
    CU_add_test(suite, "as a client has it", the_lens_shows_the_map_of_a_client);
    CU_add_test(suite, "which client", the_lens_follows_the_selected_client);
    CU_add_test(suite, "metrics: failures", metrics_count_failures_as_the_time_bar_does);
    CU_add_test(suite, "metrics: operations", metrics_count_all_operations);
    CU_add_test(suite, "metrics: a failover", metrics_tell_of_a_failover);
}
