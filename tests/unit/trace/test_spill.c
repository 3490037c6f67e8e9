/* test_spill.c -- a trace whose old parts leave memory, beside one that keeps everything. */
#include "lua/host/script.h"
#include "sim/analysis/metrics/tally.h"
#include "sim/base/rng.h"
#include "sim/trace/file/command_log.h"
#include "sim/trace/record.h"
#include "viz/os/child.h"
#include "viz/os/spill_file.h"
#include "viz/text/narrate.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_spill_suite(void);

/* --- devices: the real file, without a threshold --- */

static uint64_t bytes_written, bytes_read, capacity;

static bool write_counted(SpillFile *file, uint64_t offset, const void *bytes, size_t size)
{
    if (offset + size > capacity) return false;
    bytes_written += size;
    return spill_file_device()->write(file, offset, bytes, size);
}

static void read_counted(SpillFile *file, uint64_t offset, void *bytes, size_t size)
{
    bytes_read += size;
    spill_file_device()->read(file, offset, bytes, size);
}

static SpillDevice device_of(uint64_t size)
{
    SpillDevice device = *spill_file_device();
    device.write = write_counted;
    device.read = read_counted;
    device.threshold = 0;
    bytes_written = bytes_read = 0;
    capacity = size;
    return device;
}

/* --- the file --- */

static void the_first_bytes_stay_in_memory(void)
{
    SpillDevice device = device_of(UINT64_MAX);
    uint64_t offset;
    device.threshold = 8;
    Spill *spill = spill_create(&device);
    CU_ASSERT_FALSE(spill_put(spill, "12345678", 8, &offset));
    CU_ASSERT_TRUE(spill_put(spill, "9", 1, &offset));
    CU_ASSERT_EQUAL(bytes_written, 1);
    CU_ASSERT_FALSE(spill_put(NULL, "9", 1, &offset));
    spill_destroy(spill);
}

/* Acts as a child forked when the file had 6 bytes: it appends at the offset where the parent wrote "later". */
static void write_in_child(void *state, Text *result)
{
    char first[6], own[6];
    if (!spill_file_device()->write(state, 6, "child", 6)) return;
    spill_file_device()->read(state, 0, first, 6);
    spill_file_device()->read(state, 6, own, 6);
    text_append(result, "%s %s", first, own);
}

static void a_forked_child_does_not_overwrite_its_parent(void)
{
    const SpillDevice *device = spill_file_device();
    SpillFile *file = device->open();
    Text result = {0};
    char later[6];
    int signal_number;
    CU_ASSERT_TRUE_FATAL(device->write(file, 0, "first", 6) && device->write(file, 6, "later", 6));

    CU_ASSERT_EQUAL(run_in_child(write_in_child, file, 60, &result, &signal_number), CHILD_DONE);

    device->read(file, 6, later, 6);
    CU_ASSERT_STRING_EQUAL(text_chars(&result), "first child");
    CU_ASSERT_STRING_EQUAL(later, "later");
    device->close(file);
    text_deinit(&result);
}

/* --- commands --- */

typedef struct PlainCommand {
    uint32_t size;
    uint8_t fill;
} PlainCommand;

static bool holds(const CommandLog *log, uint32_t index, PlainCommand plain)
{
    uint32_t size;
    const uint8_t *bytes = command_log_get(log, index, &size);
    for (uint32_t i = 0; size == plain.size && i < size; i += 1 + size / 16)
        if (bytes[i] != (uint8_t)(plain.fill + i)) return false;
    return size == plain.size;
}

