/* test_watch.c -- watched keys, heartbeats and load: what is recorded, and that nothing else changes. */
#include "tests/support/script_run.h"

#include "lua/eval/redis_script.h"
#include "sim/trace/file/codec.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/narration/told.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_watch_suite(void);

/* n4 is the replica of n1, which owns cart:mia in slot 1191. */
#define REPLICATED                                                                                 \
    "local c = cluster { primaries = 3, formed = true, node_timeout = '1s', save = '' }\n"         \
    "local n4 = node { name = 'n4', node_timeout = '1s', save = '' }\n"                            \
    "c:add_node(n4, { replica_of = c.n1 }) wait '8s'\n"
#define THREE "local c = cluster { primaries = 3, formed = true, save = '' }\n"
#define WATCH "figure { 'cluster', keys = 'cart:mia' }\n"
#define TEA   "c.n1:call 'SET cart:mia tea' wait '10ms'\n"

static const Trace *trace_of(const ScriptRun *run)
{
    return sim_trace(script_sim(run->script));
}

/* --- keys --- */

/* Appends the changes of watched keys, as in "n1 stored tea; n4 replicated tea n1; ". "-" means no such key. */
static void append_changes(const Trace *trace, Text *out)
{
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_KEY_CHANGED) continue;
        const TraceKEY_CHANGED *key = &record.u.KEY_CHANGED;
        text_append(out, "n%d %s %s%.*s", record.host + 1, key_change_word(key->change),
                    key->exists ? "" : "-", (int)key->value.size, key->value.chars);
        if (key->from != HOST_NONE) text_append(out, " n%d", key->from + 1);
        text_append(out, "; ");
    }
}

static void each_change_of_a_key_has_its_cause(void)
{
    static const char *const rows[][2] = {
        {REPLICATED TEA WATCH WATCH
         "c.n1:call 'DEL cart:mia' c.n1:call 'SET order:16858 x' wait '1s'",
         "n1 initial tea; n4 initial tea; n1 stored -; n4 replicated - n1; "},
        {REPLICATED WATCH "c.n1:call('EVAL', [[for i = 1, 2 do redis.call('SET', KEYS[1], 'a') "
                          "end]], 1, 'cart:mia') wait '1s'",
         "n1 stored a; n1 stored a; n4 replicated a n1; n4 replicated a n1; "},
        {THREE WATCH "c.n1:call 'RPUSH cart:mia a b c' c.n1:call('SET', 'cart:mia', ('x'):rep(41)) "
                     "c.n1:call 'GET cart:mia'",
         "n1 stored list (3); n1 stored string (41 bytes); "},
        {REPLICATED TEA WATCH "n4:kill() n4:restart { delete_data = true } wait '10s'",
         "n1 initial tea; n4 initial tea; n4 crashed -; n4 synced tea n1; "},
        {REPLICATED TEA WATCH "c.n1:kill() c.n1:restart() wait '10s'",
         "n1 initial tea; n4 initial tea; n1 crashed -; n4 synced - n1; "},
        {THREE WATCH TEA "c.n1:call 'SAVE' c.n1:kill() c.n1:restart() wait '1s'",
         "n1 stored tea; n1 crashed -; n1 loaded tea; "},
        {"local c = cluster { primaries = 3, formed = true, appendonly = true }\n" WATCH TEA
         "wait '2s' c.n1:kill() c.n1:restart() wait '1s'",
         "n1 stored tea; n1 crashed -; n1 loaded tea; "},
        {THREE WATCH TEA "c:move_slot(1191, c.n2) c:move_slot(1191, c.n1)",
         "n1 stored tea; n2 imported tea n1; n1 migrated - n2; n1 imported tea n2; n2 migrated - "
         "n1; "},
        {"profile { name = 'valkey-9.1' }\n" THREE WATCH TEA
         "c:move_slot(1191, c.n2, { atomic = true }) wait '2s'",
         "n1 stored tea; n2 imported tea n1; n1 migrated - n2; "},
        {"profile { name = 'redis-8.6' }\n" THREE WATCH TEA
         "c:move_slot(1191, c.n2, { atomic = true }) wait '2s'",
         "n1 stored tea; n2 imported tea n1; n1 migrated - n2; "},
        {THREE WATCH TEA "c.n2:call('CLUSTER', 'SETSLOT', 1191, 'IMPORTING', c.n1:id())\n"
                         "c.n2:call('CLUSTER', 'SETSLOT', 1191, 'NODE', c.n2:id()) wait '2s'",
         "n1 stored tea; n1 dropped -; "},
        {THREE WATCH TEA "c.n1:call 'FLUSHALL'", "n1 stored tea; n1 dropped -; "},
        {THREE WATCH "c.n1:call 'SET cart:mia tea PX 50' wait '1s'",
         "n1 stored tea; n1 expired -; "},
        {THREE TEA "figure { 'migration', c.n1, c.n2, slot = 1191 } c.n1:call 'SET order:16858 x' "
                   "c.n1:call 'SET stock:mug 5'",
         "n1 initial tea; n1 stored x; "},
        {THREE TEA "figure { 'cluster', keys = 'cart:{1..9}' } c.n1:call 'SET cart:mia mug'", ""},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text changes = {0};
        ScriptRun run = script_run_whole(rows[i][0], 1);
        append_changes(trace_of(&run), &changes);
        if (strcmp(text_chars(&changes), rows[i][1]) != 0)
            fprintf(stderr, "row %zu: %s\n", i, text_chars(&changes));
        CU_ASSERT_STRING_EQUAL(text_chars(&changes), rows[i][1]);
        text_deinit(&changes);
        script_run_close(&run);
    }
}

