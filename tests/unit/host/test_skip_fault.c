/* test_skip_fault.c -- a future without one fault of its past: the script causes it, nothing happens, and what the
 * script does to mend it breaks nothing. */
#include "lua/host/script.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_skip_fault_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"      \
    "wait '1s'\n"

static const struct {
    const char *row, *script;
    CommandKind kind;
    HostId host;
    TraceType never; /* no such record */
} rows[] = {
    {"kill and restart", CLUSTER "c.n1:kill() wait '5s' c.n1:restart() wait '5s'", CMD_KILL, 0,
     TRACE_PROCESS_EXITED},
    {"a lost disk", CLUSTER "c.n1:kill() wait '1s' c.n1:wipe() c.n1:restart() wait '1s'", CMD_KILL,
     0, TRACE_PROCESS_EXITED},
    {"a frozen process", CLUSTER "c.n2:freeze() wait '5s' c.n2:thaw() wait '1s'", CMD_FREEZE, 1,
     TRACE_PROCESS_FROZEN},
    {"a cut", CLUSTER "local wall = isolate(c.n1) wait '5s' wall:heal() wait '1s'", CMD_RULE_ADD,
     HOST_NONE, TRACE_NET_RULE_ADDED},
    {"a slow node", CLUSTER "c.n1:slow(10) wait '1s' c.n1:slow(1) wait '1s'", CMD_SLOW, 0,
     TRACE_FAILED},
};

static Script *start(const char *source, ScriptSkippedFault spared)
{
    Error err = {{0}};
    ScriptOptions options = {.seed = 1, .variation = {.faults = {spared}, .fault_count = 1}};
    Script *script = script_create("spared.lua", source, strlen(source), &options, &err);
    if (!script) printf("\n  %s\n", err.text);
    CU_ASSERT_PTR_NOT_NULL_FATAL(script);
    return script;
}

static uint32_t count_records(const Script *script, TraceType type)
{
    const Trace *trace = sim_trace(script_sim((Script *)(uintptr_t)script));
    uint32_t count = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        count += record.type == type;
    }
    return count;
}

static void the_script_goes_on_without_its_fault(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Error err = {{0}};
        Script *script = start(rows[i].script, (ScriptSkippedFault){true, rows[i].kind,
                                                                    rows[i].host, .time = SIM_SEC});
        ScriptStatus status = script_run(script, 60 * SIM_SEC, &err);
        if (status != SCRIPT_FINISHED) printf("\n  %s: %s\n", rows[i].row, err.text);
        CU_ASSERT_EQUAL(status, SCRIPT_FINISHED);
        CU_ASSERT_EQUAL(count_records(script, rows[i].never), 0);
        script_destroy(script);
    }
}

/* Only the fault of that moment is left out, and only once; one given by hand is none of the script. */
static void other_faults_happen(void)
{
    static const char twice[] =
        CLUSTER "c.n1:kill() wait '2s' c.n1:restart() wait '2s' c.n1:kill()\n"
                "wait '5s'";
    Error err = {{0}};
    Script *script = start(twice, (ScriptSkippedFault){true, CMD_KILL, 0, .time = SIM_SEC});
    CU_ASSERT_EQUAL(script_run(script, 4 * SIM_SEC, &err), SCRIPT_RUNNING);
    CU_ASSERT_EQUAL(sim_host_status(script_sim(script), 0), PROCESS_RUNNING);
    CU_ASSERT_EQUAL(script_run(script, 6 * SIM_SEC, &err), SCRIPT_RUNNING);
    CU_ASSERT_EQUAL(sim_host_status(script_sim(script), 0), PROCESS_DEAD);
    script_destroy(script);

    script = start(twice, (ScriptSkippedFault){true, CMD_KILL, 0, .time = SIM_SEC});
    CU_ASSERT_EQUAL(script_run(script, 2 * SIM_SEC, &err), SCRIPT_RUNNING);
    CU_ASSERT_TRUE(script_do(script, "c.n1:kill()", &err));
    CU_ASSERT_EQUAL(sim_host_status(script_sim(script), 0), PROCESS_DEAD);
    CU_ASSERT_EQUAL(script_run(script, 4 * SIM_SEC, &err), SCRIPT_RUNNING);
    CU_ASSERT_EQUAL(sim_host_status(script_sim(script), 0), PROCESS_RUNNING); /* really restarted */
    script_destroy(script);
}

/* The normal quality of a link is set up, not injected, and a rolling restart stops its nodes by plan. */
static void only_faults_are_omitted_at_any_time(void)
{
    static const char source[] =
        "local c = cluster { primaries = 3, replicas = 1, formed = true, zones = { 'a', 'b' },\n"
        "                    zone_link = { latency = '20ms' } }\n"
        "wait '1s' c:restart_all() wait '1s' c.n1:freeze()\n"
        "zone_link('a', 'b', { latency = '3s' })\n"
        "wait '1s' c.n1:thaw() zone_link('b', 'a', { latency = '20ms' })\n"
        "c:rolling_restart()";
    static const ScriptSkippedFault none = {0},
                                    all = {true, SCRIPT_ANY_FAULT, .time = SCRIPT_ANY_TIME};
    Error err = {{0}};
    Script *faulty = start(source, none), *calm = start(source, all);

    CU_ASSERT_EQUAL(script_run(faulty, 600 * SIM_SEC, &err), SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(script_run(calm, 600 * SIM_SEC, &err), SCRIPT_FINISHED);

    CU_ASSERT_EQUAL(count_records(faulty, TRACE_ZONE_LINK_SET), 2);
    CU_ASSERT_EQUAL(count_records(calm, TRACE_ZONE_LINK_SET), 0);
    CU_ASSERT_EQUAL(count_records(calm, TRACE_PROCESS_FROZEN), 0);
    CU_ASSERT_EQUAL(count_records(calm, TRACE_PROCESS_EXITED), 6);
    script_destroy(faulty);
    script_destroy(calm);
}

void test_skip_fault_suite(void)
{
    CU_pSuite suite = CU_add_suite("a fault that is left out", NULL, NULL);
    CU_add_test(suite, "the script goes on", the_script_goes_on_without_its_fault);
    CU_add_test(suite, "other faults", other_faults_happen);
    CU_add_test(suite, "all faults", only_faults_are_omitted_at_any_time);
}
