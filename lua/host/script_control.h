/* script_control.h -- This function passes the command SLOTSCOPE to the modules of lua/api/control
 * (docs/reference/slotscope-command.md). What they do counts as a user action, so it continues after the script has
 * ended. The tasks that they spawn begin with the next script_run. */
#ifndef HOST_SCRIPT_CONTROL_H
#define HOST_SCRIPT_CONTROL_H

#include "lua/host/script.h"
#include "sim/base/resp/resp.h"

/* Answers a SLOTSCOPE request. Returns false if the reply is not ready: call again with the same *ticket (first 0). */
bool script_control(Script *script, const Slices *words, int64_t *ticket, Reply *reply);

#endif
