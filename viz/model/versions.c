/* versions.c -- which version each node runs: that of the run, or its own, as after an upgrade. */
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/config/profile.h"
#include "sim/trace/record.h"
#include "viz/model/internal.h"

#include <stdio.h>
#include <string.h>

VersionName version_name_of(Slice rules)
{
    VersionName name;
    Release release;
    snprintf(name.chars, sizeof(name.chars), "%.*s", (int)scan_until(rules, 0, " "), rules.chars);
    if (release_parse(name.chars, &release))
        snprintf(name.chars, sizeof(name.chars), "%s", release_label(release).chars);
    return name;
}

static uint8_t number_of(History *history, Slice rules)
{
    VersionName name = version_name_of(rules);
    for (uint32_t i = 0; i < history->version_names.count; i++) {
        if (strcmp(history->version_names.items[i].chars, name.chars) == 0) return (uint8_t)i;
    }
    if (history->version_names.count == UINT8_MAX) return UINT8_MAX - 1;
    array_push(NULL, &history->version_names, name);
    return (uint8_t)(history->version_names.count - 1);
}

void history_version(History *history, const TraceRecord *record)
{
    TraceText rules = record->u.RULES_SET.rules;
    const char *first = trace_header(history->trace)->profile;
    if (history->version_names.count == 0) number_of(history, slice_of(first));
    VersionNews news = {record->seq, record->host,
                        number_of(history, (Slice){rules.chars, rules.size})};
    array_push(NULL, &history->versions, news);
}

void model_derive_versions(Model *model)
{
    const History *history = &model->cache->history;
    array_clear(&model->versions);
    if (array_until(&history->versions, model->state.seq) == 0) return;
    for (uint32_t i = 0; i < history->version_names.count; i++) {
        VersionModel version = {.name = history->version_names.items[i]};
        array_push(NULL, &model->versions, version);
    }
    for (uint32_t i = 0; i < model->hosts.count; i++) model->hosts.items[i].version = 0;
    for (uint32_t i = 0; i < history->versions.count; i++) {
        const VersionNews *news = &history->versions.items[i];
        if (news->seq > model->state.seq) break;
        for (uint32_t k = 0; news->host == HOST_NONE && k < model->hosts.count; k++)
            model->hosts.items[k].version = news->version;
        if (news->host < model->hosts.count) model->hosts.items[news->host].version = news->version;
    }
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (!state_runs_node(&model->state.hosts.items[i])) continue;
        VersionModel *version = &model->versions.items[model->hosts.items[i].version];
        version->running++;
    }
}

bool model_is_mixed(const Model *model)
{
    uint32_t versions = 0;
    for (uint32_t i = 0; i < model->versions.count; i++)
        versions += model->versions.items[i].running > 0;
    return versions > 1;
}
