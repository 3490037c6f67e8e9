/* test_large_failure.c -- the work of a frame stays bounded in a mass failure (docs/internals/view.md §8, §10). */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/stage_bench.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_large_failure_suite(void);

/* --- the stage --- */

static bool has_text(const DrawList *list, const char *part)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind == DRAW_TEXT && strstr(list->chars.items + item->first, part)) return true;
    }
    return false;
}

static void open_large(StageBench *bench)
{
    stage_bench_init(bench, 300, 0, (Rect){0, 0, 1050, 680});
    stage_bench_create(bench, 150);
}

static void draw(StageBench *bench)
{
    stage_bench_plan(bench);
    stage_bench_draw(bench);
}

static void send_fails(StageBench *bench, uint32_t count)
{
    Model *model = &bench->model;
    for (uint32_t i = model->state.flights.count; i < count; i++) {
        FlightState flight = {.msg = i + 1, .kind = MSG_FAIL, .rare = true, .sent = model->time};
        flight.from = (HostId)(i / 299 % 300);
        flight.to = (HostId)((flight.from + 1 + i % 299) % 300);
        flight.due = model->time + SIM_MS;
        flights_add(NULL, &model->state.flights, flight);
    }
}

static void of_very_many_messages_a_sample_is_drawn(void)
{
    StageBench bench;
    open_large(&bench);
    draw(&bench);
    uint32_t none = bench.list.items.count;
    send_fails(&bench, 150);
    draw(&bench);
    uint32_t few = bench.list.items.count - none;
    CU_ASSERT_TRUE(few >= 150);
    CU_ASSERT_FALSE(has_text(&bench.list, "sample"));

    send_fails(&bench, 3000);
    draw(&bench);

    uint32_t many = bench.list.items.count - none;
    CU_ASSERT_TRUE(many > few / 2 && many < few * 2);
    CU_ASSERT_TRUE(has_text(&bench.list, "a sample of 3000 messages"));
    stage_bench_deinit(&bench);
}

/* --- playing --- */

/* At 1 ms, the last moment of the trace, one of two hosts sends `count` messages. */
static Trace *broadcast(uint32_t count)
{
    TraceHeader header = {.level = 1};
    Trace *trace = trace_create(NULL, &header);
    TraceRecord host = {.type = TRACE_HOST_ADDED};
    for (; host.host < 2; host.host++) {
        host.u.HOST_ADDED.name = trace_text(host.host == 0 ? "n1" : "n2");
        trace_append(trace, &host);
    }
    for (uint32_t i = 0; i < count; i++) {
        TraceRecord sent = {.time = SIM_MS, .host = 0, .type = TRACE_MSG_SENT};
        sent.u.MSG_SENT = (TraceMSG_SENT){.msg = i + 1, .to = 1, .kind = MSG_FAIL, .rare = true};
        trace_append(trace, &sent);
    }
    return trace;
}

static void a_moment_with_too_many_records_is_shown_in_parts(void)
{
    static const AppOptions options = {0};
    static App app;
    Trace *trace = broadcast(3 * PLAY_RECORDS_MAX);
    app.source = (Source){.trace = trace, .status = SCRIPT_FINISHED};
    app_start(&app, &options);
    app.director = false;

    for (uint32_t frames = 1; frames <= 3; frames++) {
        CU_ASSERT_FALSE(app.ui.paused);
        play_advance(&app, 16);
        CU_ASSERT_EQUAL(app.time, SIM_MS);
        CU_ASSERT_EQUAL(app.model.state.flights.of_kind[MSG_FAIL], frames * PLAY_RECORDS_MAX);
    }

    CU_ASSERT_TRUE(app.ui.paused);
    app_close(&app);
    trace_destroy(trace);
}

typedef struct Clock {
    uint64_t now, step;
} Clock;

static uint64_t read_clock(void *state)
{
    Clock *clock = state;
    return clock->now += clock->step;
}

/* Returns the virtual time that a live run gains in a frame, 100 ms after the last, if a clock read takes `step`. */
static SimSpan gain_of_turn(uint64_t step)
{
    Bench bench;
    Clock clock = {.step = step};
    Wall wall = {.milliseconds = read_clock, .state = &clock};
    bench_open_at(&bench, "cluster { primaries = 3, formed = true }\nwait '10s'\n", SIM_SEC);
    bench.app.ui.paused = bench.app.director = false;
    wall_start(&wall, &bench.app);
    clock.now += 100;
    play_turn(&bench.app, &wall);
    SimSpan gain = bench.app.time - SIM_SEC;
    bench_close(&bench);
    return gain;
}

static void a_slow_simulator_slows_virtual_time_and_not_the_frames(void)
{
    SimSpan slow = gain_of_turn(4);
    CU_ASSERT_EQUAL(gain_of_turn(0), 100 * SIM_MS);
    CU_ASSERT_TRUE(slow > 0 && slow < 50 * SIM_MS);
}

/* Does the director slow down during the three seconds after `count` of 80 primaries have crashed? */
static bool slows_down(uint32_t count)
{
    Bench bench;
    Text script = {0};
    bool has_slowed = false;
    text_append(&script,
                "local c = cluster { primaries = 80, node_timeout = '500ms', formed = true }\n"
                "for i = 1, %u do c[i]:kill() end\nwait '3s'\n",
                count);
    bench_open(&bench, text_chars(&script));
    bench.app.ui.paused = false;
    while (!bench.app.ui.paused && !has_slowed) {
        play_advance(&bench.app, 50);
        has_slowed = bench.app.slow_pace > 0;
    }
    bench_close(&bench);
    text_deinit(&script);
    return has_slowed;
}

static void the_director_follows_no_message_in_a_mass_failure(void)
{
    CU_ASSERT_TRUE(slows_down(2));
    CU_ASSERT_FALSE(slows_down(35));
}

void test_large_failure_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: large failures", NULL, NULL);
    CU_ADD_TEST(suite, of_very_many_messages_a_sample_is_drawn);
    CU_ADD_TEST(suite, a_moment_with_too_many_records_is_shown_in_parts);
    CU_ADD_TEST(suite, a_slow_simulator_slows_virtual_time_and_not_the_frames);
    CU_ADD_TEST(suite, the_director_follows_no_message_in_a_mass_failure);
}