static void a_slot_is_watched_up_to_its_limit(void)
{
    TraceRecord record;
    ScriptRun run =
        script_run_whole(THREE "figure { 'migration', c.n1, c.n2, slot = 1191 }\n"
                               "for i = 1, 70 do c.n1:call('SET', '{cart:mia}' .. i, i) end",
                         1);
    CU_ASSERT(script_find_record(&run, TRACE_KEY_CHANGED, 64, &record));
    CU_ASSERT(!script_find_record(&run, TRACE_KEY_CHANGED, 65, &record));
    script_run_close(&run);
}

/* --- heartbeats and load --- */

static void a_heartbeat_names_the_nodes_that_are_new(void)
{
    ScriptRun run =
        script_run_whole(THREE "local n4 = node { name = 'n4' } figure { 'gossip', c.n1, n4 }\n"
                               "n4:meet(c.n1) wait '5s' figure { 'cluster' } wait '20s'",
                         1);
    TraceRecord record, end;
    PictureRow row;
    uint32_t news = 0, number = 1;
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_FIGURE, 2, &end));
    for (; script_find_record(&run, TRACE_HEARTBEAT, number, &record); number++) {
        const TraceHEARTBEAT *beat = &record.u.HEARTBEAT;
        CU_ASSERT(record.seq < end.seq && record.host + beat->from == 3 &&
                  beat->sender == beat->from);
        CU_ASSERT(number > 1 || beat->kind == MSG_MEET);
        CU_ASSERT((beat->slots != SLOTS_EMPTY) == (beat->from == 0));
        for (uint32_t i = 0; picture_row(beat->gossip, i, &row); i++) {
            bool is_new = picture_number(&row, 2, 1) == 1;
            CU_ASSERT(!is_new ||
                      (record.host == 3 && picture_number(&row, 1, UINT16_MAX) & FLAG_PRIMARY));
            news += is_new;
        }
    }
    CU_ASSERT(number > 3 && news > 0);
    script_run_close(&run);
}

/* Runs a client, and returns the sums of n1's load samples. *requests is the client's own count of requests. */
static TraceLOAD_SAMPLED load_of(uint32_t loops, uint32_t weight, uint64_t *requests,
                                 uint32_t *samples)
{
    char source[400];
    TraceLOAD_SAMPLED sum = {0};
    snprintf(source, sizeof(source),
             "local c = cluster { primaries = 3, formed = true, save = '' }\n"
             "local shop = c:client { loops = %u, weight = %u, keys = '{cart:mia}:{1..100}' } wait "
             "'150ms'\n"
             "figure { 'queue', c.n1 } local before = shop.acked wait '205ms' report('n', "
             "shop.acked - before)",
             loops, weight);
    ScriptRun run = script_run_whole(source, 1);
    *samples = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace_of(&run)); seq++) {
        TraceRecord record;
        trace_get(trace_of(&run), seq, &record);
        int64_t count = 0;
        if (record.type == TRACE_REPORT &&
            slice_integer((Slice){record.u.REPORT.value.chars, record.u.REPORT.value.size}, &count))
            *requests = (uint64_t)count;
        if (record.type != TRACE_LOAD_SAMPLED) continue;
        if (record.host != 0) {
            CU_ASSERT_EQUAL(record.u.LOAD_SAMPLED.waiting, loops);
            continue;
        }
        sum.span += record.u.LOAD_SAMPLED.span;
        sum.busy += record.u.LOAD_SAMPLED.busy;
        sum.executed += record.u.LOAD_SAMPLED.executed;
        sum.waiting += record.u.LOAD_SAMPLED.waiting;
        ++*samples;
    }
    script_run_close(&run);
    return sum;
}

