/* assigned.c -- see assigned.h. */
#include "lua/classroom/homework/assigned.h"

#include "lua/host/judge.h"
#include "lua/host/lab.h"

#include <string.h>

bool assigned_play(Assigned *scenario, const char *path, Slice source, ScriptOptions options,
                   RunGoal goal, Error *err)
{
    text_append(&scenario->path, "%s", path);
    bytes_put_raw(&scenario->source, source.chars, source.size);
    work_init(&scenario->blank, path, source, options.seed, options.settings,
              options.setting_count);
    scenario->options = options;
    scenario->goal = goal;
    scenario->script = runner_open(text_chars(&scenario->path), source, RUN_MEASURED, options, err);
    if (!scenario->script) return false;
    if (!script_has_end_card(scenario->script)) return true;
    return work_questions_play(&scenario->questions, scenario->script, goal, err) &&
           script_check_solvable(scenario->script, err);
}

Script *assigned_play_first_edition(const Assigned *scenario, bool uses_default,
                                    WorkRecord *settings)
{
    ScriptOptions options = scenario->options;
    Slice source = {(const char *)scenario->source.bytes, (uint32_t)scenario->source.size};
    WorkQuestions questions = {0};
    Error ignored;
    if (uses_default) work_set(settings, (RunSetting){"profile", PROFILE_DEFAULT});
    for (uint32_t i = 0; i < options.setting_count; i++) work_set(settings, options.settings[i]);
    options.settings = settings->settings.items;
    options.setting_count = settings->settings.count;
    options.edition = RULES_EDITION_FIRST;
    Script *script =
        runner_open(text_chars(&scenario->path), source, RUN_MEASURED, options, &ignored);
    bool is_played = script && work_questions_play(&questions, script, scenario->goal, &ignored);
    work_questions_deinit(&questions);
    if (!is_played) script_destroy(script);
    return is_played ? script : NULL;
}

void assigned_deinit(AssignedList *scenarios)
{
    for (uint32_t i = 0; i < scenarios->count; i++) {
        Assigned *each = &scenarios->items[i];
        work_questions_deinit(&each->questions);
        work_questions_deinit(&each->unassigned);
        script_destroy(each->script);
        work_deinit(&each->blank);
        bytes_deinit(&each->source);
        text_deinit(&each->path);
    }
    array_deinit(NULL, scenarios);
}

uint32_t assigned_find(const AssignedList *scenarios, const WorkRecord *record)
{
    uint32_t found = ASSIGNED_NONE, best = 0;
    for (uint32_t i = 0; i < scenarios->count; i++) {
        const WorkRecord *blank = &scenarios->items[i].blank;
        uint32_t likeness =
            4U * (blank->edition == record->edition) +
            2U * (strcmp(text_chars(&blank->scenario), text_chars(&record->scenario)) == 0) +
            (strcmp(text_chars(&blank->title), text_chars(&record->title)) == 0);
        if (likeness <= best) continue;
        best = likeness;
        found = i;
    }
    return found;
}

uint32_t assigned_maximum(const AssignedList *scenarios)
{
    uint32_t sum = 0;
    for (uint32_t i = 0; i < scenarios->count; i++) {
        const Assigned *each = &scenarios->items[i];
        sum += work_score(&each->blank, &each->questions).maximum;
    }
    return sum;
}
