/* test_metrics.c -- the measures of a run beside counts that are made in another way. */
#include "sim/analysis/metrics/metrics.h"
#include "sim/analysis/facts/stretches.h"
#include "sim/analysis/metrics/tally.h"
#include "sim/base/bins.h"
#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "sim/base/rng.h"
#include "sim/trace/record.h"
#include "tests/support/script_run.h"
#include "tests/support/trace_random.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_metrics_suite(void);

/* --- the parts --- */

static void a_time_read_off_its_bin_is_near(void)
{
    Rng rng = rng_derive(1, "bins", 0);
    uint32_t last = 0;
    for (SimSpan span = 1024; span < (SimSpan)1 << 40; span += 1 + span / 999) {
        uint32_t bin = bin_of(span);
        CU_ASSERT_TRUE(bin == last || bin == last + 1 || last == 0);
        last = bin;
    }
    for (int i = 0; i < 100000; i++) {
        SimSpan span = 1024 + (rng_next(&rng) >> (24 + rng_below(&rng, 30)));
        if (span >> 40 != 0) continue;
        SimSpan middle = bin_middle(bin_of(span));
        SimSpan off = middle > span ? middle - span : span - middle;
        CU_ASSERT_TRUE(off * 1000 <= span * 4);
    }
    CU_ASSERT_EQUAL(bin_of(0), 0);
    CU_ASSERT_EQUAL(bin_of(UINT64_MAX), BIN_COUNT - 1);
}

/* A tally that may keep few counts joins its ticks; the sums stay. */
static void a_tally_that_is_full_loses_no_count(void)
{
    enum { KEYS = 50 };
    Rng rng = rng_derive(2, "tally", 0);
    Tally tally, peaks;
    uint64_t sums[KEYS] = {0}, highest[KEYS] = {0};
    TallyCounts counts = {0}, spare = {0};
    tally_init(&tally, TALLY_SUM);
    tally_init(&peaks, TALLY_PEAK);
    tally.counts_max = peaks.counts_max = 3000;
    SimTime time = 0;
    for (int i = 0; i < 200000; i++) {
        uint32_t key = rng_below(&rng, KEYS);
        uint64_t count = rng_below(&rng, 1000000);
        time += rng_below(&rng, 3 * 1000 * 1000);
        sums[key] += count;
        if (count > highest[key]) highest[key] = count;
        tally_add(&tally, time, key << 12, count);
        tally_add(&peaks, time, key << 12, count);
    }
    tally_settle(&tally);
    tally_settle(&peaks);
    CU_ASSERT_TRUE(tally.tick > TALLY_TICK);
    CU_ASSERT_TRUE(tally.store.count <= 3000);

    tally_take(&tally, 0, SIM_TIME_NEVER, 0, UINT32_MAX, &counts);
    tally_join(&counts, TALLY_SUM, &spare);
    CU_ASSERT_EQUAL_FATAL(counts.count, KEYS);
    for (uint32_t i = 0; i < KEYS; i++) {
        CU_ASSERT_EQUAL(counts.items[i].key, i << 12);
        CU_ASSERT_EQUAL(counts.items[i].count, sums[i]);
    }
    array_clear(&counts);
    tally_take(&peaks, 0, SIM_TIME_NEVER, 0, UINT32_MAX, &counts);
    tally_join(&counts, TALLY_PEAK, &spare);
    for (uint32_t i = 0; i < KEYS; i++) CU_ASSERT_EQUAL(counts.items[i].count, highest[i]);
    array_deinit(NULL, &counts);
    array_deinit(NULL, &spare);
    tally_deinit(&tally);
    tally_deinit(&peaks);
}

