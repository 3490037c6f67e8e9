/* test_real_clients.c -- programs outside the simulator on the stage, beside the nodes and in the Inspector, and
 * what a person can do to a run that has such clients (docs/internals/view.md §8, §13). */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "tests/viz/view_run.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/real.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_real_clients_suite(void);

static Story served(uint32_t nodes)
{
    Story story = story_open_plain(nodes, 5000);
    char ranges[40];
    for (uint32_t i = 0; i < nodes / 2; i++) {
        snprintf(ranges, sizeof(ranges), "%u-%u", i * SLOT_COUNT / (nodes / 2),
                 (i + 1) * SLOT_COUNT / (nodes / 2) - 1);
        if (i < STORY_SETS_MAX / 2) story_owner(&story, (NodeId)i, ranges, i + 1);
    }
    for (uint32_t i = nodes / 2; i < nodes; i++)
        story_replica(&story, (NodeId)i, (NodeId)(i - nodes / 2));
    story_states(&story, STATE_OK);
    return story;
}

static void tell(Story *story, const char *program, HostId node, TraceREAL_CLIENTS told)
{
    TraceRecord record = {0};
    told.program = trace_text(program);
    if (!told.from.chars) told.from = trace_text("");
    if (!told.question.chars) told.question = trace_text("");
    if (!told.reply.chars) told.reply = trace_text("");
    record.u.REAL_CLIENTS = told;
    story_record(story, TRACE_REAL_CLIENTS, node, record);
}

/* --- what is seen --- */

static void a_box_and_a_line_tell_how_it_goes(void)
{
    static const struct {
        const char *row;
        TraceREAL_CLIENTS told;
        const char *box, *line;
    } rows[] = {
        {"quiet", {.connections = 3}, "\"3 open\"", NULL},
        {"busy", {.connections = 3, .answers = 48211}, "\"3 open, 48 000/s\"", NULL},
        {"gone", {.answers = 1}, "\"1/s\"", NULL},
        {"redirects",
         {.connections = 1, .answers = 1, .moved = 1, .reply = {"-MOVED 5 n2", 11}},
         "\"1 open, 1/s\"",
         "\"MOVED 5\""},
        {"often",
         {.connections = 1, .answers = 40, .moved = 35, .reply = {"-MOVED 5 n2", 11}},
         "\"1 open, 40/s\"",
         "\"MOVED 35/s\""},
        {"refused",
         {.connections = 1, .answers = 9, .errors = 9, .reply = {"-CLUSTERDOWN x", 14}},
         "\"1 open, 9/s\"",
         "\"CLUSTERDOWN 9/s\""},
        {"dead", {.lost = 2}, "\"not connected\"", "\"2 connections lost\""},
        {"frozen",
         {.connections = 2, .waiting = 1, .waits = 1500 * SIM_MS},
         "\"2 open\"",
         "\"no reply for 2.500 s\""},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = served(6);
        StoryView view;
        story_at(&story, 1000);
        tell(&story, "shop", 1, rows[i].told);
        story_at(&story, 2000); /* what was told holds until the next time */
        story_note(&story, TRACE_SAY, "x");
        story_view_open(&view, story.trace, 1920, 1080);
        story_view_stage(&view, 2 * SIM_SEC);
        bool is_right = draw_occurs(&view.list, "\"shop\"") == 1 &&
                        draw_occurs(&view.list, rows[i].box) == 1 &&
                        (!rows[i].line || draw_occurs(&view.list, rows[i].line) == 1);
        if (!is_right) printf("\n  %s", rows[i].row);
        CU_ASSERT_TRUE(is_right);
        story_view_stage(&view, 500 * SIM_MS); /* before it came */
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"shop\""), 0);
        story_view_close(&view);
        story_close(&story);
    }
}

