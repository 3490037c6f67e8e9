/* fuzz_terminal.c -- any bytes as lines of the terminal (lua/api/terminal), and as a pattern of its grep.
 *
 * No line fails the scenario or ends with an internal error, and Ctrl-C leads back to a shell that works. */
#include "tests/fuzz/targets.h"

#include "lua/host/script.h"
#include "lua/stdlib/regex.h"
#include "sim/base/assert.h"
#include "sim/base/text/quote.h"

#include <stdio.h>

#define INPUT_MAX 70000
#define LINES_MAX 40

/* The node has no slots, so no command can fill the memory with keys. */
static const char scenario[] =
    "node { ip = '127.0.0.1', port = 7000, conf = 'user default on nopass ~* &* +@all -debug "
    "-@scripting' }\n"
    "every('50ms', function() terminal('^C', { background = true }) end)\n"
    "for _, line in ipairs(lines) do\n"
    "  local _, status, notes = terminal(line)\n"
    "  assert(status ~= 70, notes)\n"
    "end\n"
    "for _ = 1, 2 do\n" /* the periodic Ctrl-C may hit one attempt */
    "  if terminal '^C\\n^C\\nls n1 | wc -l':find '3\\n$' then return end\n"
    "end\n"
    "error 'the shell does not answer'\n";

static void search(Slice pattern, Slice text)
{
    Regex regex;
    RegexOptions options = {.is_extended = text.size % 2 == 0, .whole_words = text.size % 5 == 0};
    if (regex_compile(&regex, pattern, options)) return;
    RegexMatch match = regex_find(&regex, text, 0);
    SIM_ASSERT(match.start <= match.end);
    SIM_ASSERT(match.end <= text.size);
    SIM_ASSERT(match.work <= ((uint64_t)text.size + 1) * (uint64_t)regex.count);
}

int fuzz_terminal(const uint8_t *bytes, size_t size)
{
    if (size > INPUT_MAX) return 0;
    Slice input = {(const char *)bytes, (uint32_t)size};
    Text source = {0};
    Error err = {{0}};
    text_append(&source, "local lines = {");
    for (uint32_t at = 0, count = 0; at < input.size && count < LINES_MAX; count++) {
        Slice line = {input.chars + at, 0};
        while (at + line.size < input.size && line.chars[line.size] != '\n') line.size++;
        if (count == 0) search(line, input);
        quote_lua(&source, line);
        text_append(&source, ",");
        at += line.size + 1;
    }
    text_append(&source, "}\n%s", scenario);
    ScriptOptions options = {.seed = 1, .skips_keyframes = true};
    Script *script = script_create("fuzz.lua", source.chars, source.size, &options, &err);
    bool is_finished = script && script_run(script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED;
    if (!is_finished) (void)fprintf(stderr, "%s\n", err.text);
    SIM_ASSERT(is_finished);
    script_destroy(script);
    text_deinit(&source);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_terminal(bytes, size);
}
