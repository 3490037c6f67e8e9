/* script_chaos.h -- These functions start and stop the random faults of `serve --chaos`, which
 * lua/api/control/chaos.lua injects (docs/reference/slotscope-command.md). Like the verbs of script_control.h, the
 * faults continue after the script has ended. */
#ifndef HOST_SCRIPT_CHAOS_H
#define HOST_SCRIPT_CHAOS_H

#include "lua/host/script.h"
#include "sim/analysis/report/chaos_outcome.h"

#define CHAOS_DEFAULT_KINDS 0u

/* Parses the value of --faults into a bit for each kind; NULL gives CHAOS_DEFAULT_KINDS. Returns false and sets *err
 * for an unknown kind. */
bool script_chaos_read_kinds(const char *list, uint32_t *kinds, Error *err);
/* Starts to inject random faults of these kinds. The seed of the run determines them. */
bool script_chaos_begin(Script *script, uint32_t kinds, Error *err);
/* Call it regularly: an error of the scenario would otherwise hold up the repair of the present fault. */
void script_chaos_continue(Script *script);
/* Prevents further faults. Returns true while the last fault is being repaired, for which the script must keep
 * running. */
bool script_chaos_stop(Script *script);
/* Fills *outcome, which must be empty, with the results of the faults. The caller sets `is_default`. */
void script_chaos_outcome(Script *script, ChaosOutcome *outcome);
void script_chaos_outcome_deinit(ChaosOutcome *outcome);

#endif
