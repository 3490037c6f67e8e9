/* unused_settings.h -- These functions find options that had no effect: a --set that the run has not read, and a
 * --profile that its scenario overrides. Otherwise a misspelt name would go unnoticed. */
#ifndef RUN_UNUSED_SETTINGS_H
#define RUN_UNUSED_SETTINGS_H

#include "lua/run/runner.h"

/* Returns false and sets *err if the scenario, which has ended, never read a setting that was given with --set. An
 * unread setting of a replay block is only a warning, because the window also saves such settings. */
bool unused_settings_check(const Script *script, Error *err);
/* Returns true and sets *warning if the script's setting number `index` has had no effect so far.
 * Returns false if the run has failed, since it may have failed before it could read the setting. */
bool unused_settings_has(Script *script, RunStatus status, uint32_t index, Error *warning);

typedef enum SettingOrigin { SETTING_OF_OPTION, SETTING_OF_REPLAY } SettingOrigin;

/* Writes the warning about an unread setting. `stopped` is when the run was stopped, or SIM_TIME_NEVER if it ended. */
void unused_settings_describe(SettingOrigin origin, const char *name, SimTime stopped,
                              Error *warning);
void unused_settings_describe_profile(const char *profile, Error *warning);

#endif
