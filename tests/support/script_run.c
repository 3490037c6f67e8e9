/* script_run.c -- see script_run.h. */
#include "tests/support/script_run.h"

#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

char *script_read_file(const char *path, size_t *size)
{
    enum { FILE_MAX_SIZE = 1 << 22 };
    FILE *file = fopen(path, "rb");
    if (!file) return NULL;
    char *bytes = calloc(1, FILE_MAX_SIZE);
    if (bytes) *size = fread(bytes, 1, FILE_MAX_SIZE - 1, file);
    fclose(file);
    return bytes;
}

static ScriptRun run_with(const char *name, const char *bytes, size_t size,
                          const ScriptOptions *options)
{
    ScriptRun run = {.status = SCRIPT_FAILED};
    run.script = script_create(name, bytes, size, options, &run.err);
    if (run.script) run.status = script_run(run.script, SIM_TIME_MAX, &run.err);
    return run;
}

ScriptRun script_run_bytes(const char *name, const char *bytes, size_t size, uint64_t seed)
{
    return run_with(name, bytes, size, &(ScriptOptions){.seed = seed, .reproduce = name});
}

ScriptRun script_run_text(const char *source, uint64_t seed)
{
    return script_run_bytes("test.lua", source, strlen(source), seed);
}

ScriptRun script_run_file(const char *path, uint64_t seed, const ScriptSetting *settings,
                          uint32_t count)
{
    ScriptOptions options = {
        .seed = seed, .reproduce = path, .settings = settings, .setting_count = count};
    size_t size = 0;
    char *source = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    ScriptRun run = run_with(path, source, size, &options);
    free(source);
    return run;
}

ScriptRun script_run_whole(const char *source, uint64_t seed)
{
    ScriptRun run = script_run_text(source, seed);
    if (run.status != SCRIPT_FINISHED) fprintf(stderr, "%s\n%s\n", source, run.err.text);
    CU_ASSERT_EQUAL_FATAL(run.status, SCRIPT_FINISHED);
    return run;
}

void script_run_refused(const char *source, const char *part)
{
    ScriptRun run = script_run_text(source, 1);
    bool told =
        run.status == SCRIPT_FAILED && strstr(run.err.text, part) && !strchr(run.err.text, '\n');
    if (!told) fprintf(stderr, "%s: %s\n", source, run.err.text);
    CU_ASSERT_TRUE(told);
    script_run_close(&run);
}

void script_run_close(ScriptRun *run)
{
    script_destroy(run->script);
    run->script = NULL;
}

bool script_find_record(const ScriptRun *run, TraceType type, uint32_t number, TraceRecord *record)
{
    const Trace *trace = sim_trace(script_sim(run->script));
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, record);
        if (record->type == type && --number == 0) return true;
    }
    return false;
}

uint32_t script_expects(const ScriptRun *run, bool held)
{
    uint32_t count = 0;
    const Trace *trace = sim_trace(script_sim(run->script));
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_EXPECT || record.u.EXPECT.held != held) continue;
        count++;
        if (!held) {
            fprintf(stderr, "expect failed at %.3f s: %.*s\n", (double)record.time / 1e9,
                    (int)record.u.EXPECT.text.size, record.u.EXPECT.text.chars);
        }
    }
    return count;
}

bool script_is_well(const ScriptRun *run)
{
    return run->script && run->status == SCRIPT_FINISHED && script_expects(run, false) == 0 &&
           script_expects(run, true) > 0;
}

uint64_t script_hash(const ScriptRun *run)
{
    return trace_hash(sim_trace(script_sim(run->script)));
}
