/* test_trace_open.c -- an opened file reads and checks a block when it is first used (docs/reference/trace.md §6). */
#include "sim/trace/file/file.h"

#include "sim/base/assert.h"
#include "sim/trace/file/block.h"
#include "sim/trace/record.h"
#include "sim/trace/state/peer_runs.h"
#include "tests/fuzz/trace_reseal.h"
#include "tests/support/trace_random.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_trace_open_suite(void);

#define LONG_COUNT 45000 /* records: several blocks */

static void fail_on_refusal(const char *name, const Error *err)
{
    assert_fail(err->text, name, 0);
}

static ByteWriter file_of(const Trace *trace, TracePacking packing)
{
    ByteWriter bytes = {0};
    trace_write_as(trace, packing, &bytes);
    return bytes;
}

static Trace *open_copy(const ByteWriter *file, Error *err)
{
    ByteWriter copy = {0};
    bytes_put_raw(&copy, file->bytes, file->size);
    return trace_open(&copy, "test.trace", fail_on_refusal, err);
}

/* The last section with this tag. */
static FileSection find_last(const ByteWriter *file, const char *tag)
{
    FileSection last = {0};
    for (FileSection at = {0}; reseal_next(file->bytes, file->size, tag, &at);) last = at;
    CU_ASSERT_FATAL(last.start > 0);
    return last;
}

static bool says(const Error *err, const char *words)
{
    if (strstr(err->text, words)) return true;
    fprintf(stderr, "wanted \"%s\" in \"%s\"\n", words, err->text);
    return false;
}

static bool is_refused(const ByteWriter *file, const char *words)
{
    Error err = {{0}};
    Trace *trace = trace_read(file->bytes, file->size, &err);
    trace_destroy(trace);
    return !trace && says(&err, words);
}

static void check_same_moments(const Trace *opened, const Trace *trace)
{
    TraceState got, want;
    state_init(&got, NULL);
    state_init(&want, NULL);
    static const uint64_t seqs[] = {1, 3000, 2999, 30001, 0, LONG_COUNT, 20000};
    for (size_t i = 0; i < ARRAY_LENGTH(seqs); i++) {
        trace_state_at(trace, seqs[i], &want);
        CU_ASSERT_EQUAL(trace_last_at(opened, want.time), trace_last_at(trace, want.time));
        trace_state_at(opened, seqs[i], &got);
        CU_ASSERT_TRUE(state_equal(&got, &want, NULL));
    }
    state_deinit(&got);
    state_deinit(&want);
}

