/* fuzz_trace.c -- any bytes as a trace file.
 *
 * A random change nearly always breaks a checksum first, so the input is read twice: as it is, and
 * with its checksums made right, so that what stands behind them is reached. What is accepted must
 * be usable to the last record and keyframe, and must be the same trace when it is written and read again. The reader
 * of trace_open checks less, so what only it accepts must be usable up to a refusal. */
#include "tests/fuzz/targets.h"

#include "sim/base/assert.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"
#include "tests/fuzz/trace_reseal.h"

#include <string.h>

static void use_records(const Trace *trace, TraceState *state)
{
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        Text text = {0};
        trace_get(trace, seq, &record);
        bool applied = state_apply(state, &record, NULL);
        SIM_ASSERT(applied);
        if (seq < 200) trace_record_text(&record, state, &text);
        text_deinit(&text);
    }
}

static void use(const Trace *trace)
{
    TraceState folded, state;
    state_init(&folded, NULL);
    state_init(&state, NULL);
    use_records(trace, &folded);
    trace_state_at(trace, trace_count(trace), &state);
    SIM_ASSERT(state_equal(&folded, &state, NULL));
    trace_state_at(trace, trace_count(trace) / 2, &state);
    SIM_ASSERT(trace_last_at(trace, SIM_TIME_NEVER) == trace_count(trace));
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        uint32_t size;
        trace_command(trace, i, &size);
    }
    state_deinit(&state);
    state_deinit(&folded);
}

static void check_refusal(const Error *err)
{
    SIM_ASSERT(strncmp(err->text, "trace file, section \"", 21) == 0);
}

static void refuse_unasked(const char *name, const Error *err)
{
    assert_fail(err->text, name, 0);
}

/* Folds on from each keyframe to the next, as the view does. */
static bool use_opened(const Trace *trace, TraceState *state, Error *err)
{
    if (!trace_reach(trace, trace_count(trace), err)) return false;
    uint32_t count = trace_keyframe_count(trace);
    for (uint32_t i = 0; i < count; i++) {
        if (!trace_try_keyframe(trace, i, state, err)) return false;
        uint64_t last = i + 1 < count ? trace_keyframe_seq(trace, i + 1) : trace_count(trace);
        for (bool follows = true; follows && state->seq < last;) {
            TraceRecord record;
            trace_get(trace, state->seq + 1, &record);
            follows = state_apply(state, &record, NULL);
        }
    }
    return true;
}

/* `whole` is what trace_read made of the bytes. */
static void open_and_use(const uint8_t *bytes, size_t size, const Trace *whole)
{
    Error err = {{0}};
    ByteWriter copy = {0};
    TraceState state;
    state_init(&state, NULL);
    bytes_put_raw(&copy, bytes, size);
    Trace *trace = trace_open(&copy, "fuzz", refuse_unasked, &err);
    bool is_usable = trace && use_opened(trace, &state, &err);
    if (!is_usable) check_refusal(&err);
    if (whole) SIM_ASSERT(is_usable && trace_hash(trace) == trace_hash(whole));
    trace_destroy(trace);
    state_deinit(&state);
}

static void write_and_read(const Trace *trace)
{
    ByteWriter file = {0};
    trace_write(trace, &file);
    Trace *again = trace_read(file.bytes, file.size, NULL);
    SIM_ASSERT(again && trace_hash(again) == trace_hash(trace));
    trace_destroy(again);
    bytes_deinit(&file);
}

static void read_and_use(const uint8_t *bytes, size_t size)
{
    Error err = {{0}};
    Trace *trace = trace_read(bytes, size, &err);
    if (trace) {
        use(trace);
        write_and_read(trace);
    } else {
        check_refusal(&err);
    }
    open_and_use(bytes, size, trace);
    trace_destroy(trace);
}

int fuzz_trace(const uint8_t *bytes, size_t size)
{
    read_and_use(bytes, size);
    if (size < RESEAL_START) return 0;
    uint8_t *copy = mem_alloc(NULL, size);
    memcpy(copy, bytes, size);
    trace_reseal(copy, size);
    read_and_use(copy, size);
    mem_free(NULL, copy, size);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_trace(bytes, size);
}
