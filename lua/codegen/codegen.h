/* codegen.h -- This module writes a recorded run as a scenario, whose lines of Lua submit the same commands (`slotscope
 * run TRACE --lua`, docs/howto/test-an-application.md).
 *
 * For a run without real clients, the scenario reproduces the run exactly, as far as the language can express it.
 * Thousands of requests of an application become one workload. A command that no line can express is named in a
 * comment. */
#ifndef CODEGEN_CODEGEN_H
#define CODEGEN_CODEGEN_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"
#include "sim/trace/trace.h"
#include "sim/world/sim.h"

/* Appends the scenario to *out; its first line names the trace as `name`. Returns false and sets *err if the trace has
 * no commands. */
[[nodiscard]] bool codegen_scenario(const Trace *recorded, const char *name,
                                    const ScriptEngine *scripts, Text *out, Error *err);
/* Returns true for a large cluster that release 1.0 recorded. The generated scenario will run differently, because
 * large clusters now batch their packets (sim/world/fast/batch.h). */
bool codegen_changes_batching(const Trace *recorded);
/* Returns true if release 1.1 or older recorded a run with initial keys and a restart. The generated scenario will run
 * differently, because initial keys are now on disk as well as in memory. */
bool codegen_changes_restarts(const Trace *recorded);

#endif
