/* test_fault.c -- sim/trace/fault.h on real runs: what starts and ends a fault, its texts, and which fault a failover
 * is measured from. */
#include "sim/trace/fault.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/trace/state/state.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

/* The script starts at 5 s, on three primaries n1-n3 with one replica each. */
static ScriptRun run_cluster(const char *script)
{
    Text source = {0};
    text_append(&source,
                "c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true } "
                "wait '5s' %s",
                script);
    ScriptRun run = script_run_whole(text_chars(&source), 1);
    text_deinit(&source);
    return run;
}

static const Trace *trace_of(const ScriptRun *run)
{
    return sim_trace(script_sim(run->script));
}

static void expect_text(const char *got, const char *want)
{
    if (strcmp(got, want) != 0) printf("got \"%s\", want \"%s\"\n", got, want);
    CU_ASSERT_STRING_EQUAL(got, want);
}

static void expect_line(const Trace *trace, uint64_t seq, const char *want)
{
    TraceState state;
    TraceRecord record;
    Text line = {0};
    state_init(&state, NULL);
    trace_state_at(trace, seq - 1, &state);
    trace_get(trace, seq, &record);
    trace_record_text(&record, &state, &line);
    expect_text(text_chars(&line) + strlen("5.000 "), want);
    text_deinit(&line);
    state_deinit(&state);
}

static void each_fault_has_a_start_an_end_and_its_texts(void)
{
    static const struct {
        const char *start, *end, *label, *starts, *ends;
    } rows[] = {
        {"c.n6:kill()", "c.n6:restart()", "n6 killed", "n6 is killed (kill -9)",
         "n6 starts as n6 from its disk"},
        {"c.n6:power_off()", "c.n6:restart()", "n6 lost power", "n6 loses power",
         "n6 starts as n6 from its disk"},
        {"c.n6:freeze()", "c.n6:thaw()", "n6 frozen", "n6 freezes (SIGSTOP)",
         "n6 resumes (SIGCONT)"},
        {"c.n6:slow(2.05)", "c.n6:slow(1)", "n6 slowed ×2.05", "n6 is slowed by a factor of 2.05",
         "n6 runs at normal speed again"},
        {"c.n6:fill_disk()", "c.n6:free_disk()", "n6 disk full", "n6 has a full disk",
         "n6 has free disk space again"},
        {"c.n6:slow_disk(40)", "c.n6:slow_disk(1)", "n6 disk slowed ×40",
         "n6 has a disk that is 40 times slower", "n6 has a disk of normal speed again"},
        {"c.n6:set_clock { behind = '20s' }", "c.n6:set_clock()", "n6 clock -20 s",
         "n6 has a clock that is 20 s behind", "n6 has the correct time again"},
        {"cut(c.n2, c.n5)", "heal()", "cut: n2 | n5",
         "the network is cut: n2 on one side, n5 on the other",
         "the network heals: n2 can reach n5 again"},
        {"isolate(c.n1)", "heal()", "cut: n1 | n2-n6",
         "the network is cut: n1 on one side, n2-n6 on the other",
         "the network heals: n1 can reach n2-n6 again"},
        {"firewall(c.n2, { port = 'bus' })", "heal()", "bus port closed: n2",
         "a firewall closes the bus port of n2", "the bus port of n2 is open again"},
        {"link(c.n1, { c.n2, c.n4 }, { latency = '80ms', loss = '0.5%' })", "heal()",
         "loss 0.5%: n1 | n2 n4",
         "the link from n1 to n2 and n4 degrades in both directions: loss 0.5%, latency +80 ms",
         "the link from n1 to n2 and n4 is restored in both directions"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text script = {0};
        text_append(&script, "%s wait '1s' %s wait '100ms'", rows[i].start, rows[i].end);
        ScriptRun run = run_cluster(text_chars(&script));
        const Trace *trace = trace_of(&run);
        FaultList faults = {0};
        Metrics *metrics = metrics_create();

        for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
            TraceRecord record;
            trace_get(trace, seq, &record);
            faults_read(&faults, &record);
        }
        metrics_read(metrics, trace);

        uint32_t count = 0;
        const Annotation *bar = metrics_annotations(metrics, &count);
        CU_ASSERT_TRUE_FATAL(faults.all.count == 1 && count == 1);
        SIM_ASSERT(faults.all.items !=
                   NULL); /* the analyzer does not know that CUnit has stopped */
        const Fault *fault = faults.all.items;
        CU_ASSERT_EQUAL(fault->from, 5 * SIM_SEC);
        CU_ASSERT_EQUAL_FATAL(fault->to / (100 * SIM_MS), 60); /* a restart takes some ms */
        CU_ASSERT_TRUE(bar->from == fault->from && bar->to == fault->to);
        expect_text(bar->text, rows[i].label);
        expect_line(trace, fault->seq, rows[i].starts);
        expect_line(trace, fault->end_seq, rows[i].ends);
        metrics_destroy(metrics);
        faults_deinit(&faults);
        script_run_close(&run);
        text_deinit(&script);
    }
}

