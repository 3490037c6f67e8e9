/* script_run.h -- A ScriptRun is a Lua scenario, from a string or a file, that a test has run to its end. */
#ifndef SUPPORT_SCRIPT_RUN_H
#define SUPPORT_SCRIPT_RUN_H

#include "lua/host/script.h"
#include "sim/trace/record.h"

typedef struct ScriptRun {
    Script *script; /* NULL when it did not compile */
    ScriptStatus status;
    Error err;
} ScriptRun;

/* Returns the whole file, NUL-terminated, which the caller must free(); NULL if it cannot be read. */
char *script_read_file(const char *path, size_t *size);

ScriptRun script_run_bytes(const char *name, const char *bytes, size_t size, uint64_t seed);
ScriptRun script_run_text(const char *source, uint64_t seed); /* the script's name is "test.lua" */
/* Runs a script, and asserts that it finishes without an error. */
ScriptRun script_run_whole(const char *source, uint64_t seed);
/* Runs a script, and asserts that it fails with a one-line error that contains `part`. */
void script_run_refused(const char *source, const char *part);
/* Runs a scenario file, which must exist, with settings like those of `--set`. */
ScriptRun script_run_file(const char *path, uint64_t seed, const ScriptSetting *settings,
                          uint32_t count);
void script_run_close(ScriptRun *run);

/* Counts the script's expectations that held, or with `held` false those that failed, which it also prints. */
uint32_t script_expects(const ScriptRun *run, bool held);
/* Returns whether the script ran to its end, had at least one expectation, and all of them held. */
bool script_is_well(const ScriptRun *run);
/* Finds the `number`-th record of this type, counting from 1. Returns false if there are fewer. */
bool script_find_record(const ScriptRun *run, TraceType type, uint32_t number, TraceRecord *record);
uint64_t script_hash(const ScriptRun *run);

#endif
