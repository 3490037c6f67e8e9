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

/* Three writes fail while an operator moves many slots; a fourth one has two keys and counts once. */
static void errors_of_clients_have_a_lane_beside_many_slots(void)
{
    Story story = story_open(3, 5000);
    Lanes lanes = {0};
    Model model;
    HostId shop = story_client(&story, "shop", "");
    story_owner(&story, 0, "0-16383", 1);
    story_states(&story, STATE_OK);
    story_at(&story, 1000);
    uint32_t operation =
        (uint32_t)story_record(&story, TRACE_OPERATION_BEGUN, HOST_NONE,
                               (TraceRecord){.u.OPERATION_BEGUN = {.name = trace_text("reshard")}});
    story_record(&story, TRACE_OPERATION_PLAN, HOST_NONE,
                 (TraceRecord){
                     .u.OPERATION_PLAN = {.operation = operation, .slots = trace_text("0-9=0>1")}});
    for (uint16_t slot = 0; slot < 3; slot++) {
        story_at(&story, 2000 + slot * 100u);
        story_record(&story, TRACE_OPERATION_MOVED, HOST_NONE,
                     (TraceRecord){.u.OPERATION_MOVED = {
                                       .operation = operation, .slot = slot, .from = 0, .to = 1}});
        story_record(
            &story, TRACE_WRITE_ENDED, shop,
            (TraceRecord){
                .u.WRITE_ENDED = {.to = HOST_NONE, .end = WRITE_REFUSED, .key = trace_text("k")}});
    }
    story_record(
        &story, TRACE_WRITES_ENDED, shop,
        (TraceRecord){.u.WRITES_ENDED = {.to = HOST_NONE, .end = WRITE_UNKNOWN, .keys = 2}});
    for (uint32_t i = 0; i < 2; i++)
        story_record(
            &story, TRACE_WRITE_ENDED, shop,
            (TraceRecord){
                .u.WRITE_ENDED = {.to = HOST_NONE, .end = WRITE_UNKNOWN, .key = trace_text("k")}});
    story_at(&story, 4000);
    model_init(&model, story.trace);
    model_seek(&model, 3500 * SIM_MS);
    LaneOptions options = {.to = 4 * SIM_SEC, .bins = 4, .slot = -1, .max_lanes = 4};
    lanes_build(&lanes, &model, &options);
    const Lane *lane = &lanes.lanes.items[lanes.lanes.count - 1];
    CU_ASSERT_STRING_EQUAL(lane->label, "Client errors");
    CU_ASSERT_EQUAL_FATAL(lane->values.count, 4);
    CU_ASSERT_EQUAL(lane->values.items[1], 0);
    CU_ASSERT_EQUAL(lane->values.items[2], 4);
    CU_ASSERT_STRING_EQUAL(lanes.lanes.items[0].label, "Slots out"); /* no lane says "ok" */
    lanes_deinit(&lanes);
    model_deinit(&model);
    story_close(&story);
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
    CU_ASSERT_TRUE(says(&play, "Served requests") && says(&play, "p99 latency"));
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
    CU_ASSERT_TRUE(says(&play, "Served writes") && says(&play, "Failed requests"));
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
    Content bar = {0}, tab = {0};
    char words[48];
    draw_metrics(&play, 11500 * SIM_MS);
    time_bar_content(&play.view.screen, &bar);
    details_content(&play.view.screen, &tab);
    CU_ASSERT_STRING_EQUAL_FATAL(text_chars(&tab.items.items[2].text), "Failed requests");
    snprintf(words, sizeof(words), " waiting, %s failed.", text_chars(&tab.items.items[2].value));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&bar.items.items[0].text), words));
    CU_ASSERT_PTR_NULL(strstr(text_chars(&bar.items.items[0].text), " 0 waiting"));
    content_deinit(&bar);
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

static void expect_lanes(ScriptView *play, SimTime time, const char *want)
{
    Lanes *lanes = &play->view.screen.canvas.lanes;
    Text got = {0};
    StoryView *view = &play->view;
    view->ui.view_from = 0;
    view->ui.view_to = 40 * SIM_SEC;
    story_view_tab(view, DOCK_TIMELINE, time);
    for (uint32_t i = 0; i < lanes->lanes.count; i++) array_clear(&lanes->lanes.items[i].values);
    array_clear(&lanes->density);
    lanes_dump(lanes, &got);
    EXPECT_TEXT_IN("lanes", text_chars(&got), want);
    text_deinit(&got);
}

/* What the nodes say of the slot, and not when the view was told: the times are those of the records. */
static void one_slot_has_four_lanes(void)
{
    ScriptView play;
    script_view_open(&play, reads);
    expect_lanes(&play, 4 * SIM_SEC,
                 "Slot 1179: 0.000-3.001 'n1'(0) 3.001-4.000 'importing'>(0)\n"
                 "Keys at n1 | n2:\n"
                 "cart redirects:\n"
                 "Believed owner: 0.000-4.000 'n1'>(0)\n");
    expect_lanes(&play, 20 * SIM_SEC,
                 "Slot 1179: 0.000-3.001 'n1'(0) 3.001-5.001 'importing'(0) "
                 "5.001-17.003 'importing, migrating'(0) 17.003-20.000 'n2'>(1)\n"
                 "Keys at n1 | n2:\n"
                 "cart redirects: 9.199 'ASK' 17.050 'MOVED'\n"
                 "Believed owner: 0.000-17.003 'n1'(0) 17.003-17.004 'n2, propagating'(0) "
                 "17.004-20.000 'n2, known to all nodes and cart'>(1)\n");
    script_view_close(&play);
}

void test_client_side_suite(void)
{
    CU_pSuite suite = CU_add_suite("the client's side of a reshard", NULL, NULL);
    CU_add_test(suite, "as a client has it", the_lens_shows_the_map_of_a_client);
    CU_add_test(suite, "which client", the_lens_follows_the_selected_client);
    CU_add_test(suite, "one slot on the timeline", one_slot_has_four_lanes);
    CU_add_test(suite, "errors on the timeline", errors_of_clients_have_a_lane_beside_many_slots);
    CU_add_test(suite, "metrics: failures", metrics_count_failures_as_the_time_bar_does);
    CU_add_test(suite, "metrics: operations", metrics_count_all_operations);
    CU_add_test(suite, "metrics: a failover", metrics_tell_of_a_failover);
}
