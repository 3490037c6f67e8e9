/* codegen.h -- a recorded run as a scenario: what came into it, as lines of Lua that do the same
 * (`slotscope run TRACE --lua`, docs/howto/gateway.md).
 *
 * A run without clients from outside is the same again, bit for bit, as far as the language can say it. What
 * thousands of requests of an application were is told as one workload. What no line can say is named in
 * a comment. */
#ifndef CODEGEN_CODEGEN_H
#define CODEGEN_CODEGEN_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"
#include "sim/trace/trace.h"
#include "sim/world/sim.h"

/* `name` is what the trace is called in the first line. False and *err when it has no commands. */
bool codegen_scenario(const Trace *recorded, const char *name, const ScriptEngine *scripts,
                      Text *out, Error *err);
/* True for a large cluster that 1.0 recorded: only its scenario batches packets (sim/world/fast/batch.h). */
bool codegen_changes_batching(const Trace *recorded);
/* True for a run of 1.1 or older that has initial keys and a restart: only its scenario has those keys on disk. */
bool codegen_changes_restarts(const Trace *recorded);

#endif
