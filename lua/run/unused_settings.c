/* unused_settings.c -- This file finds the --set and --profile options that had no effect (unused_settings.h). */
#include "lua/run/unused_settings.h"

#include "lua/syntax/source_text.h"
#include "lua/syntax/tokens.h"
#include "sim/base/text/duration.h"
#include "sim/base/text/scan.h"

#include <string.h>

bool unused_settings_has(Script *script, RunStatus status, uint32_t index, Error *warning)
{
    const ScriptSetting *setting = script_setting(script, index);
    if (status == RUN_FAILED || !setting || !setting->value) return false;
    if (strcmp(setting->name, "profile") == 0 && script_overridden_profile(script)) {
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

bool unused_settings_is_pending(const Script *script, RunStatus status, uint32_t index)
{
    return status != RUN_FINISHED &&
           unused_settings_may_read(script_source(script), script_setting(script, index)->name);
}

/* A key such as ["name"] does not count, because a replay block lists its settings in that form. */
static bool is_name_literal(const Tokens *tokens, uint32_t index, const char *name)
{
    const Token *token = &tokens->items[index];
    return token->kind == KIND_VALUE && token->size == strlen(name) + 2 &&
           memcmp(token->chars + 1, name, token->size - 2) == 0 &&
           !token_is(tokens, token_after(tokens, index), "]");
}

bool unused_settings_may_read(Slice source, const char *name)
{
    /* The API reads these itself: the steps of a drill, and the answers to unnamed predictions. */
    bool may_read = strcmp(name, "fault") == 0 || strcmp(name, "repair") == 0 ||
                    scan_starts(slice_of(name), "prediction");
    Text text = {0};
    Tokens tokens = {0};
    SourceProblem ignored;
    if (source_text_read(source, &text, &ignored))
        tokens_cut((Slice){text_chars(&text), text.size}, &tokens);
    for (uint32_t i = 0; i < tokens.count && !may_read; i++)
        may_read = is_name_literal(&tokens, i, name);
    array_deinit(NULL, &tokens);
    text_deinit(&text);
    return may_read;
}

void unused_settings_describe(SettingOrigin origin, const char *name, SimTime stopped,
                              Error *warning)
{
    const char *place = origin == SETTING_OF_REPLAY ? "replay: settings." : "--set ";
    if (stopped == SIM_TIME_NEVER)
        error_set(warning, "%s%s: the scenario has no such setting; correct the name, or remove it",
                  place, name);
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
