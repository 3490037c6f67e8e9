/* fuzz_split.c -- any bytes of a client at a real port: all that is not for the gateway goes on to
 * the server, in its order, and however the bytes are cut, the same is found in them. */
#include "tests/fuzz/targets.h"

#include "sim/base/assert.h"
#include "sim/gateway/split.h"

#include <string.h>

typedef struct Heard {
    Text passed, obeyed;
} Heard;

static void pass(void *state, Slice bytes)
{
    text_append_bytes(&((Heard *)state)->passed, bytes.chars, bytes.size);
}

static bool wants(void *state, SplitCommand command)
{
    (void)state;
    return command != SPLIT_MULTI;
}

static void take(void *state, SplitCommand command, Slice request)
{
    text_append(&((Heard *)state)->obeyed, "%d", (int)command);
    text_append_bytes(&((Heard *)state)->obeyed, request.chars, request.size);
}

/* `step` more bytes each time, or `most` requests. */
static void feed(const char *bytes, uint32_t size, uint32_t step, uint32_t most, Heard *heard)
{
    Split split = {0};
    SplitSink sink = {heard, pass, wants, take};
    uint32_t taken = 0;
    for (uint32_t end = step < size ? step : size;;) {
        uint64_t before = split.requests;
        taken += split_take(&split, (Slice){bytes + taken, end - taken}, most, &sink);
        SIM_ASSERT(taken <= end && split.requests - before <= most);
        if (split.requests - before == most && taken < end) continue;
        SIM_ASSERT(end - taken <= SPLIT_LARGEST);
        if (end == size) break;
        end = size - end < step ? size : end + step;
    }
    pass(heard, (Slice){bytes + taken, size - taken});
}

static bool is_same(const Text *a, const Text *b)
{
    return a->size == b->size && (a->size == 0 || memcmp(a->chars, b->chars, a->size) == 0);
}

int fuzz_split(const uint8_t *bytes, size_t size)
{
    Heard whole = {{0}, {0}}, cut = {{0}, {0}};
    if (size > SPLIT_LARGEST) return 0; /* where a request is too large depends on the cuts */
    feed((const char *)bytes, (uint32_t)size, (uint32_t)size + 1, UINT32_MAX, &whole);
    uint32_t chance = size > 0 ? bytes[0] : 0;
    feed((const char *)bytes, (uint32_t)size, 1 + chance % 7, 1 + chance % 3, &cut);
    SIM_ASSERT(is_same(&whole.passed, &cut.passed) && is_same(&whole.obeyed, &cut.obeyed));
    SIM_ASSERT(whole.passed.size <= size);
    text_deinit(&whole.passed);
    text_deinit(&whole.obeyed);
    text_deinit(&cut.passed);
    text_deinit(&cut.obeyed);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_split(bytes, size);
}