/* Appends empty, small and large commands, cuts them off, and reads some after each step. */
static void exercise_commands(const SpillDevice *device)
{
    enum { LARGEST = 100000 };
    static uint8_t pattern[LARGEST + 256];
    Rng rng = rng_derive(1, "commands", 0);
    ARRAY_OF(PlainCommand) plain = {0};
    CommandLog log;
    uint32_t wrong = 0;
    for (size_t i = 0; i < sizeof(pattern); i++) pattern[i] = (uint8_t)i;
    command_log_init(&log, NULL);
    log.spill = spill_create(device);
    for (int step = 0; step < 4000; step++) {
        if (rng_below(&rng, 40) == 0) {
            plain.count -= rng_below(&rng, (plain.count < 40 ? plain.count : 40) + 1);
            command_log_cut(&log, plain.count);
        }
        uint32_t kind = rng_below(&rng, 20);
        uint32_t size = kind < 2 ? 0 : rng_below(&rng, kind == 2 ? LARGEST : 2000);
        PlainCommand command = {size, (uint8_t)rng_below(&rng, 256)};
        array_push(NULL, &plain, command);
        command_log_append(&log, pattern + command.fill, size);
        uint32_t index = rng_below(&rng, plain.count);
        wrong += !holds(&log, index, plain.items[index]);
    }
    CU_ASSERT_EQUAL(log.count, plain.count);
    for (uint32_t i = 0; i < plain.count; i++) wrong += !holds(&log, i, plain.items[i]);
    CU_ASSERT_EQUAL(wrong, 0);
    command_log_deinit(&log);
    spill_destroy(log.spill);
    array_deinit(NULL, &plain);
}

static void commands_come_back_from_memory_and_from_the_spill(void)
{
    exercise_commands(NULL);
    SpillDevice device = device_of(UINT64_MAX);
    exercise_commands(&device);
    CU_ASSERT_TRUE(bytes_read > 0);
}

static void commands_stay_in_memory_when_the_device_is_full(void)
{
    SpillDevice device = device_of(1 << 20);
    exercise_commands(&device);
    CU_ASSERT_TRUE(bytes_read > 0);
}

/* --- counts of the metrics --- */

enum { TALLY_KEYS = 500, TALLY_SECONDS = 32 };

static bool has_sums(const Tally *tally, uint32_t from, uint32_t to,
                     uint64_t by_second[TALLY_SECONDS][TALLY_KEYS])
{
    TallyCounts counts = {0};
    uint64_t sums[TALLY_KEYS] = {0};
    bool is_right = true;
    tally_take(tally, from * SIM_SEC, to * SIM_SEC, 1, TALLY_KEYS, &counts);
    for (uint32_t i = 0; i < counts.count; i++) sums[counts.items[i].key] += counts.items[i].count;
    for (uint32_t key = 1; key < TALLY_KEYS; key++) {
        for (uint32_t second = from; second < to; second++) sums[key] -= by_second[second][key];
        is_right = is_right && sums[key] == 0;
    }
    array_deinit(NULL, &counts);
    return is_right && sums[0] == 0;
}

/* With the smaller limit, the tally merges its time buckets while their counts are spilled. */
static void a_tally_reads_its_counts_from_the_spill(void)
{
    static const uint32_t limits[] = {TALLY_COUNTS_MAX, 40000};
    for (size_t row = 0; row < ARRAY_LENGTH(limits); row++) {
        uint64_t by_second[TALLY_SECONDS][TALLY_KEYS] = {{0}};
        SpillDevice device = device_of(UINT64_MAX);
        Spill *spill = spill_create(&device);
        Rng rng = rng_derive(1, "tally", 0);
        Tally tally;
        tally_init(&tally, TALLY_SUM);
        tally_set_spill(&tally, spill);
        tally.counts_max = limits[row];
        for (SimTime time = 0; time < TALLY_SECONDS * SIM_SEC; time += 200 * SIM_US) {
            uint32_t key = rng_below(&rng, TALLY_KEYS), count = rng_below(&rng, 1000);
            by_second[time / SIM_SEC][key] += count;
            tally_add(&tally, time, key, count);
        }
        tally_settle(&tally);

        CU_ASSERT_EQUAL(tally.tick > TALLY_TICK, row == 1);
        CU_ASSERT_TRUE(tally.store.keys.count < tally.store.count / 4);
        CU_ASSERT_TRUE(has_sums(&tally, 0, TALLY_SECONDS, by_second));
        for (uint32_t to = TALLY_SECONDS; to > 0; to--)
            CU_ASSERT_TRUE(has_sums(&tally, to - 1, to, by_second));
        tally_deinit(&tally);
        spill_destroy(spill);
    }
}

/* --- whole runs --- */

