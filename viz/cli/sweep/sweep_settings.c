/* sweep_settings.c -- see sweep_settings.h. */
#include "viz/cli/sweep/sweep_settings.h"

#include "lua/run/unused_settings.h"
#include "sim/analysis/sweep/line.h"
#include "viz/os/report.h"

#include <string.h>

#define UNREAD_PROFILE "--profile" /* in a result, for a profile that the scenario overrides */

void sweep_settings_record(const Script *script, Text *line)
{
    for (uint32_t i = 0; script_setting(script, i); i++) {
        const ScriptSetting *setting = script_setting(script, i);
        if (setting->value && !script_uses_setting(script, i)) line_add_unread(line, setting->name);
    }
    if (script_overridden_profile(script)) line_add_unread(line, UNREAD_PROFILE);
}

/* Returns the value that the command line gives this setting in the run `line`, or nullptr. */
static const char *given_value(const Runs *runs, const SweepLine *line, const char *name)
{
    RunSetting settings[RUN_SETTINGS_MAX];
    uint32_t count = plan_settings(&runs->plan, &runs->plan.groups.items[line->group], settings);
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(settings[i].name, name) == 0) return settings[i].value;
    return nullptr;
}

static bool is_unread_in_all(const SweepResults *results, const char *name)
{
    for (uint32_t i = 0; i < results->lines.count; i++)
        if (!line_has_unread(results->lines.items[i].chars, name)) return false;
    return true;
}

/* A setting that only some runs read is legitimate. */
static bool check_unread(const Runs *runs, Slice source, bool have_ended)
{
    const SweepLine *first = &runs->results.lines.items[0];
    bool has_all_runs = runs->results.lines.count == runs_count(runs), ok = true;
    Text unread = {0};
    for (uint32_t i = 0; line_unread_at(first->chars, i, &unread); i++) {
        const char *name = text_chars(&unread);
        if (strcmp(name, UNREAD_PROFILE) == 0 || !is_unread_in_all(&runs->results, name)) continue;
        Error problem;
        unused_settings_describe(given_value(runs, first, name) ? SETTING_OF_OPTION
                                                                : SETTING_OF_REPLAY,
                                 name, have_ended ? SIM_TIME_NEVER : runs->plan.until, &problem);
        bool may_read = unused_settings_may_read(source, name);
        if (may_read && !has_all_runs) continue; /* the other runs decide */
        report_error("slotscope", problem.text);
        ok &= may_read && !have_ended;
    }
    text_deinit(&unread);
    return ok;
}

/* One such run is enough: its row has the name of a version that it did not simulate. */
static bool check_profile(const Runs *runs, Slice source, bool have_ended)
{
    for (uint32_t i = 0; i < runs->results.lines.count; i++) {
        const SweepLine *line = &runs->results.lines.items[i];
        if (!line_has_unread(line->chars, UNREAD_PROFILE)) continue;
        const char *profile = given_value(runs, line, "profile");
        Error problem;
        unused_settings_describe_profile(profile ? profile : "of the replay block", &problem);
        report_error("slotscope", problem.text);
        return !have_ended && unused_settings_may_read(source, "profile");
    }
    return true;
}

bool sweep_settings_check(const Runs *runs)
{
    if (runs->results.lines.count == 0) return true;
    Slice source = {(const char *)runs->source.bytes, (uint32_t)runs->source.size};
    bool have_ended = runs->plan.until == PLAN_LONGEST || runs->plan.until == SIM_TIME_MAX;
    bool are_read = check_unread(runs, source, have_ended);
    return check_profile(runs, source, have_ended) && are_read;
}
