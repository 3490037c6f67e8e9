/* unused_settings.h -- values of --set that a run has not read, and a --profile that its scenario overrides. */
#ifndef RUN_UNUSED_SETTINGS_H
#define RUN_UNUSED_SETTINGS_H

#include "lua/run/runner.h"

/* False and *err if a scenario that has ended has not read a setting. */
bool unused_settings_check(const Script *script, Error *err);
/* Whether the setting with this index has had no effect so far, and the sentence that says so. False for a run that
 * has failed: its error is the cause. */
bool unused_settings_has(Script *script, RunStatus status, uint32_t index, Error *warning);

/* Those sentences. `stopped` is SIM_TIME_NEVER if the scenario has ended. */
void unused_settings_describe(const char *name, SimTime stopped, Error *warning);
void unused_settings_describe_profile(const char *profile, Error *warning);

#endif