/* Stretches beside a row of moments, each marked or not. */
static void stretches_cover_what_was_added(void)
{
    enum { MOMENTS = 2000 };
    Rng rng = rng_derive(3, "stretches", 0);
    uint64_t marked[BITSET_WORDS(MOMENTS)] = {0};
    Stretches stretches = {0};
    for (uint32_t to = 0; to < MOMENTS; to += rng_below(&rng, 12)) {
        uint32_t from = to - rng_below(&rng, to < 20 ? to + 1 : 20);
        stretches_add(&stretches, from, to);
        bitset_add_range(marked, from, to);
    }
    for (int i = 0; i < 1000; i++) {
        uint32_t from = rng_below(&rng, MOMENTS), to = from + rng_below(&rng, MOMENTS - from);
        SimSpan sum = 0;
        for (uint32_t at = from; at < to; at++) sum += bitset_has(marked, at);
        CU_ASSERT_EQUAL(stretches_within(&stretches, from, to), sum);
    }
    array_deinit(NULL, &stretches);
}

/* --- a run --- */

static const char trouble[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
    "local shop = c:client { name = 'shop', rate = 300, keys = 'order:{1..500}', mix = { set = 2, "
    "get = 3 } }\n"
    "local cart = c:client { name = 'cart', loops = 1, keys = '{cart:{1..90}}', policy = "
    "'redis-py',\n"
    "                        mix = { mset = 1, mget = 1, del = 1 } }\n"
    "wait '3s'\n"
    "c:move_slot(slot_of 'order:7', c.n2)\n"
    "c.n1:kill()\n"
    "wait '6s'\n"
    "c.n1:restart()\n"
    "cut(shop, c.n2)\n"
    "wait '4s'\n"
    "heal()\n"
    "wait '3s'\n"
    "shop:stop() cart:stop()\n"
    "wait '12s'\n";

static ScriptRun run_trouble(uint64_t seed)
{
    return script_run_whole(trouble, seed);
}

/* The library of the client counts by itself, too. */
static void clients_are_measured_as_they_count(void)
{
    ScriptRun run = run_trouble(5);
    const Sim *sim = script_sim(run.script);
    Metrics *measure = metrics_create();
    metrics_read(measure, sim_trace(sim));
    MetricsRow all = metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    uint64_t operations = 0, failed = 0;
    for (uint32_t i = 0; i < 2; i++) {
        const WorkloadCounts *counts = sim_workload_counts(sim, i + 1);
        MetricsRow row = metrics_row(measure, METRIC_CLIENT, 6 + i, 0, SIM_TIME_NEVER);
        CU_ASSERT_EQUAL(row.operations, counts->well);
        CU_ASSERT_EQUAL(row.failed, counts->failed);
        CU_ASSERT_EQUAL(row.moved, counts->moved);
        CU_ASSERT_EQUAL(row.asked, counts->asked);
        CU_ASSERT_EQUAL(row.closed, counts->closed);
        CU_ASSERT_EQUAL(row.refused, counts->refused);
        CU_ASSERT_TRUE(row.operations > 1000);
        operations += counts->well;
        failed += counts->failed;
    }
    CU_ASSERT_EQUAL(all.operations, operations);
    CU_ASSERT_EQUAL(all.failed, failed);
    CU_ASSERT_TRUE(failed > 100);
    CU_ASSERT_TRUE(all.without_service > SIM_SEC && all.without_service < 15 * SIM_SEC);
    CU_ASSERT_EQUAL(all.bus_bytes, sim_bus_bytes(sim));
    metrics_destroy(measure);
    script_run_close(&run);
}

static int compare_spans(const void *first, const void *second)
{
    const SimSpan *a = first, *b = second;
    return (*a > *b) - (*a < *b);
}

static bool is_near(SimSpan measured, SimSpan exact)
{
    SimSpan off = measured > exact ? measured - exact : exact - measured;
    return off * 1000 <= exact * 4;
}

/* One slot, one node and one second of a client, from the records by hand. */
static void percentiles_are_those_of_all_operations(void)
{
    static SimSpan spans[100000];
    uint32_t count = 0;
    const SimTime from = 4 * SIM_SEC, to = 12 * SIM_SEC;
    ScriptRun run = run_trouble(6);
    const Trace *trace = sim_trace(script_sim(run.script));
    Metrics *measure = metrics_create();
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.host != 6 || record.time < from || record.time >= to) continue;
        if (record.type == TRACE_READ_ENDED && record.u.READ_ENDED.end < READ_REFUSED)
            spans[count++] = record.u.READ_ENDED.took;
        if (record.type == TRACE_WRITE_ENDED && record.u.WRITE_ENDED.to != HOST_NONE)
            spans[count++] = record.u.WRITE_ENDED.took;
    }
    qsort(spans, count, sizeof(*spans), compare_spans);
    metrics_read(measure, trace);
    MetricsRow row = metrics_row(measure, METRIC_CLIENT, 6, from, to);
    CU_ASSERT_EQUAL_FATAL(row.operations, count);
    CU_ASSERT_TRUE(count > 1000);
    CU_ASSERT_TRUE(is_near(row.p50, spans[(count + 1) / 2 - 1]));
    CU_ASSERT_TRUE(is_near(row.p99, spans[(count * 99 + 99) / 100 - 1]));
    metrics_destroy(measure);
    script_run_close(&run);
}

