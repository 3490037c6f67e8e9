/* test_talk.c -- requests on the stage: commands, replicas that lag, and clients that get no reply. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "viz/panels/stage/stage.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_talk_suite(void);

/* A replica whose copy needs 80 ms; what is asked stands here in its order. */
static const char script[] =
    "title 'Try'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '5s' }\n"
    "c:create()\n"
    "local n1 = c:owner(866)\n"
    "local copy = c:replicas_of(n1)[1]\n"
    "wait_until(function() return copy:replication() == 'connected' and copy:offset() > 0 end, "
    "'60s')\n"
    "local writer, reader = n1:connect(), copy:connect()\n"
    "reader:call 'READONLY'\n"
    "writer:call('SET', 'hello', 'one')\n"
    "wait '1s'\n"
    "link(n1, copy, { latency = '80ms' })\n"
    "writer:call('SET', 'hello', 'two')\n"
    "reader:call('GET', 'hello')\n"
    "wait '100ms'\n"
    "reader:call('GET', 'hello')\n"
    "wait '900ms'\n"
    "writer:call('SET', 'hello', 'three')\n"
    "writer:call 'WAIT 1 5000'\n"
    "wait '11s'\n";

/* When the command line was asked for the n-th time. */
static SimTime asked(const Bench *bench, const char *line, uint32_t nth)
{
    const Trace *trace = bench->app.source.trace;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_CALL_SENT) continue;
        TraceText command = record.u.CALL_SENT.command;
        bool is_it = command.size == strlen(line) && memcmp(command.chars, line, command.size) == 0;
        if (is_it && --nth == 0) return record.time;
    }
    CU_FAIL_FATAL(line);
    return 0;
}

static void expect_shown(const Bench *bench, const char *words, uint32_t count)
{
    if (draw_occurs(&bench->app.list, words) != count) CU_FAIL(words);
}

/* The figure draws the operator's last command for some seconds. */
static void commands_are_drawn_with_their_replies(void)
{
    Bench bench;
    bench_open_at(&bench, script, 40 * SIM_SEC);
    SimTime wait = asked(&bench, "WAIT 1 5000", 1);
    app_resize(&bench.app, 1280, 720, 1.5f); /* without the dock */

    go(&bench, asked(&bench, "GET hello", 1) + 20 * SIM_MS);
    expect_shown(&bench, "\"GET hello\"", 1);
    expect_shown(&bench, "\"one\"", 1); /* the replica is behind */
    go(&bench, wait + 50 * SIM_MS);
    expect_shown(&bench, "\"WAIT 1 5000\"", 1);
    go(&bench, wait + 10 * SIM_SEC);
    expect_shown(&bench, "\"WAIT 1 5000\"", 0);
    bench_close(&bench);
}

static void replica_that_falls_behind_has_a_note(void)
{
    static const char lagging[] =
        "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
        "c:client { name = 'shop', rate = 100, keys = 'hello' }\n"
        "wait '5s'\n"
        "link(c.n1, c:replicas_of(c.n1)[1], { latency = '2s' })\n"
        "wait '3s'\n";
    Bench bench;
    bench_open_at(&bench, lagging, 4900 * SIM_MS);
    expect_shown(&bench, " bytes behind", 0);
    go(&bench, 7 * SIM_SEC);
    expect_shown(&bench, " bytes behind", 1);
    bench_close(&bench);
}

/* A copy that flies for 80 ms could not be seen at its speed; the director gives it time. */
static void director_lets_a_slow_copy_be_seen(void)
{
    Bench bench;
    bench_open_at(&bench, script, 40 * SIM_SEC);
    SimTime write = asked(&bench, "SET hello two", 1);
    uint32_t frames[2] = {0};
    for (int with = 0; with < 2; with++) {
        go(&bench, write - SIM_MS);
        bench.app.ui.paused = false;
        bench.app.director = with == 1;
        for (; bench.app.time < write + 80 * SIM_MS && frames[with] < 1000; frames[with]++) {
            play_advance(&bench.app, 16);
            frame(&bench);
        }
    }
    CU_ASSERT_TRUE(frames[0] < 10);
    CU_ASSERT_TRUE(frames[1] > 40);
    bench_close(&bench);
}

/* --- machines of clients --- */

static Story served(uint32_t nodes)
{
    Story story = story_open_plain(nodes, 5000);
    story_owner(&story, 0, "0-16383", 1);
    story_states(&story, STATE_OK);
    return story;
}

static void draw_stage(StoryView *view, StagePlan *plan, uint64_t ms)
{
    story_view_seek(view, ms * SIM_MS);
    stage_plan(plan, &view->model, &view->ui, view->layout.stage, &view->metrics);
    scene_stage(&view->list, &view->model, &view->ui, plan, view->layout.stage, &view->metrics);
}

