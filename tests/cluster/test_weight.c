/* test_weight.c -- a client with a weight gets the same figures as one that sends every request in
 * full: throughput, percentiles and redirections within 2 per cent (docs/reference/lua.md). */
#include "sim/world/world.h"
#include "tests/support/depth.h"
#include "tests/support/fixture.h"
#include "tests/support/script_run.h"

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_weight_suite(void);

/* A run with `weight`; `during` does something to the cluster while the client works. */
static const char load[] =
    "function load(time, options, during, more) "
    "  local made = { replicas = 1, node_timeout = '5s', formed = true } "
    "  for key, value in pairs(more or {}) do made[key] = value end "
    "  local wanted = { weight = weight, mix = { set = 1, get = 1 }, keys = 'key:{1..10000}' } "
    "  for key, value in pairs(options) do wanted[key] = value end "
    "  local c = cluster(made) local shop = c:client(wanted) wait '300ms' "
    "  if during then during(c, c.n1) end "
    "  wait(time) shop:stop() wait '3s' "
    "  expect(shop.under_way == 0, 'all have ended') "
    "  report('answers', shop.acked + shop.answered) report('writes', shop.acked) "
    "  report('p50', shop.p50:ms()) report('p99', shop.p99:ms()) "
    "  report('redirections', shop.moved) "
    "  report('failed ones', shop.failed) report('stream', c.n1:offset() or 0) "
    "  return c, shop "
    "end ";

/* A node answers some 57,000 requests a second, so these three answer 171,000. */
static const struct {
    const char *row, *source;
} rows[] = {
    {"a rate of 30% of what they can do", "load('1s', { rate = 51000 })"},
    {"60%", "load('1s', { rate = 103000 })"},
    {"80%", "load('1s', { rate = 137000 })"},
    {"10 loops, nearly idle", "load('1s', { loops = 10 })"},
    {"50 loops", "load('700ms', { loops = 50 })"},
    {"400 loops, all nodes full", "load('700ms', { loops = 400 })"},
    {"one key gets a third of all",
     "load('700ms', { loops = 50, hot = { keys = 1, share = 0.3 } })"},
    {"twelve nodes", "load('400ms', { loops = 100 }, nil, { primaries = 12, replicas = 0 })"},
    {"a slow node", "load('700ms', { rate = 40000 }, function(c, node) node:slow(2) end)"},
    {"a busy node", "load('700ms', { loops = 20 }, function(c, node) "
                    "spawn(function() node:call 'DEBUG SLEEP 0.2' end) end)"},
    {"slots that move", "local _, shop = load('1s', { loops = 10 }, function(c) "
                        "c:reshard { slots = 50, to = c.n2, background = true } end) "
                        "expect(shop.moved > 0, 'some were redirected')"},
    {"a failover by hand, to a client that learns slot by slot",
     "local _, shop = load('1s', { rate = 30000, refresh = false }, function(c, node) "
     "c:replicas_of(node)[1]:failover() end) expect(shop.moved > 1000, '%d', shop.moved)"},
    {"a primary dies, and its replica takes over half a second later",
     "local _, shop = load('2s', { rate = 20000 }, function(c, node) "
     "local replica = c:replicas_of(node)[1] "
     "node:kill() wait '500ms' replica:failover { takeover = true } end) "
     "expect(shop.failed > 100, '%d have failed', shop.failed)"},
    {"the same with loops",
     "load('2s', { loops = 10 }, function(c, node) local replica = c:replicas_of(node)[1] "
     "node:kill() wait '500ms' replica:failover { takeover = true } end)"},
    {"writes alone: the replica gets the whole stream",
     "local c = load('500ms', { rate = 60000, mix = { set = 1 } }) "
     "expect(c:replicas_of(c.n1)[1]:offset() == c.n1:offset(), 'it has all') "
     "expect(c.n1:offset() > 500000, '%d bytes', c.n1:offset())"},
};

static ScriptRun run_with(const char *source, uint32_t weight)
{
    Text whole = {0};
    text_append(&whole, "weight = %u %s%s", weight, load, source);
    ScriptRun run = script_run_text(text_chars(&whole), 1);
    text_deinit(&whole);
    return run;
}