/* Whoever asks for parts gets the whole in parts; reading bit by bit changes nothing. */
/* The totals take one record at a time, as `slotscope run` feeds them. */
static void totals_are_those_of_the_whole_run(void)
{
    ScriptRun run = run_trouble(7);
    const Trace *trace = sim_trace(script_sim(run.script));
    Metrics *whole = metrics_create(), *totals = metrics_create_totals();
    metrics_read(whole, trace);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        metrics_take(totals, trace, &record);
    }
    metrics_read(totals, trace);

    MetricsRow want = metrics_row(whole, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    MetricsRow got = metrics_row(totals, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    CU_ASSERT_TRUE(want.operations > 0 && want.failed > 0 && want.lag > 0 && want.bus_bytes > 0);
#define COUNT(name) CU_ASSERT_EQUAL(got.name, want.name);
    METRIC_COUNTS(COUNT)
#undef COUNT
    CU_ASSERT_TRUE(got.operations == want.operations && got.p50 == want.p50 && got.p99 == want.p99);
    CU_ASSERT_TRUE(got.without_service == want.without_service && got.lag == want.lag);
    CU_ASSERT_EQUAL(metrics_down(totals, 0, SIM_TIME_NEVER),
                    metrics_down(whole, 0, SIM_TIME_NEVER));
    metrics_destroy(whole);
    metrics_destroy(totals);
    script_run_close(&run);
}

static void the_parts_are_the_whole(void)
{
    ScriptRun run = run_trouble(7);
    const Trace *trace = sim_trace(script_sim(run.script));
    Metrics *measure = metrics_create();
    MetricsRows rows = {0};
    metrics_read(measure, trace);
    MetricsRow all = metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    MetricsRow sum = {0};
    metrics_series(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER, SIM_SEC, &rows);
    CU_ASSERT_EQUAL(rows.count, (trace_end(trace) + SIM_SEC - 1) / SIM_SEC);
    for (uint32_t i = 0; i < rows.count; i++) {
        sum.operations += rows.items[i].operations;
        sum.unknown += rows.items[i].unknown;
        sum.bus_bytes += rows.items[i].bus_bytes;
        sum.without_service += rows.items[i].without_service;
    }
    CU_ASSERT_EQUAL(sum.operations, all.operations);
    CU_ASSERT_EQUAL(sum.unknown, all.unknown);
    CU_ASSERT_EQUAL(sum.bus_bytes, all.bus_bytes);
    CU_ASSERT_EQUAL(sum.without_service, all.without_service);

    for (int kind = METRIC_CLIENT; kind <= METRIC_SLOT; kind++) {
        metrics_table(measure, (MetricKind)kind, 5 * SIM_SEC, 9 * SIM_SEC, &rows);
        CU_ASSERT_TRUE(rows.count >= 2);
        for (uint32_t i = 0; i < rows.count; i++) {
            MetricsRow one = metrics_row(measure, (MetricKind)kind, rows.items[i].number,
                                         5 * SIM_SEC, 9 * SIM_SEC);
            CU_ASSERT_EQUAL(memcmp(&one, &rows.items[i], sizeof(one)), 0);
        }
    }
    metrics_sort_busiest(&rows);
    for (uint32_t i = 1; i < rows.count; i++)
        CU_ASSERT_TRUE(rows.items[i - 1].operations >= rows.items[i].operations);
    array_deinit(NULL, &rows);
    metrics_destroy(measure);
    script_run_close(&run);
}

/* Traces of before READ_ENDED: their workloads read, and nothing tells it. */
static void an_old_trace_says_what_it_lacks(void)
{
    ScriptRun run = run_trouble(8);
    const Trace *trace = sim_trace(script_sim(run.script));
    Trace *old = trace_create(NULL, trace_header(trace));
    Metrics *measure = metrics_create();
    Text missing = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        record.cause = 0; /* its number would be another one */
        if (record.type != TRACE_READ_ENDED) trace_append(old, &record);
    }
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        uint32_t size;
        const uint8_t *bytes = trace_command(trace, i, &size);
        trace_append_command(old, bytes, size);
    }
    metrics_expect_reads(measure, sim_recorded_reads(trace));
    metrics_read(measure, trace);
    metrics_missing(measure, &missing);
    CU_ASSERT_EQUAL(missing.size, 0);

    metrics_clear(measure);
    metrics_expect_reads(measure, sim_recorded_reads(old));
    metrics_read(measure, old);
    metrics_missing(measure, &missing);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&missing), "only writes are counted"));
    CU_ASSERT_TRUE(metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER).operations > 1000);
    text_deinit(&missing);
    metrics_destroy(measure);
    trace_destroy(old);
    script_run_close(&run);
}

