/* unused_settings.h -- These functions find options that had no effect: a --set that the run has not read, and a
 * --profile that its scenario overrides. Otherwise a misspelt name would go unnoticed. */
#ifndef RUN_UNUSED_SETTINGS_H
#define RUN_UNUSED_SETTINGS_H

#include "lua/run/runner.h"

/* Returns false and sets *err if a scenario that has ended has not read one of its settings. */
bool unused_settings_check(const Script *script, Error *err);
/* Returns true and sets *warning if the setting with this index has had no effect so far. Returns false for a run that
 * has failed, because its error is the cause. */
bool unused_settings_has(Script *script, RunStatus status, uint32_t index, Error *warning);

/* These write the warnings of unused_settings_has. `stopped` is SIM_TIME_NEVER if the scenario has ended. */
void unused_settings_describe(const char *name, SimTime stopped, Error *warning);
void unused_settings_describe_profile(const char *profile, Error *warning);

#endif