/* Damage in the last block of records leaves the earlier ones usable. */
static void check_damaged_records(ByteWriter *file)
{
    Error err = {{0}};
    FileSection block = find_last(file, "RECS");
    file->bytes[block.start + block.size / 2] ^= 1;
    Trace *opened = open_copy(file, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(opened);
    CU_ASSERT_TRUE(trace_reach(opened, 1000, &err));
    CU_ASSERT_FALSE(trace_reach(opened, LONG_COUNT, &err));
    CU_ASSERT_TRUE(says(&err, "section \"records\"") && says(&err, "the file is damaged"));
    CU_ASSERT_TRUE(is_refused(file, "the file is damaged"));
    trace_destroy(opened);
}

static void opened_file_is_the_trace_as_far_as_it_is_intact(void)
{
    Trace *trace = trace_random_make(1, LONG_COUNT, 3000);
    ByteWriter file = file_of(trace, TRACE_COMPRESSED), stored = file_of(trace, TRACE_STORED);
    Trace *opened = open_copy(&file, NULL);
    CU_ASSERT_PTR_NOT_NULL_FATAL(opened);

    CU_ASSERT_TRUE(stored.size > 2 * (size_t)BLOCK_SIZE);
    CU_ASSERT_TRUE(file.size < stored.size);
    CU_ASSERT_EQUAL(trace_count(opened), LONG_COUNT);
    CU_ASSERT_EQUAL(trace_end(opened), trace_end(trace));
    CU_ASSERT_EQUAL(trace_keyframe_count(opened), trace_keyframe_count(trace));
    check_same_moments(opened, trace);
    CU_ASSERT_EQUAL(trace_hash(opened), trace_hash(trace));
    /* The index identifies the content, whatever compressed it. */
    FileSection one = find_last(&file, "INDX"), other = find_last(&stored, "INDX");
    CU_ASSERT_EQUAL_FATAL(one.size, other.size);
    CU_ASSERT_EQUAL(memcmp(file.bytes + one.start, stored.bytes + other.start, one.size), 0);
    check_damaged_records(&file);

    trace_destroy(opened);
    trace_destroy(trace);
    bytes_deinit(&file);
    bytes_deinit(&stored);
}

/* Checks that only the file's last keyframe is refused, with `words` in the error, and only when it is asked for. */
static void check_last_keyframe(const ByteWriter *file, const char *words)
{
    Error err = {{0}};
    TraceState state;
    state_init(&state, NULL);
    Trace *opened = open_copy(file, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(opened);
    uint32_t last = trace_keyframe_count(opened) - 1;

    CU_ASSERT_TRUE(trace_reach(opened, trace_count(opened), &err));
    if (last > 0) CU_ASSERT_TRUE(trace_try_keyframe(opened, last - 1, &state, &err));
    CU_ASSERT_FALSE(trace_try_keyframe(opened, last, &state, &err));
    CU_ASSERT_TRUE(says(&err, "section \"keyframes\"") && says(&err, words));
    CU_ASSERT_TRUE(is_refused(file, words));

    trace_destroy(opened);
    state_deinit(&state);
}

static void damaged_keyframe_is_refused_when_it_is_used(void)
{
    Trace *trace = trace_random_make(2, 900, 300);
    ByteWriter file = file_of(trace, TRACE_COMPRESSED);
    file.bytes[find_last(&file, "KEYS").start] ^= 1;
    check_last_keyframe(&file, "the file is damaged");
    trace_reseal(file.bytes, file.size);
    check_last_keyframe(&file, "cannot be decompressed");
    trace_destroy(trace);
    bytes_deinit(&file);
}

typedef enum Forgery {
    FORGED_COUNTER,
    FORGED_STATUS,
    FORGED_SLOTS,
    FORGED_PRIMARY,
    FORGERY_COUNT
} Forgery;

/* Changes what a running process believes of another node. */
static void forge(TraceState *state, Forgery forgery)
{
    for (uint32_t i = 0; i < state->hosts.count * state->nodes.count; i++) {
        HostId host = (HostId)(i / state->nodes.count);
        NodeId node = (NodeId)(i % state->nodes.count);
        Belief belief = *state_belief(state, host, node);
        if (!belief.known || node == state->hosts.items[host].node) continue;
        if (forgery == FORGED_COUNTER) state->say_seq = state->seq + 1;
        if (forgery == FORGED_STATUS) state->hosts.items[host].status = PROCESS_DEAD;
        if (forgery == FORGED_SLOTS) belief.slots = bitpool_count(state->slots);
        if (forgery == FORGED_PRIMARY) belief.primary = (NodeId)state->nodes.count;
        state_set_belief(state, host, node, &belief);
        return;
    }
    CU_FAIL("no process knows another node");
}

/* Returns the first random trace that ends with a process knowing another node. New record types change its seed. */
static Trace *trace_with_beliefs(TraceState *state)
{
    for (uint64_t seed = 2;; seed++) {
        Trace *trace = trace_random_make(seed, 900, 0);
        trace_state_at(trace, trace_count(trace), state);
        for (uint32_t i = 0; i < state->hosts.count * state->nodes.count; i++) {
            HostId host = (HostId)(i / state->nodes.count);
            NodeId node = (NodeId)(i % state->nodes.count);
            if (state_belief(state, host, node)->known && node != state->hosts.items[host].node)
                return trace;
        }
        trace_destroy(trace);
    }
}

static void keyframe_that_no_records_could_make_is_refused(void)
{
    for (Forgery forgery = 0; forgery < FORGERY_COUNT; forgery++) {
        TraceState state;
        state_init(&state, NULL);
        Trace *trace = trace_with_beliefs(&state);
        forge(&state, forgery);
        trace_add_keyframe(trace, &state);
        ByteWriter file = file_of(trace, TRACE_COMPRESSED);

        check_last_keyframe(&file, "keyframe after record 900");

        bytes_deinit(&file);
        trace_destroy(trace);
        state_deinit(&state);
    }
}

/* The first row is that of the only block of records. */
static void index_must_agree_with_the_blocks(void)
{
    enum { HASH = 12, SIZE = 20, LAST = 28, TIME = 36 };
    static const struct {
        size_t field;
        uint64_t added;
        const char *want;
    } rows[] = {
        {HASH, 1, "does not have the hash"},
        {SIZE, 1, "cannot be decompressed"},
        {SIZE, UINT64_MAX, "cannot be decompressed"},
        {SIZE, (uint64_t)1 << 30, "bytes cannot hold"},
        {LAST, 1, "record 901 is malformed"},
        {LAST, UINT64_MAX, "its last record is not the one"},
        {LAST, (uint64_t)1 << 40, "not in order"},
        {TIME, UINT64_MAX, "its last record is not the one"},
        {TIME, SIM_TIME_MAX, "not in order"},
    };
    Trace *trace = trace_random_make(2, 900, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ByteWriter file = file_of(trace, TRACE_COMPRESSED);
        uint8_t *field = file.bytes + find_last(&file, "INDX").start + rows[i].field;
        reseal_put(field, reseal_get(field) + rows[i].added);
        trace_reseal(file.bytes, file.size);
        CU_ASSERT_TRUE(is_refused(&file, rows[i].want));
        bytes_deinit(&file);
    }
    trace_destroy(trace);
}

/* The reader refuses a block that expands more than BLOCK_RATIO_MAX times, so the writer must not make one. */
static void very_regular_block_can_be_read_again(void)
{
    enum { SIZE = 1 << 20 };
    uint8_t *zeros = mem_alloc(NULL, SIZE);
    Trace *trace = trace_create(NULL, &(TraceHeader){.seed = 1});
    for (int i = 0; i < 2; i++) trace_append_command(trace, zeros, SIZE);
    ByteWriter file = file_of(trace, TRACE_COMPRESSED);

    Trace *got = trace_read(file.bytes, file.size, NULL);

    CU_ASSERT_PTR_NOT_NULL_FATAL(got);
    CU_ASSERT_EQUAL(trace_hash(got), trace_hash(trace));
    trace_destroy(got);
    trace_destroy(trace);
    bytes_deinit(&file);
    mem_free(NULL, zeros, SIZE);
}

#define HOST_COUNT 200 /* some numbers of nodes take two bytes */

/* Of its hosts, only the first runs. */
static Trace *trace_with_one_process(void)
{
    Trace *trace = trace_create(NULL, &(TraceHeader){.level = 1});
    for (HostId i = 0; i < HOST_COUNT; i++) {
        char id[NODE_ID_SIZE + 1];
        snprintf(id, sizeof(id), "%040u", i + 1U);
        TraceRecord records[] = {
            {.type = TRACE_ADDR_DEFINED,
             .host = HOST_NONE,
             .u.ADDR_DEFINED = {.addr = i + 1U, .ip = i + 1U}},
            {.type = TRACE_HOST_ADDED,
             .host = i,
             .u.HOST_ADDED = {.name = trace_text(id + NODE_ID_SIZE - 3), .addr = i + 1U}},
            {.type = TRACE_NODE_DEFINED,
             .host = i,
             .u.NODE_DEFINED = {.node = i, .id = trace_text(id)}}};
        for (size_t k = 0; k < ARRAY_LENGTH(records); k++) trace_append(trace, &records[k]);
    }
    trace_append(trace, &(TraceRecord){.type = TRACE_PROCESS_STARTED});
    return trace;
}

/* The first host learns about the nodes from `first` to before `end`, as in a formed cluster. */
static void add_peers(Trace *trace, NodeId first, NodeId end, uint32_t epochs)
{
    for (NodeId peer = first; peer < end; peer++) {
        trace_append(trace, &(TraceRecord){.type = TRACE_PEER_ADDED,
                                           .cause = 1,
                                           .u.PEER_ADDED = {.peer = peer, .addr = peer + 1U}});
        trace_append(
            trace, &(TraceRecord){.type = TRACE_PEER_UP, .u.PEER_UP = {.peer = peer, .up = true}});
        for (uint64_t i = 0; i < epochs; i++)
            trace_append(trace, &(TraceRecord){.type = TRACE_PEER_EPOCH,
                                               .cause = 1,
                                               .u.PEER_EPOCH = {.peer = peer, .epoch = i * i * i}});
    }
}

/* Checks that the record `belief` is refused with `words`, after few and after many valid ones. */
static void check_refused_belief(TraceRecord belief, const char *words)
{
    for (NodeId before = 3; before <= 100; before += 97) {
        Error err = {{0}};
        Trace *trace = trace_with_one_process();
        add_peers(trace, 2, before, 1);
        uint64_t last = trace_append(trace, &belief);
        add_peers(trace, before, HOST_COUNT, 1);
        ByteWriter file = file_of(trace, TRACE_STORED);
        Trace *opened = open_copy(&file, &err);
        CU_ASSERT_FALSE(opened && trace_reach(opened, last, &err));
        CU_ASSERT_TRUE(says(&err, words) && is_refused(&file, err.text));
        trace_destroy(opened);
        trace_destroy(trace);
        bytes_deinit(&file);
    }
}

static void invalid_belief_of_time_zero_is_refused(void)
{
    check_refused_belief((TraceRecord){.type = TRACE_PEER_UP, .u.PEER_UP.peer = 1}, "not known");
    check_refused_belief((TraceRecord){.type = TRACE_PEER_ADDED, .host = 1}, "no process runs");
    check_refused_belief((TraceRecord){.type = TRACE_PEER_ADDED,
                                       .u.PEER_ADDED = {.peer = 1, .addr = HOST_COUNT + 1}},
                         "addr 201 is not defined");
    check_refused_belief((TraceRecord){.type = TRACE_PEER_ADDED, .u.PEER_ADDED.peer = 2},
                         "already known");
    check_refused_belief((TraceRecord){.type = TRACE_PEER_ADDED, .u.PEER_ADDED.peer = HOST_COUNT},
                         "peer 200 is not defined");
    check_refused_belief(
        (TraceRecord){.type = TRACE_PEER_SLOTS, .u.PEER_SLOTS = {.peer = 2, .slots = 1}},
        "slots 1 is not defined");
    check_refused_belief((TraceRecord){.type = TRACE_PEER_PRIMARY,
                                       .u.PEER_PRIMARY = {.peer = 2, .primary = HOST_COUNT}},
                         "primary 200 is not defined");
}

/* The records fill several blocks, and some epochs are too large for the shortcut that reads them (file_check.h). */
static void peers_of_time_zero_are_read_unchanged(void)
{
    Trace *trace = trace_with_one_process();
    add_peers(trace, 1, HOST_COUNT, 400);
    uint64_t last = trace_count(trace);
    trace_append(trace, &(TraceRecord){.type = TRACE_PEER_UP, .time = 1, .u.PEER_UP.peer = 1});
    ByteWriter file = file_of(trace, TRACE_STORED);
    Trace *opened = open_copy(&file, NULL);
    CU_ASSERT_PTR_NOT_NULL_FATAL(opened);

    const PeerRun *got = trace_peer_run(opened, last), *want = trace_peer_run(trace, last);

    CU_ASSERT_TRUE_FATAL(got && want && file.size > 2 * (size_t)BLOCK_SIZE);
    CU_ASSERT_TRUE(got->first == want->first && got->last == last);
    CU_ASSERT_EQUAL(got->added_count, HOST_COUNT - 1);
    CU_ASSERT_EQUAL(memcmp(got->added, want->added, sizeof(got->added)), 0);
    CU_ASSERT_EQUAL(trace_last_at(opened, 0), last);
    check_same_moments(opened, trace);
    ByteWriter again = file_of(opened, TRACE_STORED);
    CU_ASSERT_TRUE(again.size == file.size && memcmp(again.bytes, file.bytes, file.size) == 0);
    trace_destroy(opened);
    trace_destroy(trace);
    bytes_deinit(&file);
    bytes_deinit(&again);
}

void test_trace_open_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: an opened file", NULL, NULL);
    CU_ADD_TEST(suite, opened_file_is_the_trace_as_far_as_it_is_intact);
    CU_ADD_TEST(suite, damaged_keyframe_is_refused_when_it_is_used);
    CU_ADD_TEST(suite, keyframe_that_no_records_could_make_is_refused);
    CU_ADD_TEST(suite, index_must_agree_with_the_blocks);
    CU_ADD_TEST(suite, invalid_belief_of_time_zero_is_refused);
    CU_ADD_TEST(suite, peers_of_time_zero_are_read_unchanged);
    CU_ADD_TEST(suite, very_regular_block_can_be_read_again);
}