/* Runs to its end; all that it expects holds. Returns how much that was. */
static uint32_t count_held(const char *source)
{
    ScriptRun run = script_run_whole(source, 3);
    CU_ASSERT_EQUAL(script_expects(&run, false), 0);
    uint32_t count = script_expects(&run, true);
    script_run_close(&run);
    return count;
}

/* A script that counts in handlers of its own must come to the same numbers. */
static void a_script_counts_the_same(void)
{
    static const char source[] =
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "local shop = c:client { name = 'shop', rate = 300, keys = 'order:{1..300}', mix = { set = "
        "2, get = 3 } }\n"
        "local late = c:client { name = 'late', rate = 40, keys = 'late:{1..9}' }\n"
        "local good, bad, slots, nodes, tail, sent_on = 0, 0, {}, {}, 0, 0\n"
        "local ends = { acknowledged = true, ['acknowledged, sent more than once'] = true,\n"
        "               ['a value'] = true, ['nothing there'] = true }\n"
        "local function count(e)\n"
        "  if not ends[e['end']] then bad = bad + 1 return end\n"
        "  local slot = slot_of(e.key)\n"
        "  good, slots[slot] = good + 1, (slots[slot] or 0) + 1\n"
        "  nodes[e.to] = (nodes[e.to] or 0) + 1\n"
        "  if e.time >= '5s' and e.time < '7s' then tail = tail + 1 end\n"
        "end\n"
        "on('read_ended', count) on('write_ended', count)\n"
        "on('redirected', function() sent_on = sent_on + 1 end)\n"
        "wait '2s' c:reshard { slots = 500, to = c.n2 } wait '1s' c.n1:kill() wait '8s'\n"
        "shop:stop() late:stop() wait '10s'\n"
        "local all = c:measures()\n"
        "expect(all.operations == good and all.failed == bad and bad > 0, '%d and %d', good, bad)\n"
        "expect(all.moved + all.asked == sent_on and sent_on > 0, '%d sent on', sent_on)\n"
        "expect(shop:measures().operations + late:measures().operations == good, 'clients')\n"
        "expect(c:measures { from = '5s', to = '7s' }.operations == tail and tail > 300, '%d', "
        "tail)\n"
        "local seen, last = 0, math.huge\n"
        "for _, each in ipairs(all.slots) do\n"
        "  if each.operations > 0 then seen = seen + 1 end\n"
        "  expect(each.operations == (slots[each.slot] or 0) and each.operations <= last, 'slot "
        "%d', each.slot)\n"
        "  last = each.operations\n"
        "end\n"
        "for slot in pairs(slots) do seen = seen - 1 end\n"
        "expect(seen == 0, 'all slots are there')\n"
        "for _, each in ipairs(all.nodes) do\n"
        "  expect(each.operations == (nodes[each.node] or 0), '%s', each.node)\n"
        "end\n"
        "expect(#all.clients == 2 and all.clients[1].client == shop, 'two clients')\n"
        "expect(all.bus_bytes == math.floor(bus_bytes()), 'the bus')\n"
        "local ok, why = pcall(function() return all.clients[1].lag end)\n"
        "expect(not ok and why:find 'a client have no \"lag\"', '%s', why)\n";
    CU_ASSERT_TRUE(count_held(source) > 250);
}