/* A question that can be read stands beside its node, with the machine that it came from. */
static void what_was_asked_stands_beside_the_node(void)
{
    Story story = served(6);
    StoryView view;
    story_at(&story, 1000);
    tell(&story, "clients", 0,
         (TraceREAL_CLIENTS){.answers = 1,
                             .from = trace_text("10.1.2.3"),
                             .question = trace_text("GET foo"),
                             .reply = trace_text("$bar")});
    tell(&story, "clients", 1,
         (TraceREAL_CLIENTS){
             .answers = 500, .question = trace_text("GET b"), .reply = trace_text("$c")});
    story_at(&story, 2000);
    tell(&story, "clients", 0, (TraceREAL_CLIENTS){.connections = 0});
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_stage(&view, 2 * SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"10.1.2.3: GET foo\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "bar"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "GET b"), 0);
    story_view_close(&view);
    story_close(&story);
}

static Story crowded(uint32_t nodes)
{
    static const char *const names[] = {"checkout", "clients", "redis-py", "search"};
    Story story = served(nodes);
    story_at(&story, 1000);
    for (uint32_t i = 0; i < 4 * (nodes / 2); i++) {
        TraceREAL_CLIENTS told = {.connections = 1250, .answers = 800 * (i % 5)};
        if (i % 11 == 1) told.waiting = 1250;
        if (i % 11 == 2) told.lost = 7;
        tell(&story, names[i % 4], (HostId)(i / 4), told);
    }
    return story;
}

static void words_have_room_with_few_nodes_and_many(void)
{
    static const uint32_t nodes[] = {6, 12, 60};
    static const float sizes[][2] = {{1920, 1080}, {853, 480}};
    for (size_t i = 0; i < ARRAY_LENGTH(nodes); i++) {
        Story story = crowded(nodes[i]);
        for (size_t k = 0; k < ARRAY_LENGTH(sizes); k++) {
            StoryView view;
            char row[40];
            snprintf(row, sizeof(row), "%u nodes, %.0f px", nodes[i], (double)sizes[k][0]);
            story_view_open(&view, story.trace, sizes[k][0], sizes[k][1]);
            story_view_stage(&view, SIM_SEC);
            CU_ASSERT_EQUAL(texts_overlapping(&view.list, &view.metrics, row), 0);
            CU_ASSERT_EQUAL(texts_outside(&view.list, &view.metrics, view.layout.stage, row), 0);
            /* Above 12 nodes the figure names it too. */
            CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"checkout\""), nodes[i] > 12 ? 2 : 1);
            story_view_close(&view);
        }
        story_close(&story);
    }
}

static void the_inspector_lists_trouble_first(void)
{
    Story story = served(6);
    StoryView view;
    story_at(&story, 1000);
    tell(&story, "shop", 0,
         (TraceREAL_CLIENTS){.connections = 5,
                             .answers = 90,
                             .question = trace_text("GET a"),
                             .reply = trace_text("_")});
    tell(
        &story, "shop", 1,
        (TraceREAL_CLIENTS){
            .connections = 5, .waiting = 5, .waits = 2 * SIM_SEC, .question = trace_text("GET b")});
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_draw(&view, scene_dock, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"shop\""),
                    1); /* nobody has chosen: it is what the run is about */
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"5 requests waiting for 2.0 s\""), 1);
    CU_ASSERT_TRUE(draw_text_at(&view.list, "GET b").y < draw_text_at(&view.list, "GET a").y);
    story_view_close(&view);
    story_close(&story);
}

/* The worst of all programs and nodes; no lane while they are well. */
static void the_timeline_tells_when_they_had_trouble(void)
{
    Story story = served(6);
    Model model;
    Lanes lanes = {0};
    Text got = {0};
    LaneOptions options = {.to = 10 * SIM_SEC, .slot = -1, .max_lanes = 8};
    model_init(&model, story.trace);
    story_at(&story, 1000);
    tell(&story, "shop", 0, (TraceREAL_CLIENTS){.connections = 2, .answers = 9});
    tell(&story, "shop", 1, (TraceREAL_CLIENTS){.connections = 2, .waiting = 2});
    story_at(&story, 2000);
    tell(&story, "search", 0, (TraceREAL_CLIENTS){.connections = 2, .errors = 3});
    story_at(&story, 3000);
    tell(&story, "search", 0, (TraceREAL_CLIENTS){.connections = 2});
    tell(&story, "shop", 1, (TraceREAL_CLIENTS){.lost = 2});
    tell(&story, "search", 1, (TraceREAL_CLIENTS){.lost = 1});
    story_at(&story, 4000);
    story_note(&story, TRACE_SAY, "x");

    model_seek(&model, 900 * SIM_MS);
    lanes_build(&lanes, &model, &options);
    lanes_dump(&lanes, &got);
    CU_ASSERT_PTR_NULL(strstr(text_chars(&got), "Real clients"));
    text_clear(&got);
    model_seek(&model, 4 * SIM_SEC);
    lanes_build(&lanes, &model, &options);
    lanes_dump(&lanes, &got);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&got),
                                  "Real clients: 1.000-2.000 'waiting' 2.000-3.000 "
                                  "'errors'! 3.000 '3 lost at n2'\n"));
    text_deinit(&got);
    lanes_deinit(&lanes);
    model_deinit(&model);
    story_close(&story);
}

