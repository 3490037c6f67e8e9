/* test_action_commands.c -- the command that a button prints has the button's effect when it is typed. */
#include "sim/trace/record.h"
#include "tests/viz/live_bench.h"
#include "viz/app/actions.h"
#include "viz/app/live_run.h"

#include <CUnit/CUnit.h>

void test_action_commands_suite(void);

enum { N1, N2, N3, N4, N5, N6, N7 };

static void open_cluster(Bench *bench, const char *script)
{
    bench_open(bench, script);
    source_run(&bench->app.source, SIM_SEC);
    run_continue(&bench->app);
}

static void run_on(App *app)
{
    source_run(&app->source, source_end(&app->source) + 8 * SIM_SEC);
    live_show_present(app);
}

static void click_and_type(App *clicked, App *typed, RunCommand command)
{
    uint64_t seq = trace_count(clicked->source.trace);
    uint32_t printed = 0;
    run_act(clicked, command);
    while (++seq <= trace_count(clicked->source.trace)) {
        TraceRecord record;
        trace_get(clicked->source.trace, seq, &record);
        if (record.type != TRACE_TERMINAL) continue;
        TraceText text = record.u.TERMINAL.text;
        printed += hand_enter(typed, (Slice){text.chars, text.size}, HOST_NONE);
    }
    CU_ASSERT_EQUAL(printed, 1);
    run_on(clicked);
    run_on(typed);
}

static void assert_same_cluster(const Model *a, const Model *b)
{
    CU_ASSERT_EQUAL_FATAL(a->hosts.count, b->hosts.count);
    for (uint32_t host = 0; host < a->hosts.count; host++) {
        CU_ASSERT_EQUAL(a->state.hosts.items[host].status, b->state.hosts.items[host].status);
        CU_ASSERT_EQUAL(a->hosts.items[host].is_primary, b->hosts.items[host].is_primary);
        CU_ASSERT_EQUAL(a->hosts.items[host].slot_count, b->hosts.items[host].slot_count);
    }
}

static void compare(const char *script, const RunCommand *commands, size_t count,
                    uint32_t slots_of_n7)
{
    Bench clicked;
    Bench typed;
    open_cluster(&clicked, script);
    open_cluster(&typed, script);
    for (size_t i = 0; i < count; i++) {
        click_and_type(&clicked.app, &typed.app, commands[i]);
        assert_same_cluster(&clicked.app.model, &typed.app.model);
    }
    CU_ASSERT_EQUAL(typed.app.model.hosts.items[N7].slot_count, slots_of_n7);
    bench_close(&clicked);
    bench_close(&typed);
}

static void faults_and_failovers_on_one_ip_address(void)
{
    static const RunCommand commands[] = {{RUN_CRASH, N4, 0},      {RUN_RESTART, N4, 0},
                                          {RUN_RESTART, N4, 0},    {RUN_FREEZE, N6, 0},
                                          {RUN_FREEZE, N6, 0},     {RUN_ADD_NODE, HOST_NONE, 0},
                                          {RUN_REPLICATE, N7, N1}, {RUN_FAIL_OVER, N1, N7}};
    compare("local c = cluster { primaries = 3, replicas = 1, formed = true, ip = '127.0.0.1', "
            "port = 7000 }",
            commands, ARRAY_LENGTH(commands), 5461);
}

static void scaling_out_on_several_ip_addresses(void)
{
    static const RunCommand commands[] = {
        {RUN_ADD_NODE, HOST_NONE, 0}, {RUN_REBALANCE, HOST_NONE, 0}, {RUN_CRASH, N4, 0}};
    compare("local c = cluster { primaries = 3, replicas = 1, formed = true }", commands,
            ARRAY_LENGTH(commands), 4096);
}

static void a_refused_action_prints_nothing_and_undo_takes_one_step(void)
{
    Bench bench;
    open_cluster(&bench, "local c = cluster { primaries = 3, formed = true }");
    bench_command(&bench, RUN_CRASH, N1);
    bench_command(&bench, RUN_CRASH, N1);
    CU_ASSERT_EQUAL(status(&bench, N1), PROCESS_DEAD);

    bench_undo(&bench);

    CU_ASSERT_EQUAL(bench.app.source.by_hand.count, 0);
    bench_close(&bench);
}

void test_action_commands_suite(void)
{
    CU_pSuite suite = CU_add_suite("action commands", NULL, NULL);
    CU_ADD_TEST(suite, faults_and_failovers_on_one_ip_address);
    CU_ADD_TEST(suite, scaling_out_on_several_ip_addresses);
    CU_ADD_TEST(suite, a_refused_action_prints_nothing_and_undo_takes_one_step);
}
