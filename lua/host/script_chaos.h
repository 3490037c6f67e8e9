/* script_chaos.h -- These functions start and stop the random faults of `serve --chaos`, which
 * lua/api/control/chaos.lua injects (docs/reference/slotscope-command.md). The faults count as user actions, so they
 * continue after the script has ended. */
#ifndef HOST_SCRIPT_CHAOS_H
#define HOST_SCRIPT_CHAOS_H

#include "lua/host/script.h"
#include "sim/analysis/report/chaos_outcome.h"

#define CHAOS_DEFAULT_KINDS 0u

/* Parses the value of --faults into a bit for each kind; NULL gives CHAOS_DEFAULT_KINDS. Returns false and sets *err
 * for an unknown kind. */
[[nodiscard]] bool script_chaos_read_kinds(const char *list, uint32_t *kinds, Error *err);
/* Starts to inject random faults of the kinds in the bit set `kinds`. The seed of the run determines the faults. */
[[nodiscard]] bool script_chaos_begin(Script *script, uint32_t kinds, Error *err);
/* Clears an error of the scenario, which would otherwise hold up the repair of the present fault. Call it regularly. */
void script_chaos_continue(Script *script);
/* Prevents further faults. Returns true while the last one is being repaired; keep the script running until then. */
bool script_chaos_stop(Script *script);
/* Fills the empty *outcome with the faults injected, their repairs and any failure; is_default is left unset. */
void script_chaos_outcome(Script *script, ChaosOutcome *outcome);
void script_chaos_outcome_deinit(ChaosOutcome *outcome);

#endif
