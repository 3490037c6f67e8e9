/* results.c -- see results.h. */
#include "sim/analysis/sweep/results.h"

#include "sim/analysis/sweep/line.h"
#include "sim/base/text/redact.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

char *sweep_copy_text(const char *chars, size_t size)
{
    return memcpy(mem_alloc(NULL, size + 1), chars, size);
}

void sweep_group_text(const SweepGroup *group, Text *out)
{
    for (uint32_t i = 0; i < group->count; i++) {
        RunSetting setting = {group->items[i].name, group->items[i].value};
        text_append(out, "%s%s=%s", i ? " " : "", setting.name,
                    run_setting_has_password(setting) ? REDACTED : setting.value);
    }
}

/* The group whose settings the line has. The search begins at `first`, because lines mostly come in order. */
static uint32_t group_of(const cJSON *line, const SweepGroup *groups, uint32_t count,
                         uint32_t first)
{
    const cJSON *set = cJSON_GetObjectItemCaseSensitive(line, "set");
    for (uint32_t step = 0; step < count; step++) {
        uint32_t i = (first + step) % count;
        bool same = (uint32_t)cJSON_GetArraySize(set) == groups[i].count;
        for (uint32_t k = 0; same && k < groups[i].count; k++) {
            const cJSON *value = cJSON_GetObjectItemCaseSensitive(set, groups[i].items[k].name);
            same =
                cJSON_IsString(value) && strcmp(value->valuestring, groups[i].items[k].value) == 0;
        }
        if (same) return i;
    }
    return count;
}

bool results_add(SweepResults *results, const char *line, const SweepGroup *groups, uint32_t count)
{
    cJSON *root = json_parse(line);
    const cJSON *seed = cJSON_GetObjectItemCaseSensitive(root, "seed");
    uint32_t known = results->lines.count;
    uint32_t last = known > 0 ? results->lines.items[known - 1].group : 0;
    uint32_t group = root ? group_of(root, groups, count, last) : count;
    bool fits = cJSON_IsString(seed) && group < count;
    if (fits) {
        SweepLine entry = {.group = group, .seed = strtoull(seed->valuestring, NULL, 10)};
        const char *release = json_text(root, "release");
        snprintf(entry.release, sizeof(entry.release), "%s", *release ? release : "1.2 or earlier");
        entry.chars = sweep_copy_text(line, strlen(line));
        array_push(NULL, &results->lines, entry);
    }
    cJSON_Delete(root);
    return fits;
}

void results_read(SweepResults *results, char *text, const SweepGroup *groups, uint32_t count)
{
    for (char *end; (end = strchr(text, '\n')) != NULL; text = end + 1) {
        *end = '\0';
        results_add(results, text, groups, count);
    }
}

static int compare(const void *left, const void *right)
{
    const SweepLine *a = left, *b = right;
    if (a->group != b->group) return a->group < b->group ? -1 : 1;
    return (a->seed > b->seed) - (a->seed < b->seed);
}

static void drop(SweepLine *line)
{
    mem_free(NULL, line->chars, strlen(line->chars) + 1);
}

void results_sort(SweepResults *results)
{
    uint32_t count = results->lines.count, kept = 0;
    SweepLine *lines = results->lines.items;
    if (count > 1) qsort(lines, count, sizeof(*lines), compare);
    for (uint32_t i = 0; i < count; i++) {
        if (kept > 0 && compare(&lines[kept - 1], &lines[i]) == 0) drop(&lines[i]);
        else lines[kept++] = lines[i];
    }
    results->lines.count = kept;
}

void results_remove(SweepResults *results, bool (*is_unwanted)(const SweepLine *line))
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < results->lines.count; i++) {
        if (is_unwanted(&results->lines.items[i])) drop(&results->lines.items[i]);
        else results->lines.items[kept++] = results->lines.items[i];
    }
    results->lines.count = kept;
}

bool results_have(const SweepResults *sorted, uint32_t group, uint64_t seed)
{
    SweepLine wanted = {.group = group, .seed = seed};
    if (sorted->lines.count == 0) return false;
    return bsearch(&wanted, sorted->lines.items, sorted->lines.count, sizeof(wanted), compare);
}

const char *results_next_release(const SweepResults *results, const char *previous)
{
    const char *next = NULL;
    for (uint32_t i = 0; i < results->lines.count; i++) {
        const char *release = results->lines.items[i].release;
        if (strcmp(release, previous) > 0 && (!next || strcmp(release, next) < 0)) next = release;
    }
    return next;
}

bool results_are_mixed(const SweepResults *results)
{
    const char *first = results_next_release(results, "");
    return first && results_next_release(results, first);
}

void results_deinit(SweepResults *results)
{
    for (uint32_t i = 0; i < results->lines.count; i++) drop(&results->lines.items[i]);
    array_deinit(NULL, &results->lines);
}