static void client_without_answers_says_so(void)
{
    Story story = served(6);
    StoryView view;
    StagePlan plan = {0};
    HostId shop = story_client(&story, "shop", "");
    story_at(&story, 1000);
    story_request(&story, shop, 0, "SET a b", "+OK");
    story_at(&story, 1400);
    story_request(&story, shop, 0, "SET a c", "");
    story_at(&story, 60000);
    story_view_open(&view, story.trace, 1920, 1080);
    draw_stage(&view, &plan, 1500);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "no reply for"), 0);
    draw_stage(&view, &plan, 6000);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"no reply for 5 s\""), 1);
    draw_stage(&view, &plan, 59000); /* it has ended long ago */
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "no reply for"), 0);
    stage_plan_deinit(&plan);
    story_view_close(&view);
    story_close(&story);
}

/* Whoever asks nothing misses no answer. */
static void client_at_rest_misses_no_answer(void)
{
    static const char rest[] =
        "local c = cluster { primaries = 3, node_timeout = '15s' }\n"
        "c:create()\n"
        "local works = c:client { name = 'works', rate = 10, keys = 'a' }\n"
        "local stopped = c:client { name = 'stopped', rate = 10, keys = 'b' }\n"
        "local ready = c:client { name = 'ready', rate = 10, keys = 'c', limit = 20 }\n"
        "local said = c:client { name = 'said', rate = 10, keys = 'd', limit = 1 }\n"
        "wait '3s'\n"
        "stopped:stop()\n"
        "said:set('d', 'e')\n"
        "wait '100ms'\n"
        "for _, each in ipairs(c.nodes) do each:freeze() end\n"
        "wait '4s'\n"
        "stopped:go()\n"
        "wait '1s'\n";
    static const AppOptions options = {.source = {.seed = 1}};
    static const struct {
        SimTime at;
        uint32_t silent;
    } rows[] = {{8 * SIM_SEC, 1}, {10 * SIM_SEC, 2}};
    App app = {0};
    Error err = {{0}};
    TextMetrics metrics = draw_metrics_plain();
    CU_ASSERT_TRUE_FATAL(
        source_open_script(&app.source, "rest.lua", rest, strlen(rest), &options.source, &err));
    app_start(&app, &options);
    app_resize(&app, 1920, 1080, 1);
    app.ui.paused = true;
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        source_run(&app.source, rows[i].at);
        play_jump(&app, rows[i].at);
        app_frame(&app, &metrics);
        CU_ASSERT_EQUAL(draw_occurs(&app.list, "\"no reply for"), rows[i].silent);
    }
    app_close(&app);
}

/* The two writers of the lesson stand on their islands with what they get: OK, nothing, a refusal. */
static void split_brain_shows_its_writers(void)
{
    static const AppOptions options = {.source.seed = 1};
    static const struct {
        SimSpan after; /* the wall */
        const char *words;
    } rows[] = {{3 * SIM_SEC, "\"10/s\""}, /* the bakery */
                {3 * SIM_SEC, "\"no reply for "},
                {9 * SIM_SEC, "\"refuses requests\""},
                {14 * SIM_SEC, "\"10/s\""}}; /* the cafe */
    App app;
    Error err = {{0}};
    TextMetrics metrics = draw_metrics_plain();
    bool ok = app_open(&app, "tests/viz/scenarios/split-brain.lua", &options, &err);
    CU_ASSERT_TRUE_FATAL(ok);
    app_resize(&app, 1920, 1080, 1);
    app.ui.paused = true;
    source_run(&app.source, 30 * SIM_SEC);
    play_jump(&app, 30 * SIM_SEC);
    SimTime wall = model_cut_since(&app.model);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        play_jump(&app, wall + rows[i].after);
        app_frame(&app, &metrics);
        if (draw_occurs(&app.list, rows[i].words) != 1) {
            printf("\n  %s", rows[i].words);
            CU_FAIL("missing words");
        }
        CU_ASSERT_TRUE(draw_occurs(&app.list, "\"bakery") >= 2); /* its laptop, and its receipt */
        CU_ASSERT_TRUE(draw_occurs(&app.list, "\"cafe") >= 2);
    }
    app.ui.selected = app_find_host(&app, "bakery"); /* the Inspector lists what it got */
    app_frame(&app, &metrics);
    CU_ASSERT_TRUE(draw_occurs(&app.list, "\"SET {hello}:bakery:") > 4);
    CU_ASSERT_TRUE(draw_occurs(&app.list, "\"refused\"") > 4);
    app_close(&app);
}

void test_talk_suite(void)
{
    CU_pSuite suite = CU_add_suite("stage: what clients say", NULL, NULL);
    CU_ADD_TEST(suite, commands_are_drawn_with_their_replies);
    CU_ADD_TEST(suite, replica_that_falls_behind_has_a_note);
    CU_ADD_TEST(suite, director_lets_a_slow_copy_be_seen);
    CU_ADD_TEST(suite, split_brain_shows_its_writers);
    CU_ADD_TEST(suite, client_without_answers_says_so);
    CU_ADD_TEST(suite, client_at_rest_misses_no_answer);
}
