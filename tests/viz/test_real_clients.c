/* test_real_clients.c -- programs outside the simulator in the side panel, and what a person can do to a run that has
 * such clients. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/live_bench.h"
#include "tests/viz/story.h"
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
    story_view_tab(&view, DOCK_INSPECTOR, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"shop\""), 1); /* in the list of hosts */
    view.ui.selected = REAL_FIRST;
    story_view_tab(&view, DOCK_INSPECTOR, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"5 waiting for 2.0 s\""), 1);
    CU_ASSERT_TRUE(draw_text_at(&view.list, "GET b").y < draw_text_at(&view.list, "GET a").y);
    story_view_close(&view);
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
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), ":add_node(node {"));
    CU_ASSERT_EQUAL(bench.app.model.state.hosts.count, 7);

    type(&bench, "yk \"1\" \\");
    press(&bench, KEY_BACKSPACE);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&bench.app.run.screen.caption.event), "Note: k"));
    press(&bench, KEY_RETURN);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "say \"k \\\"1\\\" \"\n"));
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_RUNNING); /* k was a letter */
    type(&bench, "ya");
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_PTR_NULL(strstr(said(&bench), "say \"a\""));

    live_bench_click(&bench, RUN_ADD_NODE, 0);
    live_bench_pass(&bench, 0);
    CU_ASSERT_EQUAL(bench.app.model.state.hosts.count, 8);
    bench_close(&bench);
}

/* Real clients have no other future, and no other time than ours. */
static void a_served_run_is_not_carried_ahead(void)
{
    static const uint32_t keys[] = {']', '+', KEY_RIGHT, KEY_PAGE_DOWN};
    Bench bench;
    bench_open_at(&bench, script, 2 * SIM_SEC);
    bench.app.ui.is_served = true;
    for (size_t i = 0; i < ARRAY_LENGTH(keys); i++) {
        press(&bench, keys[i]);
        CU_ASSERT_EQUAL(source_end(&bench.app.source), 2 * SIM_SEC);
    }
    CU_ASSERT_EQUAL(bench.app.ui.speed_permille, 0);
    run_seek(&bench.app, SIM_SEC);
    bench.app.ui.paused = true;
    press(&bench, ' ');
    CU_ASSERT_EQUAL(bench.app.time, 2 * SIM_SEC);
    CU_ASSERT_FALSE(bench.app.ui.paused);
    bench_close(&bench);
}

/* Of the replies of n1, a quarter are errors. n2 has replied once, and then no more. */
static void the_marks_of_real_requests_follow_the_recorded_counts(void)
{
    Bench bench;
    uint32_t marks[2][CLIENT_LOST + 1] = {{0}};
    bench_open_at(&bench, script, SIM_SEC);
    const ProtocolLayer *layer = &bench.app.run.screen.protocol;
    const RealClients counts[] = {
        {.connections = 1, .answers = 400, .errors = 100}, {.connections = 1, .answers = 1}, {0}};
    for (uint32_t i = 0; i < ARRAY_LENGTH(counts); i++) {
        Command command = {
            .kind = CMD_REAL_CLIENTS, .host = i > 0, .u.real = counts[i], .text = slice_of("app")};
        Error err = {{0}};
        if (i == 2) go(&bench, 2 * SIM_SEC);
        CU_ASSERT(sim_submit(script_sim(bench.app.source.script), &command, NULL, &err));
    }
    for (SimTime time = 2 * SIM_SEC; time < 5 * SIM_SEC; time += 100 * SIM_MS) {
        go(&bench, time);
        for (uint32_t i = 0; i < layer->requests.count; i++) {
            const DrawnRequest *mark = &layer->requests.items[i];
            CU_ASSERT_FATAL(mark->client == REAL_FIRST && mark->node < 2);
            CU_ASSERT(mark->node == 0 || time < 3 * SIM_SEC);
            marks[mark->node][mark->end]++;
        }
    }
    CU_ASSERT(marks[0][CLIENT_ERROR] > 0 && marks[0][CLIENT_OK] > 2 * marks[0][CLIENT_ERROR]);
    CU_ASSERT(marks[1][CLIENT_OK] > 0 && marks[1][CLIENT_ERROR] == 0);
    bench_close(&bench);
}

void test_real_clients_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: real clients", NULL, NULL);
    CU_ADD_TEST(suite, the_inspector_lists_trouble_first);
    CU_ADD_TEST(suite, the_marks_of_real_requests_follow_the_recorded_counts);
    CU_ADD_TEST(suite, a_node_is_added_and_a_remark_is_made);
    CU_ADD_TEST(suite, a_served_run_is_not_carried_ahead);
}
