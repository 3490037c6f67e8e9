/* script_control.h -- This function passes the command SLOTSCOPE to the modules of lua/api/control
 * (docs/reference/slotscope-command.md). What they do counts as a user action, so it continues after the script has
 * ended. The tasks that they spawn begin with the next script_run. */
#ifndef HOST_SCRIPT_CONTROL_H
#define HOST_SCRIPT_CONTROL_H

#include "lua/host/script.h"
#include "sim/base/resp/resp.h"

/* Answers a SLOTSCOPE request. If that takes time, sets *ticket (0 at first) and returns false; call it again later. */
bool script_control(Script *script, const Slices *words, int64_t *ticket, Reply *reply);

#endif
