/* plan.c -- see plan.h. */
#include "sim/analysis/sweep/plan.h"

#include "sim/analysis/export/json.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define FORMAT "slotscope-sweep"

static void free_text(const char *chars)
{
    if (chars) mem_free(NULL, (char *)(uintptr_t)chars, strlen(chars) + 1);
}

static void free_group(SweepGroup *group)
{
    for (uint32_t i = 0; i < group->count; i++) {
        free_text(group->items[i].name);
        free_text(group->items[i].value);
    }
    mem_free(NULL, group->items, group->count * sizeof(*group->items));
}

void plan_set(SweepGroup *group, const char *name, const char *value, size_t value_size)
{
    size_t size = group->count * sizeof(RunSetting);
    group->items = mem_resize(NULL, group->items, size, size + sizeof(RunSetting));
    group->items[group->count++] =
        (RunSetting){sweep_copy_text(name, strlen(name)), sweep_copy_text(value, value_size)};
}

void plan_init(SweepPlan *plan, const char *scenario)
{
    *plan =
        (SweepPlan){.scenario = sweep_copy_text(scenario, strlen(scenario)), .until = PLAN_LONGEST};
    array_push(NULL, &plan->groups, (SweepGroup){0});
}

void plan_clear_groups(SweepPlan *plan)
{
    for (uint32_t i = 0; i < plan->groups.count; i++) free_group(&plan->groups.items[i]);
    array_clear(&plan->groups);
}

void plan_deinit(SweepPlan *plan)
{
    free_text(plan->scenario);
    free_group(&plan->fixed);
    plan_clear_groups(plan);
    array_deinit(NULL, &plan->groups);
    *plan = (SweepPlan){0};
}

void plan_vary(SweepPlan *plan, const char *name, const char *values)
{
    SweepPlan varied = {0};
    for (uint32_t i = 0; i < plan->groups.count; i++) {
        const SweepGroup *old = &plan->groups.items[i];
        for (const char *at = values;; at++) {
            SweepGroup group = {0};
            size_t size = strcspn(at, ",");
            for (uint32_t k = 0; k < old->count; k++)
                plan_set(&group, old->items[k].name, old->items[k].value,
                         strlen(old->items[k].value));
            plan_set(&group, name, at, size);
            array_push(NULL, &varied.groups, group);
            at += size;
            if (*at == '\0') break;
        }
    }
    plan_clear_groups(plan);
    array_deinit(NULL, &plan->groups);
    plan->groups = varied.groups;
}

/* --- as JSON --- */

static cJSON *settings_of(const SweepGroup *group)
{
    cJSON *object = cJSON_CreateObject();
    for (uint32_t i = 0; i < group->count; i++)
        cJSON_AddStringToObject(object, group->items[i].name, group->items[i].value);
    return object;
}

uint32_t plan_settings(const SweepPlan *plan, const SweepGroup *group,
                       RunSetting settings[RUN_SETTINGS_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->fixed.count && count < RUN_SETTINGS_MAX; i++)
        settings[count++] = plan->fixed.items[i];
    for (uint32_t i = 0; i < group->count && count < RUN_SETTINGS_MAX; i++)
        settings[count++] = group->items[i];
    return count;
}

void plan_command(const SweepPlan *plan, uint32_t group, const char *verb, const char *path,
                  uint64_t seed, Text *out)
{
    RunSetting settings[RUN_SETTINGS_MAX];
    uint32_t count = plan_settings(plan, &plan->groups.items[group], settings);
    run_command_line(out, verb, path, &seed, settings, count);
    if (plan->until == PLAN_LONGEST) return;
    if (plan->until % SIM_MS == 0) text_append(out, " --until %" PRIu64 "ms", plan->until / SIM_MS);
    else if (plan->until != SIM_TIME_MAX) text_append(out, " --until %" PRIu64 "ns", plan->until);
}

void plan_write(const SweepPlan *plan, Text *out)
{
    cJSON *root = cJSON_CreateObject();
    cJSON_AddStringToObject(root, "format", FORMAT);
    cJSON_AddNumberToObject(root, "version", 1);
    cJSON_AddStringToObject(root, "scenario", plan->scenario);
    json_add_digits(root, "hash", plan->hash);
    json_add_digits(root, "first", plan->first);
    json_add_digits(root, "last", plan->last);
    json_add_digits(root, "until_ns", plan->until);
    cJSON_AddItemToObject(root, "set", settings_of(&plan->fixed));
    cJSON *groups = cJSON_AddArrayToObject(root, "groups");
    for (uint32_t i = 0; i < plan->groups.count; i++)
        cJSON_AddItemToArray(groups, settings_of(&plan->groups.items[i]));
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
}

bool plan_equals(const SweepPlan *a, const SweepPlan *b)
{
    Text first = {0}, second = {0};
    plan_write(a, &first);
    plan_write(b, &second);
    bool is_same = strcmp(text_chars(&first), text_chars(&second)) == 0;
    text_deinit(&first);
    text_deinit(&second);
    return is_same;
}

static bool read_number(const cJSON *root, const char *name, uint64_t *value)
{
    const char *chars = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, name));
    char *end = NULL;
    if (chars) *value = strtoull(chars, &end, 10);
    return chars && *chars != '\0' && *end == '\0';
}

static bool read_settings(const cJSON *object, SweepGroup *group)
{
    const cJSON *value;
    if (!cJSON_IsObject(object)) return false;
    cJSON_ArrayForEach(value, object)
    {
        if (!cJSON_IsString(value)) return false;
        plan_set(group, value->string, value->valuestring, strlen(value->valuestring));
    }
    return true;
}

bool plan_read(SweepPlan *plan, const char *text, Error *err)
{
    cJSON *root = json_parse(text);
    const char *format = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "format"));
    const char *scenario = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "scenario"));
    const cJSON *groups = cJSON_GetObjectItemCaseSensitive(root, "groups"), *each;
    *plan = (SweepPlan){0};
    bool fine = format && strcmp(format, FORMAT) == 0 && scenario && cJSON_GetArraySize(groups) > 0;
    if (fine) plan->scenario = sweep_copy_text(scenario, strlen(scenario));
    fine = fine && read_number(root, "hash", &plan->hash) &&
           read_number(root, "first", &plan->first) && read_number(root, "last", &plan->last) &&
           read_number(root, "until_ns", &plan->until) &&
           read_settings(cJSON_GetObjectItemCaseSensitive(root, "set"), &plan->fixed);
    if (!fine) groups = NULL;
    cJSON_ArrayForEach(each, groups)
    {
        SweepGroup group = {0};
        fine = fine && read_settings(each, &group);
        array_push(NULL, &plan->groups, group);
    }
    cJSON_Delete(root);
    if (fine) return true;
    plan_deinit(plan);
    return error_set(err, "sweep.json is not a valid sweep description");
}
