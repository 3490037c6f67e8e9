/* fuzz_typed.c -- any bytes as a scenario that Lua refuses (lua/syntax/hints.h).
 *
 * A refusal has a sentence. The bytes are also searched for
 * a password. */
#include "tests/fuzz/targets.h"

#include "lua/syntax/hints.h"
#include "lua/syntax/source_password.h"
#include "sim/base/assert.h"

static void seek_hints(const Text *source)
{
    for (int line = 1; line <= 20; line++) {
        SourceProblem problem = {0};
        if (hints_find((Slice){text_chars(source), source->size}, line, "near '//'", &problem))
            SIM_ASSERT(problem.what.text[0] != '\0' && problem.line <= line);
    }
}

int fuzz_typed(const uint8_t *bytes, size_t size)
{
    Text source = {0};
    SourceProblem problem = {0};
    if (size > 1 << 20) return 0;
    if (source_text_read((Slice){(const char *)bytes, (uint32_t)size}, &source, &problem))
        seek_hints(&source);
    else SIM_ASSERT(problem.what.text[0] != '\0');
    int line = source_password_line((Slice){(const char *)bytes, (uint32_t)size});
    SIM_ASSERT(line >= 0 && (size_t)line <= size);
    text_deinit(&source);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_typed(bytes, size);
}