static double reported(const TraceRecord *record)
{
    char text[64];
    snprintf(text, sizeof(text), "%.*s", (int)record->u.REPORT.value.size,
             record->u.REPORT.value.chars);
    return strtod(text, NULL);
}

/* Within 2 per cent; a latency within its bin and the next one, which are 4 per cent apart; a handful
 * more or less of what is rare. */
static bool is_near(TraceText name, double a, double b)
{
    bool is_rare = name.size > 8; /* "redirections", "failed ones" */
    double more = a > b ? a : b, apart = a > b ? a - b : b - a;
    bool is_latency = name.size > 1 && name.chars[0] == 'p' && name.chars[1] <= '9';
    return apart <= (is_latency ? 0.05 : 0.02) * more + (is_rare ? 15 : 0);
}

static bool compare(const char *row, const ScriptRun *full, const ScriptRun *light)
{
    bool fine = full->status == SCRIPT_FINISHED && light->status == SCRIPT_FINISHED;
    fine = fine && script_expects(full, false) == 0 && script_expects(light, false) == 0;
    TraceRecord a, b;
    for (uint32_t i = 1; fine && script_find_record(full, TRACE_REPORT, i, &a); i++) {
        if (!script_find_record(light, TRACE_REPORT, i, &b)) return false;
        if (is_near(a.u.REPORT.name, reported(&a), reported(&b))) continue;
        fprintf(stderr, "%s: %.*s: %g in full, %g with a weight\n", row, (int)a.u.REPORT.name.size,
                a.u.REPORT.name.chars, reported(&a), reported(&b));
        fine = false;
    }
    if (full->err.text[0] || light->err.text[0])
        fprintf(stderr, "%s: %s%s\n", row, full->err.text, light->err.text);
    return fine;
}

static void a_weight_changes_no_figure(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i += test_depth(2, 1)) {
        ScriptRun full = run_with(rows[i].source, 1), light = run_with(rows[i].source, 100);
        CU_ASSERT(compare(rows[i].row, &full, &light));
        script_run_close(&full);
        script_run_close(&light);
    }
}

/* --- how many operations a cluster carries --- */

#define SERVICE 17.55e-6 /* s, of a small SET or GET */
#define WAY     150e-6

/* docs/reference/lua.md: one loop after the other; a request finds what the others have left at a node. */
static double carried(uint32_t nodes, uint32_t loops, double hot)
{
    double waiting = 0, busy = 0, each = 0;
    if (hot > 0) return 1 / SERVICE / (hot + (1 - hot) / nodes);
    for (uint32_t loop = 1; loop <= loops; loop++) {
        double took = SERVICE * (1 + waiting - busy / 2);
        each = loop / (WAY + took) / nodes;
        waiting = each * took;
        busy = each * SERVICE;
    }
    return each * nodes;
}

static void throughput_follows_the_formula(void)
{
    static const struct {
        uint32_t nodes, loops;
        double hot;
    } clusters[] = {{3, 10, 0},   {3, 30, 0},     {3, 400, 0},    {6, 60, 0},
                    {6, 1000, 0}, {12, 100, 0},   {12, 1000, 0},  {12, 1000, 0.3},
                    {100, 50, 0}, {100, 1000, 0}, {100, 1500, 0}, {100, 10000, 0}};
    for (size_t i = 0; i < ARRAY_LENGTH(clusters); i += test_depth(2, 1)) {
        Text source = {0};
        uint32_t nodes = clusters[i].nodes, loops = clusters[i].loops;
        double hot = clusters[i].hot, wanted = carried(nodes, loops, hot);
        text_append(&source,
                    "local c = cluster { primaries = %u, formed = true, "
                    "  link = { latency = '75us', jitter = '0ns' } } "
                    "local crowd = c:client { loops = %u, weight = 100, keys = 'key:{1..100000}', "
                    "  hot = { keys = 1, share = %.1f } } "
                    "wait '400ms' local before = crowd.acked wait '200ms' "
                    "report('operations', (crowd.acked - before) * 5)",
                    nodes, loops, hot);
        ScriptRun run = script_run_text(text_chars(&source), 1);
        TraceRecord record;
        bool found = script_find_record(&run, TRACE_REPORT, 1, &record);
        double measured = found ? reported(&record) : 0;
        bool fine = measured > 0.97 * wanted && measured < 1.03 * wanted;
        if (!fine)
            fprintf(stderr, "%u nodes, %u loops: %.0f, not %.0f a second %s\n", nodes, loops,
                    measured, wanted, run.err.text);
        CU_ASSERT(fine);
        script_run_close(&run);
        text_deinit(&source);
    }
}

