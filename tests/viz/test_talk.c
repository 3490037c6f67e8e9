/* test_talk.c -- what clients ask nodes and get, on the stage: requests, copies that are late, who is
 * waited for, and machines that get no answer. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "viz/panels/stage/stage.h"

#include <CUnit/CUnit.h>

#include <math.h>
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
    "wait '10s'\n"
    "for i = 1, 20 do n1:feed(50) wait '50ms' end\n";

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

static void replica_that_is_behind_answers_with_an_old_value(void)
{
    Bench bench;
    bench_open_at(&bench, script, 40 * SIM_SEC);
    SimTime write = asked(&bench, "SET hello two", 1);

    go(&bench, write + 20 * SIM_MS);
    expect_shown(&bench, "\"SET hello two\"", 2); /* here and in the console */
    expect_shown(&bench, "\"stale: n1 has \"two\"\"", 1);
    expect_shown(&bench, " lags by ", 1);
    expect_shown(&bench, "\"offset ", 2);

    go(&bench, asked(&bench, "GET hello", 2) + 10 * SIM_MS); /* the copy is there */
    expect_shown(&bench, "\"stale: ", 0);
    expect_shown(&bench, " lags by ", 0);
    expect_shown(&bench, "\"offset ", 2);

    app_resize(&bench.app, 1280, 720, 1.5f);
    go(&bench, write + 20 * SIM_MS);
    expect_shown(&bench, "\"SET hello\"", 1);
    expect_shown(&bench, " lags by ", 1); /* a small screen says it in words, too */
    bench_close(&bench);
}

static void wait_tells_who_has_the_write(void)
{
    Bench bench;
    bench_open_at(&bench, script, 40 * SIM_SEC);
    SimTime wait = asked(&bench, "WAIT 1 5000", 1);

    go(&bench, wait + 50 * SIM_MS);
    expect_shown(&bench, "\"waiting 50.0 ms\"", 1);
    expect_shown(&bench, " does not have it yet\"", 1);
    go(&bench, wait + 120 * SIM_MS);
    expect_shown(&bench, " has it, ACK pending\"", 1);
    go(&bench, wait + 200 * SIM_MS);
    expect_shown(&bench, "\"waiting ", 0);
    go(&bench, wait + 10 * SIM_SEC); /* long ago */
    expect_shown(&bench, "\"WAIT 1 5000\"", 0);
    bench_close(&bench);
}

static void writes_without_a_client_are_counted(void)
{
    Bench bench;
    bench_open_at(&bench, script, 40 * SIM_SEC);
    SimTime begin = asked(&bench, "WAIT 1 5000", 1) + 10 * SIM_SEC;
    go(&bench, begin + SIM_SEC);
    expect_shown(&bench, " writes/s\"", 1);
    go(&bench, begin + 5 * SIM_SEC);
    expect_shown(&bench, " writes/s\"", 0);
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
    stage_plan(plan, &view->model, &view->ui, view->layout.stage);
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
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "last reply"), 0);
    draw_stage(&view, &plan, 6000);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"last reply 5.000 s ago\""), 1);
    draw_stage(&view, &plan, 59000); /* it has ended long ago */
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "last reply"), 0);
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
        CU_ASSERT_EQUAL(draw_occurs(&app.list, "\"last reply"), rows[i].silent);
    }
    app_close(&app);
}

/* The nearest that a curve of the list comes to a point. */
static float distance(const DrawList *list, const DrawItem *item, Point to)
{
    const Point *p = list->points.items + item->first;
    float nearest = 1e9f;
    for (float t = 0; t <= 1; t += 0.02f) {
        float u = 1 - t;
        float x = u * u * p[0].x + 2 * u * t * p[1].x + t * t * p[2].x;
        float y = u * u * p[0].y + 2 * u * t * p[1].y + t * t * p[2].y;
        nearest = fminf(nearest, hypotf(x - to.x, y - to.y));
    }
    return nearest;
}

/* A line under another node would seem to end there. */
static void lines_of_clients_keep_off_other_nodes(void)
{
    for (HostId to = 0; to < 6; to++) {
        Story story = served(6);
        StoryView view;
        StagePlan plan = {0};
        HostId shop = story_client(&story, "shop", "");
        story_at(&story, 1000);
        story_request(&story, shop, to, "SET a b", "+OK");
        story_view_open(&view, story.trace, 1920, 1080);
        draw_stage(&view, &plan, 1000);
        uint32_t lines = 0;
        Color color = theme_get(view.ui.theme)->text3;
        for (uint32_t i = 0; i < view.list.items.count; i++) {
            const DrawItem *item = &view.list.items.items[i];
            if (item->kind != DRAW_CURVE || item->stroke.color != color) continue;
            lines++;
            for (uint32_t node = 0; node < 6; node++) {
                const HostPlace *place = &plan.places.items[node];
                float away = distance(&view.list, item, place->at);
                if (node == to) CU_ASSERT_TRUE(away < place->radius * 2);
                if (node != to) CU_ASSERT_TRUE(away > place->radius);
            }
        }
        CU_ASSERT_EQUAL(lines, 1);
        stage_plan_deinit(&plan);
        story_view_close(&view);
        story_close(&story);
    }
}

/* The two writers of the lesson stand on their islands with what they get: OK, nothing, a refusal. */
static void split_brain_shows_its_writers(void)
{
    static const AppOptions options = {.source.seed = 1};
    static const struct {
        SimSpan after; /* the wall */
        const char *words;
    } rows[] = {{3 * SIM_SEC, "\"10/s\""}, /* the bakery */
                {3 * SIM_SEC, "\"last reply 3."},
                {9 * SIM_SEC, "\"write rejected\""},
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
        if (draw_occurs(&app.list, rows[i].words) != 1) CU_FAIL(rows[i].words);
        CU_ASSERT_TRUE(draw_occurs(&app.list, "\"bakery\"") >= 2); /* its box, and its receipt */
        CU_ASSERT_TRUE(draw_occurs(&app.list, "\"cafe\"") >= 2);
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
    CU_ADD_TEST(suite, replica_that_is_behind_answers_with_an_old_value);
    CU_ADD_TEST(suite, wait_tells_who_has_the_write);
    CU_ADD_TEST(suite, writes_without_a_client_are_counted);
    CU_ADD_TEST(suite, director_lets_a_slow_copy_be_seen);
    CU_ADD_TEST(suite, split_brain_shows_its_writers);
    CU_ADD_TEST(suite, client_without_answers_says_so);
    CU_ADD_TEST(suite, client_at_rest_misses_no_answer);
    CU_ADD_TEST(suite, lines_of_clients_keep_off_other_nodes);
}
