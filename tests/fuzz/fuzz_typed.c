/* fuzz_typed.c -- any bytes as a scenario that Lua refuses (lua/syntax/autocorrect.h).
 *
 * A refusal has a sentence, and a correction keeps the number of lines. The bytes are also searched for
 * a password. */
#include "tests/fuzz/targets.h"

#include "lua/syntax/autocorrect.h"
#include "lua/syntax/source_password.h"
#include "sim/base/assert.h"

#include <lauxlib.h>

#include <string.h>

static int count_lines(const Text *text)
{
    int count = 1;
    for (uint32_t i = 0; i < text->size; i++) count += text->chars[i] == '\n';
    return count;
}

/* NEL, LINE SEPARATOR and PARAGRAPH SEPARATOR end a line, unless they are in a string or comment. */
static int count_separators(const Text *text)
{
    int count = 0;
    for (const char *at = text_chars(text), *end = at + text->size; at < end; at++)
        count += strncmp(at, "\xC2\x85", 2) == 0 || strncmp(at, "\xE2\x80\xA8", 3) == 0 ||
                 strncmp(at, "\xE2\x80\xA9", 3) == 0;
    return count;
}

static void correct(const Text *source)
{
    Text corrected = {0};
    SourceProblem problem = {0};
    lua_State *L = luaL_newstate();
    int lines = count_lines(source);
    if (autocorrect_repair(L, (Slice){text_chars(source), source->size}, &corrected, &problem)) {
        SIM_ASSERT(count_lines(&corrected) >= lines);
        SIM_ASSERT(count_lines(&corrected) <= lines + count_separators(source));
        for (int line = 1; line <= lines && line <= 20; line++) {
            if (autocorrect_hint((Slice){text_chars(&corrected), corrected.size}, line, &problem))
                SIM_ASSERT(problem.what.text[0] != '\0');
        }
    } else {
        SIM_ASSERT(problem.what.text[0] != '\0');
    }
    SIM_ASSERT(lua_gettop(L) == 0);
    lua_close(L);
    text_deinit(&corrected);
}

int fuzz_typed(const uint8_t *bytes, size_t size)
{
    Text source = {0};
    SourceProblem problem = {0};
    if (size > 1 << 20) return 0;
    if (source_text_read((Slice){(const char *)bytes, (uint32_t)size}, &source, &problem))
        correct(&source);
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