/* --- determinism --- */

/* Six nodes, a client with a rate and one with loops, and some trouble. */
static Fixture begin_life(const FixtureConfig *config, bool long_way)
{
    Fixture fixture = fixture_open(config);
    fixture.sim->long_way = long_way;
    CU_ASSERT_TRUE(fixture_create(&fixture, 60 * SIM_SEC));
    WorkloadConfig work = workload_config_default();
    work.weight = 20;
    work.gets = 1;
    work.rate = 20000;
    fixture_workload(&fixture, fixture_client(&fixture, "stream"), "key:{1..5000}", work);
    work.rate = 0;
    work.loops = 7;
    fixture_workload(&fixture, fixture_client(&fixture, "loops"), "key:{1..900000}", work);
    fixture_run(&fixture, SIM_SEC);
    return fixture;
}

static uint64_t end_life(Fixture *fixture)
{
    fixture_kill(fixture, 0, false);
    fixture_run(fixture, 3 * SIM_SEC + 7);
    uint32_t cut = fixture_fault(fixture, 2, ~UINT64_C(2) & 255, (NetRule){.cut = true});
    fixture_run(fixture, SIM_SEC / 3);
    fixture_heal(fixture, cut);
    fixture_command(fixture, CMD_START, 0);
    fixture_command(fixture, CMD_FREEZE, 2);
    fixture_run(fixture, SIM_SEC / 7);
    fixture_command(fixture, CMD_THAW, 2);
    fixture_run(fixture, SIM_SEC);
    return trace_hash(sim_trace(fixture->sim)) ^ sim_workload_counts(fixture->sim, 1)->took_us ^
           sim_workload_counts(fixture->sim, 2)->took_us << 20;
}

static void a_run_comes_again(void)
{
    Error err = {{0}};
    for (uint8_t level = 1; level <= 2; level++) {
        FixtureConfig config = fixture_config(5, 3, 1, 1000);
        config.sim.trace_level = level;
        Fixture first = begin_life(&config, false), by_long_way = begin_life(&config, true);
        SimImage *image = sim_save(first.sim);
        uint32_t next_rule = first.next_rule;
        uint64_t hash = end_life(&first);

        CU_ASSERT_EQUAL(end_life(&by_long_way), hash);
        Sim *again = sim_replay(&config.sim, sim_trace(first.sim), sim_now(first.sim), &err);
        CU_ASSERT_PTR_NOT_NULL_FATAL(again);
        CU_ASSERT_EQUAL(trace_hash(sim_trace(again)), trace_hash(sim_trace(first.sim)));
        sim_load(first.sim, image);
        first.next_rule = next_rule;
        CU_ASSERT_EQUAL(end_life(&first), hash);

        sim_destroy(again);
        sim_image_destroy(image);
        fixture_close(&first);
        fixture_close(&by_long_way);
    }
}

static void mistakes_are_told(void)
{
    static const struct {
        const char *source, *word;
    } wrong[] = {
        {"weight = 2.5", "weight must be an integer"},
        {"weight = 10, pipeline = 5", "cannot use a pipeline"},
        {"weight = 10, mix = { mget = 1 }", "sends SET and GET only"},
        {"weight = 10 } c:ledger", "cannot track individual writes"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(wrong); i++) {
        char source[200];
        snprintf(source, sizeof(source), "local c = cluster { formed = true } c:client { %s%s",
                 wrong[i].source, strstr(wrong[i].source, "ledger") ? "()" : " }");
        script_run_refused(source, wrong[i].word);
    }
}

void test_weight_suite(void)
{
    CU_pSuite suite = CU_add_suite("clients with a weight", NULL, NULL);
    CU_add_test(suite, "a weight changes no figure", a_weight_changes_no_figure);
    CU_add_test(suite, "throughput follows the formula", throughput_follows_the_formula);
    CU_add_test(suite, "a run comes again: replay, snapshot, long way", a_run_comes_again);
    CU_add_test(suite, "mistakes are told", mistakes_are_told);
}
