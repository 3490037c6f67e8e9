/* unused_settings.c -- This file finds the --set and --profile options that had no effect (unused_settings.h). */
#include "lua/run/unused_settings.h"

#include "sim/base/text/duration.h"

bool unused_settings_check(const Script *script, Error *err)
{
    uint32_t index = script_first_unused_setting(script);
    if (script_is_saved_setting(script, index)) return true;
    unused_settings_describe(SETTING_OF_OPTION, script_setting(script, index)->name, SIM_TIME_NEVER,
                             err);
    return false;
}

bool unused_settings_has(Script *script, RunStatus status, uint32_t index, Error *warning)
{
    const ScriptSetting *setting = script_setting(script, index);
    if (status == RUN_FAILED || !setting || !setting->value) return false;
    if (setting == script_overridden_profile(script)) {
        unused_settings_describe_profile(setting->value, warning);
        return true;
    }
    if (script_uses_setting(script, index)) return false;
    bool has_ended = status == RUN_FINISHED && !script_is_interrupted(script);
    unused_settings_describe(
        script_is_saved_setting(script, index) ? SETTING_OF_REPLAY : SETTING_OF_OPTION,
        setting->name, has_ended ? SIM_TIME_NEVER : sim_now(script_sim(script)), warning);
    return true;
}

void unused_settings_describe(SettingOrigin origin, const char *name, SimTime stopped,
                              Error *warning)
{
    const char *place = origin == SETTING_OF_REPLAY ? "replay: settings." : "--set ";
    if (stopped == SIM_TIME_NEVER)
        error_set(warning, "%s%s: the scenario has no such setting", place, name);
    else
        error_set(warning,
                  "%s%s: the scenario did not read this setting in the %s that it ran; check "
                  "the name",
                  place, name, duration_text(stopped, DURATION_EXACT).chars);
}

void unused_settings_describe_profile(const char *profile, Error *warning)
{
    error_set(warning,
              "the profile %s has no effect, because the scenario selects another; write "
              "setting(\"profile\", ...) around the name in the scenario",
              profile);
}