/* Two clusters of one run are measured apart. */
static void clusters_are_measured_apart(void)
{
    static const char source[] =
        "local a = cluster { primaries = 3, formed = true }\n"
        "local first = a:client { name = 'first', rate = 100 }\n"
        "wait '1s'\n"
        "expect(a:measures().operations == first.acked, 'alone')\n"
        "local b = cluster { name = 'b', primaries = 3, formed = true }\n"
        "local second = b:client { name = 'second', rate = 300 }\n"
        "wait '2s' first:stop() second:stop() wait '1s'\n"
        "expect(a:measures().operations == first.acked, 'a: %d', a:measures().operations)\n"
        "expect(b:measures().operations == second.acked, 'b: %d', b:measures().operations)\n"
        "expect(#b:measures().clients == 1 and #b:measures().nodes == 3, 'its own')\n"
        "expect(second:measures { last = '1s' }.operations == 0, 'it rests')\n";
    CU_ASSERT_TRUE(count_held(source) > 0);
}

/* A file may tell anything that the fold takes. */
static void any_trace_can_be_measured(void)
{
    for (uint64_t seed = 1; seed <= 60; seed++) {
        Trace *trace = trace_random_make(seed, 3000, 0);
        Metrics *measure = metrics_create();
        MetricsRows rows = {0};
        metrics_read(measure, trace);
        for (int kind = METRIC_CLIENT; kind <= METRIC_SLOT; kind++)
            metrics_table(measure, (MetricKind)kind, 0, SIM_TIME_NEVER, &rows);
        metrics_series(measure, METRIC_ALL, 0, 0, 100 * SIM_SEC, SIM_SEC, &rows);
        CU_ASSERT_TRUE(rows.count <= 100);
        array_deinit(NULL, &rows);
        metrics_destroy(measure);
        trace_destroy(trace);
    }
}

/* A large cluster leaves offsets out of its trace, and tells how far replicas are behind all the same. */
static void replicas_are_behind_at_every_level(void)
{
    static const char source[] =
        "local c = cluster { primaries = 13, replicas = 1, node_timeout = '5s', formed = true }\n"
        "local shop = c:client { rate = 1000 }\n"
        "wait '3s' local wall = cut(c.n1, c:replicas_of(c.n1)[1])\n"
        "wait '2500ms' wall:heal() wait '4s' shop:stop() wait '1s'\n";
    SimSpan lags[2];
    uint64_t events[2];
    for (int i = 0; i < 2; i++) {
        ScriptOptions options = {.seed = 4, .has_level = i == 1, .level = 2};
        Error err = {{0}};
        Metrics *measure = metrics_create();
        Script *script = script_create("test.lua", source, sizeof(source) - 1, &options, &err);
        CU_ASSERT_PTR_NOT_NULL_FATAL(script);
        CU_ASSERT_EQUAL(script_run(script, SIM_TIME_MAX, &err), SCRIPT_FINISHED);
        const Trace *trace = sim_trace(script_sim(script));
        CU_ASSERT_EQUAL(trace_header(trace)->level, i == 1 ? 2 : 1);
        metrics_read(measure, trace);
        CU_ASSERT_TRUE(metrics_has_lag(measure));
        lags[i] = metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER).lag;
        events[i] = sim_event_count(script_sim(script));
        SimSpan late = metrics_row(measure, METRIC_ALL, 0, 8 * SIM_SEC, SIM_TIME_NEVER).lag;
        CU_ASSERT_TRUE(late < SIM_SEC);
        metrics_destroy(measure);
        script_destroy(script);
    }
    CU_ASSERT_EQUAL(lags[0], lags[1]);
    CU_ASSERT_TRUE(lags[0] > 2 * SIM_SEC && lags[0] < 6 * SIM_SEC);
    CU_ASSERT_EQUAL(events[0], events[1]); /* to look changes nothing */
}