static void a_failover_is_measured_from_its_cause(void)
{
    static const struct {
        const char *script;
        SimTime cause;
    } rows[] = {
        /* An earlier fault of another node is not the cause. */
        {"c.n6:kill() wait '5s' c.n1:slow(1000) c.n1:call('EVAL', 'for i = 1, 50000 do end', '0')",
         10 * SIM_SEC},
        /* A later fault is not the cause, nor is the end of a fault. */
        {"c.n1:kill() wait '1s' c.n6:kill()", 5 * SIM_SEC},
        {"c.n1:power_off() wait '1s' c.n6:fill_disk() c.n5:set_clock { ahead = '1ms' }",
         5 * SIM_SEC},
        {"c.n1:freeze() wait '1s' link(c.n2, c.n3, { latency = '1ms' }) c.n5:slow(2)", 5 * SIM_SEC},
        {"c.n1:slow(2) wait '1s' isolate(c.n1) wait '500ms' c.n1:slow(1)", 6 * SIM_SEC},
        /* A fault of the primary that ended in time is not the cause. */
        {"c.n1:freeze() wait '100ms' c.n1:thaw() wait '2900ms' c.n1:kill()", 8 * SIM_SEC},
        {"isolate(c.n1) wait '900ms' c.n1:kill()", 5 * SIM_SEC},
        {"link(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 }, { latency = '5s' }) wait '1s' "
         "c.n6:fill_disk()",
         5 * SIM_SEC},
        {"link(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 }, { loss = '100%' }) wait '1s' "
         "c.n6:fill_disk()",
         5 * SIM_SEC},
        /* A manual failover counts from the arrival of its command. */
        {"c.n6:kill() wait '1s' c.n1:kill() c.n4:call('CLUSTER', 'FAILOVER', 'FORCE')",
         6 * SIM_SEC + 150 * SIM_US},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        TraceRecord won;
        Text script = {0};
        text_append(&script, "%s wait '5s'", rows[i].script);
        ScriptRun run = run_cluster(text_chars(&script));

        Metrics *metrics = metrics_create_totals();
        metrics_read(metrics, trace_of(&run));
        const Failovers *failovers = &metrics_facts(metrics)->failovers;

        bool is_right = script_find_record(&run, TRACE_ELECTION_WON, 1, &won) &&
                        failovers->promotions.count > 0 &&
                        failovers->promotions.items[0].time == won.time &&
                        failovers->promotions.items[0].began == rows[i].cause;
        metrics_destroy(metrics);
        if (!is_right) printf("wrong failover time: %s\n", rows[i].script);
        CU_ASSERT_TRUE(is_right);
        script_run_close(&run);
        text_deinit(&script);
    }
}

void test_fault_suite(void);
void test_fault_suite(void)
{
    CU_pSuite suite = CU_add_suite("faults", NULL, NULL);
    CU_ADD_TEST(suite, each_fault_has_a_start_an_end_and_its_texts);
    CU_ADD_TEST(suite, a_failover_is_measured_from_its_cause);
}