/* --- what can be done --- */

static const char script[] = "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                             "wait '60s'\n";

/* SLOTSCOPE ADDNODE and SAY by key and mouse; the others are in test_app.c. */
static void a_node_is_added_and_a_remark_is_made(void)
{
    Bench bench;
    bench_open_at(&bench, script, 2 * SIM_SEC);
    press(&bench, 'e');
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "2.000  node {}\n"));
    CU_ASSERT_EQUAL(bench.app.model.state.hosts.count, 7);

    type(&bench, "yk \"1\" \\");
    press(&bench, KEY_BACKSPACE);
    CU_ASSERT_TRUE(draw_occurs(&bench.app.list, "Note: k") == 1);
    press(&bench, KEY_RETURN);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "say \"k \\\"1\\\" \"\n"));
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_RUNNING); /* k was a letter */
    type(&bench, "ya");
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_PTR_NULL(strstr(said(&bench), "say \"a\""));

    click(&bench, (Point){40, 700}, BUTTON_RIGHT); /* beside all nodes */
    CU_ASSERT_TRUE(bench.app.ui.menu_open);
    press(&bench, KEY_DOWN); /* Heal the network */
    press(&bench, KEY_DOWN);
    press(&bench, KEY_RETURN);
    CU_ASSERT_EQUAL(bench.app.model.state.hosts.count, 8);
    bench_close(&bench);
}

/* Real clients have no other future, and no other time than ours. */
static void a_served_run_is_not_carried_ahead(void)
{
    static const uint32_t keys[] = {'.', ']', 'n', '+', KEY_RIGHT, KEY_PAGE_DOWN};
    Bench bench;
    bench_open_at(&bench, script, 2 * SIM_SEC);
    bench.app.ui.is_served = true;
    for (size_t i = 0; i < ARRAY_LENGTH(keys); i++) {
        press(&bench, keys[i]);
        CU_ASSERT_EQUAL(source_end(&bench.app.source), 2 * SIM_SEC);
    }
    CU_ASSERT_EQUAL(bench.app.ui.speed_permille, 1000);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "Space resumes"), 1);

    press(&bench, KEY_HOME);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "Showing 2.0 s ago"), 1);
    press(&bench, KEY_TAB);
    press(&bench, 'k');
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "End returns to the present"), 1);
    press(&bench, ' ');
    CU_ASSERT_EQUAL(bench.app.time, 2 * SIM_SEC);
    CU_ASSERT_FALSE(bench.app.ui.paused);
    bench_close(&bench);
}

void test_real_clients_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: real clients", NULL, NULL);
    CU_ADD_TEST(suite, a_box_and_a_line_tell_how_it_goes);
    CU_ADD_TEST(suite, what_was_asked_stands_beside_the_node);
    CU_ADD_TEST(suite, words_have_room_with_few_nodes_and_many);
    CU_ADD_TEST(suite, the_inspector_lists_trouble_first);
    CU_ADD_TEST(suite, the_timeline_tells_when_they_had_trouble);
    CU_ADD_TEST(suite, a_node_is_added_and_a_remark_is_made);
    CU_ADD_TEST(suite, a_served_run_is_not_carried_ahead);
}
