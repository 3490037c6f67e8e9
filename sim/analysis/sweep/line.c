/* line.c -- see line.h. Numbers have at most six decimals, so that they are the same everywhere. */
#include "sim/analysis/sweep/line.h"

#include "sim/base/version.h"
#include "sim/trace/record.h"

#include <math.h>
#include <string.h>

#define FAILURES_MAX 20U /* in the line of one run */

/* --- writing --- */

static cJSON *begin(const SweepGroup *group, uint64_t seed, const char *end, const char *why)
{
    cJSON *root = cJSON_CreateObject(), *set = cJSON_AddObjectToObject(root, "set");
    for (uint32_t i = 0; i < group->count; i++)
        cJSON_AddStringToObject(set, group->items[i].name, group->items[i].value);
    json_add_digits(root, "seed", seed);
    cJSON_AddStringToObject(root, "end", end);
    cJSON_AddStringToObject(root, "why", why);
    return root;
}

void line_finish(cJSON *root, Text *out)
{
    if (!cJSON_HasObjectItem(root, "release"))
        cJSON_AddStringToObject(root, "release", SLOTSCOPE_VERSION);
    json_print(root, JSON_ONE_LINE, out);
    cJSON_Delete(root);
}

/* Adds the object `field` to a line, and the unit of each duration to its object "units". */
static void add_numbers(cJSON *root, const char *field, const RunNumbers *numbers, bool are_reports)
{
    cJSON *to = cJSON_AddObjectToObject(root, field), *units = NULL;
    for (uint32_t i = 0; i < numbers->items.count; i++) {
        const RunNumber *number = &numbers->items.items[i];
        if (number->is_report != are_reports) continue;
        if (number->text)
            json_add_bytes(to, number->name, (Slice){number->text, number->text_size});
        else cJSON_AddNumberToObject(to, number->name, number->value);
        if (number->is_duration && !units) units = cJSON_AddObjectToObject(root, "units");
        if (number->is_duration) cJSON_AddStringToObject(units, number->name, "s");
    }
}

/* The texts of the first expectations that failed, as an array. */
static cJSON *list_failures(const Trace *trace)
{
    cJSON *texts = cJSON_CreateArray();
    uint32_t count = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace) && count < FAILURES_MAX; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_EXPECT || record.u.EXPECT.held) continue;
        Text text = {0};
        text_append_bytes(&text, record.u.EXPECT.text.chars, record.u.EXPECT.text.size);
        cJSON_AddItemToArray(texts, cJSON_CreateString(text_chars(&text)));
        text_deinit(&text);
        count++;
    }
    return texts;
}

static cJSON *begin_run(const SweepGroup *group, uint64_t seed, const Trace *trace, const char *why,
                        bool has_failed)
{
    if (why[0] != '\0') return begin(group, seed, "mistake", why);
    if (!has_failed) return begin(group, seed, "held", "");
    cJSON *failures = list_failures(trace);
    cJSON *root = begin(group, seed, "failed", cJSON_GetStringValue(failures->child));
    cJSON_DeleteItemFromArray(failures, 0);
    if (failures->child) cJSON_AddItemToObject(root, "also_failed", failures);
    else cJSON_Delete(failures);
    return root;
}

static void add_reports(cJSON *root, const RunNumbers *numbers, SimTime at)
{
    cJSON_AddNumberToObject(root, "at", round((double)at / 1e3) / 1e6);
    add_numbers(root, "reports", numbers, true);
}

cJSON *line_create(const SweepGroup *group, uint64_t seed, const Trace *trace, const RunEnd *end,
                   const char *why)
{
    RunNumbers numbers = {0};
    SimTime moment = numbers_read(&numbers, trace, end);
    cJSON *root = begin_run(group, seed, trace, why,
                            numbers_find_exact(&numbers, "failed", false)->value > 0);
    add_reports(root, &numbers, moment);
    add_numbers(root, "measures", &numbers, false);
    numbers_deinit(&numbers);
    return root;
}

cJSON *line_create_brief(const SweepGroup *group, uint64_t seed, const Trace *trace,
                         bool has_failed, const RunNumbers *reports, SimTime at)
{
    cJSON *root = begin_run(group, seed, trace, "", has_failed);
    add_reports(root, reports, at);
    return root;
}

void line_write_end(const SweepGroup *group, uint64_t seed, const char *end, const char *why,
                    Text *out)
{
    line_finish(begin(group, seed, end, why), out);
}

void line_add_unread(Text *line, const char *setting)
{
    cJSON *root = json_parse(text_chars(line));
    cJSON *all = cJSON_GetObjectItemCaseSensitive(root, "all_unread");
    if (!all) {
        cJSON_AddStringToObject(root, "unread", setting);
        all = cJSON_AddArrayToObject(root, "all_unread");
    }
    cJSON_AddItemToArray(all, cJSON_CreateString(setting));
    text_clear(line);
    line_finish(root, line);
}

bool line_unread_at(const char *line, uint32_t index, Text *setting)
{
    if (!strstr(line, "\"unread\"")) return false; /* saves parsing most lines */
    cJSON *root = json_parse(line);
    const cJSON *all = cJSON_GetObjectItemCaseSensitive(root, "all_unread");
    const char *name = cJSON_GetStringValue(cJSON_GetArrayItem(all, (int)index));
    /* Older results have only "unread". */
    if (!all && index == 0)
        name = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(root, "unread"));
    bool is_found = name != NULL;
    text_clear(setting);
    if (is_found) text_append(setting, "%s", name);
    cJSON_Delete(root);
    return is_found;
}

bool line_has_unread(const char *line, const char *setting)
{
    Text name = {0};
    bool has = false;
    for (uint32_t i = 0; !has && line_unread_at(line, i, &name); i++)
        has = strcmp(text_chars(&name), setting) == 0;
    text_deinit(&name);
    return has;
}