/* A script that first asks for metrics, the ledger and a log at its end, long after the events. */
static const char late_questions[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
    "local shop = c:client { rate = 1000, keys = 'k:{1..100000}', mix = { set = 3, get = 1 } }\n"
    "for i = 1, 100 do c:set('large' .. i, string.rep('x', 2000)) end\n"
    "local fault = cut({ c.n1 }, { c.n2, c.n3, c.n4, c.n5, c.n6 })\n"
    "wait '4s' fault:heal() wait '12s' shop:stop()\n"
    "local early = c:measures { from = '0s', to = '3s' }\n"
    "say('%d operations, %d failed, p99 %s', early.operations, early.failed, early.p99)\n"
    "local ledger = c:ledger()\n"
    "expect(ledger.lost > 0, '%d writes are lost, the first of %s', ledger.lost, "
    "ledger.writes[1].key)\n"
    "expect(c.n2:log():find('Failover auth granted', 1, true), '%d bytes of log', #c.n2:log())\n"
    "invariant 'protocol' wait '1s'\n";

static Script *play(const SpillDevice *device, bool skips_keyframes, Text *narration)
{
    Error err;
    Printer printer = {.width = 100};
    ScriptOptions options = {.seed = 1, .skips_keyframes = skips_keyframes, .spill = device};
    Script *script =
        script_create("late.lua", late_questions, strlen(late_questions), &options, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(script);
    CU_ASSERT_EQUAL(script_run(script, SIM_TIME_MAX, &err), SCRIPT_FINISHED);
    Narrator *narrator = narrator_create(sim_trace(script_sim(script)), &printer);
    narrator_finish(narrator);
    narrator_destroy(narrator);
    *narration = printer.out;
    return script;
}

static bool have_same_state(const Trace *a, const Trace *b, uint64_t seq)
{
    TraceState first, second;
    state_init(&first, NULL);
    state_init(&second, NULL);
    trace_state_at(a, seq, &first);
    trace_state_at(b, seq, &second);
    bool is_same = state_equal(&first, &second, NULL);
    state_deinit(&first);
    state_deinit(&second);
    return is_same;
}

static void late_questions_get_the_same_answers(void)
{
    Text plain_text, spilled_text, bare_text;
    SpillDevice device = device_of(UINT64_MAX);
    Script *plain = play(NULL, false, &plain_text), *spilled = play(&device, false, &spilled_text);
    Script *bare = play(&device, true, &bare_text);
    const Trace *whole = sim_trace(script_sim(plain)), *unkeyed = sim_trace(script_sim(bare));

    CU_ASSERT_TRUE(bytes_read > 0);
    CU_ASSERT_PTR_NULL(strstr(text_chars(&plain_text), "FAILED"));
    CU_ASSERT_STRING_EQUAL(text_chars(&spilled_text), text_chars(&plain_text));
    CU_ASSERT_STRING_EQUAL(text_chars(&bare_text), text_chars(&plain_text));
    CU_ASSERT_EQUAL(trace_hash(sim_trace(script_sim(spilled))), trace_hash(whole));
    CU_ASSERT_TRUE(trace_keyframe_count(whole) > 0);
    CU_ASSERT_EQUAL(trace_keyframe_count(unkeyed), 0);
    CU_ASSERT_TRUE(have_same_state(whole, unkeyed, trace_count(whole) / 2));

    script_destroy(plain);
    script_destroy(spilled);
    script_destroy(bare);
    text_deinit(&plain_text);
    text_deinit(&spilled_text);
    text_deinit(&bare_text);
}

void test_spill_suite(void)
{
    CU_pSuite suite = CU_add_suite("spill", NULL, NULL);
    CU_add_test(suite, "the first bytes stay in memory", the_first_bytes_stay_in_memory);
    CU_add_test(suite, "a forked child does not overwrite its parent",
                a_forked_child_does_not_overwrite_its_parent);
    CU_add_test(suite, "commands come back from memory and from the spill",
                commands_come_back_from_memory_and_from_the_spill);
    CU_add_test(suite, "commands stay in memory when the device is full",
                commands_stay_in_memory_when_the_device_is_full);
    CU_add_test(suite, "a tally reads its counts from the spill",
                a_tally_reads_its_counts_from_the_spill);
    CU_add_test(suite, "late questions get the same answers", late_questions_get_the_same_answers);
}
