/* unused_settings.h -- These functions find settings that had no effect: one that the run has not read, and a profile
 * that its scenario overrides. Such a run has tested something else than was asked, so it must not pass. */
#ifndef RUN_UNUSED_SETTINGS_H
#define RUN_UNUSED_SETTINGS_H

#include "lua/run/runner.h"

/* Returns true and sets *warning if the script's setting number `index` has had no effect so far.
 * Returns false if the run has failed, since it may have failed before it could read the setting. */
[[nodiscard]] bool unused_settings_has(Script *script, RunStatus status, uint32_t index,
                                       Error *warning);
/* Returns true if the run was stopped early, and the rest of its scenario may still use that setting. */
bool unused_settings_is_pending(const Script *script, RunStatus status, uint32_t index);
/* Returns true if the scenario `source` may read the setting `name`, as far as that can be seen without running it. */
bool unused_settings_may_read(Slice source, const char *name);

typedef enum SettingOrigin { SETTING_OF_OPTION, SETTING_OF_REPLAY } SettingOrigin;

/* Writes the sentence about an unread setting. `stopped` is when the run was stopped, or SIM_TIME_NEVER if it ended. */
void unused_settings_describe(SettingOrigin origin, const char *name, SimTime stopped,
                              Error *warning);
void unused_settings_describe_profile(const char *profile, Error *warning);

#endif