/* One record of a client with a weight stands for many operations, but a redirection for one. */
static void a_weight_counts_operations(void)
{
    TraceHeader header = {.level = 1};
    Trace *trace = trace_create(NULL, &header);
    TraceRecord record = {.type = TRACE_HOST_ADDED, .host = 0};
    record.u.HOST_ADDED.name = trace_text("n1");
    trace_append(trace, &record);
    record = (TraceRecord){.type = TRACE_CLIENT_ADDED, .host = 1};
    record.u.CLIENT_ADDED.name = trace_text("crowd");
    trace_append(trace, &record);
    record = (TraceRecord){.type = TRACE_WORKLOAD_WEIGHT, .host = 1};
    record.u.WORKLOAD_WEIGHT.weight = 100;
    trace_append(trace, &record);
    for (uint32_t i = 1; i <= 4; i++) {
        record = (TraceRecord){.type = TRACE_READ_ENDED, .host = 1, .time = i * SIM_SEC};
        record.u.READ_ENDED.key = trace_text("foo");
        record.u.READ_ENDED.end = i < 4 ? READ_VALUE : READ_LOST;
        record.u.READ_ENDED.to = i < 4 ? 0 : HOST_NONE;
        record.u.READ_ENDED.took = i * SIM_MS;
        trace_append(trace, &record);
        record = (TraceRecord){.type = TRACE_REDIRECTED, .host = 1, .time = i * SIM_SEC};
        record.u.REDIRECTED.slot = keyslot_of("foo", 3);
        record.u.REDIRECTED.to = HOST_NONE;
        trace_append(trace, &record);
    }
    trace_set_end(trace, 5 * SIM_SEC);

    Metrics *measure = metrics_create();
    metrics_read(measure, trace);
    MetricsRow all = metrics_row(measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    MetricsRow slot = metrics_row(measure, METRIC_SLOT, keyslot_of("foo", 3), 0, SIM_TIME_NEVER);
    CU_ASSERT_EQUAL(all.operations, 300);
    CU_ASSERT_EQUAL(all.unanswered, 100);
    CU_ASSERT_EQUAL(all.moved, 4);
    CU_ASSERT_TRUE(is_near(all.p50, 2 * SIM_MS) && is_near(all.p99, 3 * SIM_MS));
    CU_ASSERT_TRUE(slot.operations == 300 && slot.moved == 4 && slot.p99 == all.p99);
    CU_ASSERT_EQUAL(metrics_row(measure, METRIC_NODE, 0, 0, SIM_TIME_NEVER).operations, 300);
    CU_ASSERT_EQUAL(all.without_service, 4 * SIM_MS);
    metrics_destroy(measure);
    trace_destroy(trace);
}

/* --- operations that have not completed --- */

/* The machine of n1 dies at 5 s without closing its connections, and ioredis has no timeout. A new map would make it
 * close them. */
static ScriptRun run_hanging(const char *options, const char *rest)
{
    char source[1200];
    snprintf(
        source, sizeof(source),
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
        "local shop = c:client { name = 'shop', policy = 'ioredis', refresh = false, %s }\n"
        "wait '5s' c.n1:power_off() wait '10s' %s",
        options, rest);
    return script_run_whole(source, 1);
}

static void a_client_that_hangs_is_without_service(void)
{
    ScriptRun run =
        run_hanging("rate = 20, keys = '{06S}:{1..100}'",
                    "local all, last = c:measures(), shop:measures { last = '2s' }\n"
                    "expect(all.pending > 0 and all.failed == all.pending, 'pending')\n"
                    "expect(all.without_service > '9.9s', 'all')\n"
                    "expect(last.without_service == duration '2s', 'the last seconds')");
    Metrics *measure = metrics_create();
    Stretches gaps = {0};
    SimTime from, to;
    CU_ASSERT_TRUE(script_is_well(&run));
    metrics_read(measure, sim_trace(script_sim(run.script)));
    metrics_gaps(measure, METRIC_CLIENT, 6, &gaps);
    CU_ASSERT_EQUAL_FATAL(gaps.count, 1);
    CU_ASSERT_TRUE(gaps.items[0].from < 5100 * SIM_MS && gaps.items[0].to == 15 * SIM_SEC);
    CU_ASSERT_TRUE(metrics_active(measure, &from, &to) && to == 15 * SIM_SEC);
    CU_ASSERT_EQUAL(metrics_row(measure, METRIC_ALL, 0, 0, 4 * SIM_SEC).without_service, 0);
    array_deinit(NULL, &gaps);
    metrics_destroy(measure);
    script_run_close(&run);
}

/* Also when only a part hangs, with several keys, in a closed loop, with a weight, and from a file. */
static void every_pending_operation_is_counted(void)
{
    static const char *const clients[] = {
        "rate = 60, keys = 'k:{1..500}', mix = { set = 1, get = 1 }",
        "rate = 20, keys = '{06S}:{1..9}', mix = { mset = 1, mget = 1 }",
        "loops = 3, keys = '{06S}:{1..9}', weight = 1000", "rate = 300, weight = 50"};
    for (size_t i = 0; i < ARRAY_LENGTH(clients); i++) {
        ScriptRun run = run_hanging(
            clients[i], "shop:stop() wait '2s' local all = c:measures()\n"
                        "expect(all.pending == shop.under_way and all.pending > 0, 'all')\n"
                        "expect(all.without_service > '11s', 'time')\n"
                        "local slots = 0\n"
                        "for _, row in ipairs(all.slots) do slots = slots + row.pending end\n"
                        "expect(slots == all.pending, 'slots')");
        ByteWriter bytes = {0};
        Error err = {{0}};
        Metrics *live = metrics_create(), *stored = metrics_create();
        CU_ASSERT_TRUE(script_is_well(&run));
        trace_write(sim_trace(script_sim(run.script)), &bytes);
        Trace *file = trace_read(bytes.bytes, bytes.size, &err);
        CU_ASSERT_PTR_NOT_NULL_FATAL(file);
        metrics_read(live, sim_trace(script_sim(run.script)));
        metrics_read(stored, file);
        MetricsRow a = metrics_row(live, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
        MetricsRow b = metrics_row(stored, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
        CU_ASSERT_TRUE(a.pending == b.pending && a.unknown == b.unknown && a.failed == b.failed);
        CU_ASSERT_EQUAL(a.without_service, b.without_service);
        metrics_destroy(live);
        metrics_destroy(stored);
        trace_destroy(file);
        bytes_deinit(&bytes);
        script_run_close(&run);
    }
}

static void a_command_is_pending_until_it_completes(void)
{
    ScriptRun run = script_run_whole(
        "local c = cluster { primaries = 3, node_timeout = '60s', formed = true }\n"
        "local worker, app = client { name = 'worker' }, client { name = 'app' }\n"
        "local queue, conn = worker:connect(c.n1), app:connect(c.n2)\n"
        "spawn(function() queue:call 'blpop {06S}q 0' end)\n"
        "wait '3s'\n"
        "expect(c:measures().failed == 0, 'BLPOP is meant to wait')\n"
        "c.n2:freeze() spawn(function() conn:call 'PING' end)\n"
        "wait '500ms'\n"
        "expect(c:measures().failed == 0, 'half a second is no outage')\n"
        "wait '2.5s'\n"
        "local all = c:measures()\n"
        "expect(all.pending == 1 and all.unanswered == 1 and all.without_service == duration '3s', "
        "'PING')\n"
        "c.n2:thaw() wait '1s' all = c:measures()\n"
        "expect(all.failed == 0 and all.operations == 1 and all.without_service < '3.1s', 'once')",
        1);
    CU_ASSERT_TRUE(script_is_well(&run));
    script_run_close(&run);
}

/* A window asks between two slices of a trace that it has not read to the end. */
static void a_part_of_a_trace_has_the_counts_of_its_time(void)
{
    ScriptRun run = run_trouble(5);
    const Trace *trace = sim_trace(script_sim(run.script));
    Metrics *whole = metrics_create(), *part = metrics_create();
    uint64_t failed = 0;
    metrics_read(whole, trace);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        metrics_take(part, trace, &record);
        if (seq % 997 > 0) continue;
        metrics_settle(part, trace);
        SimTime to = record.time / 2;
        MetricsRow got = metrics_row(part, METRIC_ALL, 0, 0, to),
                   want = metrics_row(whole, METRIC_ALL, 0, 0, to);
        CU_ASSERT_EQUAL(got.operations, want.operations);
        CU_ASSERT_EQUAL(got.failed, want.failed);
        CU_ASSERT_EQUAL(got.p99, want.p99);
        CU_ASSERT(metrics_has_discards(part));
        failed += got.failed;
    }
    metrics_settle(part, trace);
    MetricsRow got = metrics_row(part, METRIC_ALL, 0, 0, SIM_TIME_NEVER),
               want = metrics_row(whole, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    CU_ASSERT(failed > 0 && got.failed == want.failed && got.outage == want.outage);
    metrics_destroy(whole);
    metrics_destroy(part);
    script_run_close(&run);
}

void test_metrics_suite(void)
{
    CU_pSuite suite = CU_add_suite("measure", NULL, NULL);
    CU_add_test(suite, "a time read off its bin is near", a_time_read_off_its_bin_is_near);
    CU_add_test(suite, "a full tally loses no count", a_tally_that_is_full_loses_no_count);
    CU_add_test(suite, "stretches cover what was added", stretches_cover_what_was_added);
    CU_add_test(suite, "clients are measured as they count", clients_are_measured_as_they_count);
    CU_add_test(suite, "percentiles are those of all operations",
                percentiles_are_those_of_all_operations);
    CU_add_test(suite, "totals are those of the whole run", totals_are_those_of_the_whole_run);
    CU_add_test(suite, "the parts are the whole", the_parts_are_the_whole);
    CU_add_test(suite, "a part of a trace has the counts of its time",
                a_part_of_a_trace_has_the_counts_of_its_time);
    CU_add_test(suite, "an old trace says what it lacks", an_old_trace_says_what_it_lacks);
    CU_add_test(suite, "replicas are behind at every level", replicas_are_behind_at_every_level);
    CU_add_test(suite, "a weight counts operations", a_weight_counts_operations);
    CU_add_test(suite, "any trace can be measured", any_trace_can_be_measured);
    CU_add_test(suite, "a script counts the same", a_script_counts_the_same);
    CU_add_test(suite, "a client that hangs is without service",
                a_client_that_hangs_is_without_service);
    CU_add_test(suite, "every pending operation is counted", every_pending_operation_is_counted);
    CU_add_test(suite, "a command is pending until it completes",
                a_command_is_pending_until_it_completes);
    CU_add_test(suite, "clusters are measured apart", clusters_are_measured_apart);
}