static void load_samples_agree_with_the_client(void)
{
    static const uint32_t rows[][2] = {{5, 1}, {5, 50}, {400, 1}, {400, 50}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint64_t requests = 0;
        uint32_t samples, loops = rows[i][0];
        TraceLOAD_SAMPLED sum = load_of(loops, rows[i][1], &requests, &samples);
        uint64_t expected = requests * sum.span / (205 * SIM_MS),
                 percent = sum.span > 0 ? 100 * sum.busy / sum.span : 0;
        CU_ASSERT_EQUAL(samples, 10);
        CU_ASSERT(sum.executed > expected * 95 / 100 && sum.executed < expected * 105 / 100);
        if (loops == 5) CU_ASSERT(percent > 30 && percent < 70 && sum.waiting / 10 < 2);
        if (loops == 400)
            CU_ASSERT(percent >= 99 && sum.waiting / 10 > 370 && sum.waiting / 10 < 400);
    }
}

/* --- the rest of the run --- */

typedef struct Reader {
    const Trace *trace;
    uint64_t seq;
    ARRAY_OF(uint64_t) numbers; /* each record's number without the watched records, which get 0 */
    uint64_t kept;
    uint32_t watched[TRACE_TYPE_COUNT];
} Reader;

/* Encodes the next record that is not a watched one, renumbered. Returns its size; 0 at the end. */
static size_t next_record(Reader *reader, uint8_t *bytes, size_t capacity)
{
    while (reader->seq < trace_count(reader->trace)) {
        TraceRecord record;
        trace_get(reader->trace, ++reader->seq, &record);
        bool is_watched = trace_type_is_watched(record.type);
        array_push(NULL, &reader->numbers, is_watched ? 0 : ++reader->kept);
        reader->watched[record.type] += is_watched;
        if (is_watched) continue;
        record.seq = reader->kept;
        if (record.cause > 0) record.cause = reader->numbers.items[record.cause - 1];
        CU_ASSERT_FATAL(codec_bound(&record) <= capacity);
        return (size_t)(codec_encode(bytes, &record, 0) - bytes);
    }
    return 0;
}

static void copy_without_watching(const Trace *recorded, Sim *sim)
{
    for (uint32_t i = 0; i < trace_command_count(recorded); i++) {
        Text texts = {0};
        Command command;
        CU_ASSERT_FATAL(command_read(recorded, i, &command, &texts, NULL));
        CU_ASSERT_FATAL(sim_run_to_command(sim, &command));
        CU_ASSERT(command.kind == CMD_WATCH || sim_submit(sim, &command, NULL, NULL));
        text_deinit(&texts);
    }
    sim_run_until(sim, trace_end(recorded));
}

static const char busy_run[] =
    "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '1s' }\n"
    "c:client { rate = 200, keys = 'k:{1..3}' }\n"
    "figure { 'cluster', c, keys = { 'k:1', 'k:2', 'k:3' } }\n"
    "figure { 'gossip', c } wait '1s' c.n1:kill()\n"
    "wait_until(function() return c:owner(0) end, '20s')\n"
    "figure { 'queue', c } c.n1:restart() wait '2s'\n"
    "c:client { rate = 5000, weight = 50 } wait '300ms' figure { 'cluster' } wait '300ms'";

