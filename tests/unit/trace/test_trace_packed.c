/* test_trace_packed.c -- a trace that packs and spills its old blocks behaves as one that keeps them. */
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_trace_packed_suite(void);

#define COUNT    12000 /* records of about 500 bytes: three times as many blocks as are resident */
#define TEXT_MAX 1000

struct SpillFile {
    ByteWriter bytes;
};

static SpillFile *open_memory(void)
{
    return mem_alloc(NULL, sizeof(SpillFile));
}

/* This spill device is soon full, so that some packed blocks stay in the trace. */
static bool write_memory(SpillFile *file, uint64_t offset, const void *bytes, size_t size)
{
    if (offset > 100000) return false;
    bytes_put_raw(&file->bytes, bytes, size);
    return true;
}

static void read_memory(SpillFile *file, uint64_t offset, void *bytes, size_t size)
{
    memcpy(bytes, file->bytes.bytes + offset, size);
}

static void close_memory(SpillFile *file)
{
    bytes_deinit(&file->bytes);
    mem_free(NULL, file, sizeof(*file));
}

static const SpillDevice memory_device = {
    .open = open_memory, .write = write_memory, .read = read_memory, .close = close_memory};

typedef struct Pair {
    Mem *mems[2];
    Trace *plain, *packed;
} Pair;

/* Appends the same records and keyframes to the plain and the packed trace, until they have `count` records. */
static void grow(Pair *pair, uint64_t count, uint64_t salt)
{
    char chars[TEXT_MAX];
    TraceState state;
    state_init(&state, NULL);
    trace_state_at(pair->plain, trace_count(pair->plain), &state);
    for (uint64_t seq = state.seq + 1; seq <= count; seq++) {
        TraceRecord record = {.time = seq / 3, .seq = seq, .host = HOST_NONE, .type = TRACE_SAY};
        memset(chars, 'a' + (int)(seq % 26), sizeof(chars));
        record.u.SAY.text = (TraceText){chars, (uint32_t)(seq * salt % TEXT_MAX)};
        CU_ASSERT_FATAL(state_apply(&state, &record, NULL));
        trace_append(pair->plain, &record);
        trace_append(pair->packed, &record);
        if (seq % 1000 != 0) continue;
        trace_add_keyframe(pair->plain, &state);
        trace_add_keyframe(pair->packed, &state);
    }
    state_deinit(&state);
}

static Pair pair_create(void)
{
    Pair pair = {.mems = {mem_create(), mem_create()}};
    pair.plain = trace_create(pair.mems[0], &(TraceHeader){.seed = 1});
    pair.packed = trace_create(pair.mems[1], &(TraceHeader){.seed = 1});
    trace_set_spill(pair.packed, &memory_device);
    grow(&pair, COUNT, 37);
    return pair;
}

static void pair_destroy(Pair *pair)
{
    trace_destroy(pair->plain);
    trace_destroy(pair->packed);
    CU_ASSERT_EQUAL(mem_used(pair->mems[1]), 0);
    mem_destroy(pair->mems[0]);
    mem_destroy(pair->mems[1]);
}

static bool same_record(const Pair *pair, uint64_t seq)
{
    TraceRecord got, want;
    trace_get(pair->packed, seq, &got);
    trace_get(pair->plain, seq, &want);
    return got.seq == seq && got.time == want.time &&
           trace_text_equal(got.u.SAY.text, want.u.SAY.text);
}

static bool same_files(const Pair *pair)
{
    ByteWriter got = {0}, want = {0};
    trace_write(pair->packed, &got);
    trace_write(pair->plain, &want);
    bool same = got.size == want.size && memcmp(got.bytes, want.bytes, got.size) == 0;
    bytes_deinit(&got);
    bytes_deinit(&want);
    return same && trace_hash(pair->packed) == trace_hash(pair->plain);
}

static void packed_trace_is_read_in_any_order_with_less_memory(void)
{
    Pair pair = pair_create();
    TraceState state;
    state_init(&state, NULL);
    uint32_t wrong = 0;
    for (uint64_t seq = 1; seq <= COUNT; seq++) wrong += !same_record(&pair, seq);
    for (uint64_t seq = COUNT; seq >= 1; seq--) wrong += !same_record(&pair, seq);
    for (uint64_t i = 0; i < 200; i++) {
        uint64_t seq = 1 + i * 7919 % (COUNT - 3);
        wrong += trace_last_at(pair.packed, seq / 3) != seq / 3 * 3 + 2;
        wrong += !same_record(&pair, seq);
        trace_state_at(pair.packed, seq, &state);
        wrong += state.say_seq != seq;
    }

    CU_ASSERT_EQUAL(wrong, 0);
    CU_ASSERT_TRUE(same_files(&pair));
    CU_ASSERT_TRUE(mem_used(pair.mems[1]) < mem_used(pair.mems[0]) / 2);
    state_deinit(&state);
    pair_destroy(&pair);
}

static void packed_trace_can_be_cut_in_any_block(void)
{
    static const uint64_t kept[] = {COUNT - 1, 5000, 513, 0};
    Pair pair = pair_create();
    for (size_t i = 0; i < ARRAY_LENGTH(kept); i++) {
        trace_truncate(pair.plain, kept[i], UINT32_MAX, 0, 0);
        trace_truncate(pair.packed, kept[i], UINT32_MAX, 0, 0);
        grow(&pair, COUNT, 41 + 2 * i);
        CU_ASSERT_TRUE(same_record(&pair, kept[i] + 1));
        CU_ASSERT_TRUE(same_files(&pair));
    }
    pair_destroy(&pair);
}

void test_trace_packed_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: packed blocks", NULL, NULL);
    CU_ADD_TEST(suite, packed_trace_is_read_in_any_order_with_less_memory);
    CU_ADD_TEST(suite, packed_trace_can_be_cut_in_any_block);
}
