/* script_run.h -- scripts for the tests of lua/: from a text or a file, run to their end. */
#ifndef SUPPORT_SCRIPT_RUN_H
#define SUPPORT_SCRIPT_RUN_H

#include "lua/host/script.h"
#include "sim/trace/record.h"

typedef struct ScriptRun {
    Script *script; /* NULL when it did not compile */
    ScriptStatus status;
    Error err;
} ScriptRun;

/* The whole file, NUL-terminated, from the plain heap; NULL when it cannot be read. */
char *script_read_file(const char *path, size_t *size);

ScriptRun script_run_bytes(const char *name, const char *bytes, size_t size, uint64_t seed);
ScriptRun script_run_text(const char *source, uint64_t seed); /* called "test.lua" */
/* Must come to its end. */
ScriptRun script_run_whole(const char *source, uint64_t seed);
/* Must fail with one sentence that has this part. */
void script_run_refused(const char *source, const char *part);
/* A file that must be there, with settings as those of `--set`. */
ScriptRun script_run_file(const char *path, uint64_t seed, const ScriptSetting *settings,
                          uint32_t count);
void script_run_close(ScriptRun *run);

/* How many expects held and failed; each failed one is printed. */
uint32_t script_expects(const ScriptRun *run, bool held);
/* Ran to its end, and every expect held; there was one at least. */
bool script_is_well(const ScriptRun *run);
/* The record of this type, the `number`-th of the trace (1..); false when there are not so many. */
bool script_find_record(const ScriptRun *run, TraceType type, uint32_t number, TraceRecord *record);
uint64_t script_hash(const ScriptRun *run);

#endif
