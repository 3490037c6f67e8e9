/* test_large_failure.c -- the work of a frame stays bounded in a mass failure. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"

#include <CUnit/CUnit.h>

void test_large_failure_suite(void);

#define RECORDS_A_FRAME 10000U /* the limit in viz/app/run.c */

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
    Trace *trace = broadcast(3 * RECORDS_A_FRAME);
    app.source = (Source){.trace = trace, .status = SCRIPT_FINISHED};
    app_start(&app, &options);
    run_open(&app);
    run_complete(&app);
    app.ui.speed_permille = 1000;

    for (uint32_t frames = 1; frames <= 3; frames++) {
        CU_ASSERT_FALSE(app.ui.paused);
        run_pass_time(&app, 16, NULL);
        CU_ASSERT_EQUAL(app.time, SIM_MS);
        CU_ASSERT_EQUAL(app.model.state.flights.of_kind[MSG_FAIL], frames * RECORDS_A_FRAME);
    }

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
    Wall wall = {.milliseconds = read_clock, .state = &clock, .spare_ms = 10};
    bench_open_at(&bench,
                  "cluster { primaries = 3, formed = true }:client { rate = 50000 }\nwait '10s'\n",
                  SIM_SEC);
    run_continue(&bench.app);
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

void test_large_failure_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: large failures", NULL, NULL);
    CU_ADD_TEST(suite, a_moment_with_too_many_records_is_shown_in_parts);
    CU_ADD_TEST(suite, a_slow_simulator_slows_virtual_time_and_not_the_frames);
}
