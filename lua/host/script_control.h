/* script_control.h -- the command SLOTSCOPE and `serve --chaos`, carried out by the modules of lua/api/control
 * (docs/reference/slotscope-command.md). What they do counts as done by hand: it goes on when the script has ended.
 * The tasks that they spawn begin with the next script_run. */
#ifndef HOST_SCRIPT_CONTROL_H
#define HOST_SCRIPT_CONTROL_H

#include "lua/host/script.h"
#include "sim/base/resp.h"

/* Answers a request whose first word is SLOTSCOPE; a ControlObey of sim/gateway/control.h. */
bool script_control(Script *script, const Slices *words, int64_t *ticket, Reply *reply);

/* Starts to inject faults that follow from the seed. */
bool script_chaos_begin(Script *script, Error *err);
/* Call it regularly: an error of the scenario would otherwise hold up the repair of the present fault. */
void script_chaos_continue(Script *script);
/* Lets no further fault begin, and counts those so far. True while the last one is being repaired, for which the
 * script has to run on. */
bool script_chaos_stop(Script *script, uint32_t *faults);

#endif