static void expect_same_run_without_watching(uint8_t level)
{
    static uint8_t one[1 << 16], other[1 << 16];
    Error err;
    ScriptOptions options = {.seed = 3, .has_level = true, .level = level};
    Script *script = script_create("test.lua", busy_run, strlen(busy_run), &options, &err);
    CU_ASSERT_FATAL(script && script_run(script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED);
    const Trace *recorded = sim_trace(script_sim(script));
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    Sim *plain = sim_create(&config, &err),
        *again = sim_replay(&config, recorded, trace_end(recorded), &err);
    CU_ASSERT(again && trace_hash(sim_trace(again)) == trace_hash(recorded));
    copy_without_watching(recorded, plain);

    Reader with = {.trace = recorded}, without = {.trace = sim_trace(plain)};
    for (size_t size = 1; size > 0;) {
        size = next_record(&with, one, sizeof(one));
        CU_ASSERT_FATAL(size == next_record(&without, other, sizeof(other)) &&
                        memcmp(one, other, size) == 0);
    }
    CU_ASSERT_EQUAL(sim_event_count(plain), sim_event_count(script_sim(script)));
    for (uint32_t type = TRACE_KEY_CHANGED; type <= TRACE_LOAD_SAMPLED; type++)
        CU_ASSERT((with.watched[type] > 10) == (level > 0) && without.watched[type] == 0);
    array_deinit(NULL, &with.numbers);
    array_deinit(NULL, &without.numbers);
    sim_destroy(plain);
    sim_destroy(again);
    script_destroy(script);
}

static void watching_changes_no_other_record(void)
{
    for (uint8_t level = 0; level <= 2; level++) expect_same_run_without_watching(level);
}

/* wait_until looks at its condition whenever the simulator reports something. */
static void watching_does_not_wake_a_script(void)
{
    static const char polls[] =
        "local n = 0 wait_until(function() n = n + 1 return false end, '3s') report('n', n)";
    char source[400];
    TraceDifference difference;
    snprintf(source, sizeof(source), THREE "%s", polls);
    ScriptRun plain = script_run_whole(source, 1);
    for (int i = 0; i < 2; i++) {
        TraceRecord one = {0}, other = {0};
        snprintf(source, sizeof(source), THREE "figure { '%s' } %s", i == 0 ? "gossip" : "queue",
                 polls);
        ScriptRun run = script_run_whole(source, 1);
        CU_ASSERT_FATAL(script_find_record(&plain, TRACE_REPORT, 1, &one) &&
                        script_find_record(&run, TRACE_REPORT, 1, &other));
        CU_ASSERT(slice_equal((Slice){one.u.REPORT.value.chars, one.u.REPORT.value.size},
                              (Slice){other.u.REPORT.value.chars, other.u.REPORT.value.size}));
        CU_ASSERT(!trace_difference(trace_of(&plain), trace_of(&run), 2, &difference));
        script_run_close(&run);
    }
    script_run_close(&plain);
}

static void a_snapshot_includes_what_is_watched(void)
{
    Error err;
    ScriptRun run = script_run_whole(
        THREE
        "figure { 'queue', keys = 'k:1' } c:client { rate = 500, keys = 'k:{1..2}' } wait '110ms'",
        1);
    Sim *sim = script_sim(run.script);
    SimTime end = sim_now(sim) + 200 * SIM_MS;
    Command watch = {.kind = CMD_WATCH, .host = HOST_NONE, .text = slice_of("k:2")};
    SimImage *image = sim_save(sim);
    sim_run_until(sim, end);
    uint64_t hash = trace_hash(sim_trace(sim));

    sim_load(sim, image);
    CU_ASSERT(sim_submit(sim, &watch, NULL, &err));
    sim_run_until(sim, end);
    sim_load(sim, image);
    sim_run_until(sim, end);

    CU_ASSERT_EQUAL(trace_hash(sim_trace(sim)), hash);
    sim_image_destroy(image);
    script_run_close(&run);
}

void test_watch_suite(void)
{
    CU_pSuite suite = CU_add_suite("watch", NULL, NULL);
    CU_ADD_TEST(suite, each_change_of_a_key_has_its_cause);
    CU_ADD_TEST(suite, a_slot_is_watched_up_to_its_limit);
    CU_ADD_TEST(suite, a_heartbeat_names_the_nodes_that_are_new);
    CU_ADD_TEST(suite, load_samples_agree_with_the_client);
    CU_ADD_TEST(suite, watching_changes_no_other_record);
    CU_ADD_TEST(suite, watching_does_not_wake_a_script);
    CU_ADD_TEST(suite, a_snapshot_includes_what_is_watched);
}
