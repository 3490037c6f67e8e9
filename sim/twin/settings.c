/* settings.c -- see settings.h. */
#include "sim/twin/settings.h"

#include "sim/config/config.h"
#include "sim/twin/lines.h"

#include <string.h>

/* What changes how a cluster behaves, and holds neither secrets nor names. */
static const char *const names[] = {
    "cluster-node-timeout",
    "cluster-replica-validity-factor",
    "cluster-slave-validity-factor",
    "cluster-migration-barrier",
    "cluster-allow-replica-migration",
    "cluster-require-full-coverage",
    "cluster-allow-reads-when-down",
    "repl-timeout",
    "repl-ping-replica-period",
    "repl-ping-slave-period",
    "repl-backlog-size",
    "repl-diskless-sync",
    "repl-diskless-sync-delay",
    "min-replicas-to-write",
    "min-slaves-to-write",
    "min-replicas-max-lag",
    "min-slaves-max-lag",
    "appendonly",
    "appendfsync",
    "maxmemory-policy",
};

static const char *find_name(Slice word)
{
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (slice_is(word, names[i])) return names[i];
    }
    return NULL;
}

/* By the name of today; nothing for an invalid value. */
static void keep(Twin *twin, const char *name, Slice value_word)
{
    TwinSetting setting = {.differs = false};
    NodeConfig config = config_default();
    char value[CONFIG_VALUE_SIZE], given[TWIN_NAME_SIZE];
    uint32_t index;
    line_copy(value_word, given, sizeof(given));
    if (!config_find(name, &index)) return;
    if (!config_set(&config, name, given, NULL)) return;
    config_value_text(&config, index, value, sizeof(value));
    line_copy(slice_of(config_name(index)), setting.name, sizeof(setting.name));
    line_copy(slice_of(value), setting.value, sizeof(setting.value));
    for (uint32_t i = 0; i < twin->settings.count; i++) {
        TwinSetting *old = &twin->settings.items[i];
        if (strcmp(old->name, setting.name) != 0) continue;
        old->differs = old->differs || strcmp(old->value, setting.value) != 0;
        return;
    }
    array_push(NULL, &twin->settings, setting);
}

void settings_take(Twin *twin, const char *name, Slice line)
{
    Words words = {0};
    line_split(line, &words);
    uint32_t at = words.count > 1 && words.items[0].chars[words.items[0].size - 1] == ')';
    if (words.count == at + 1 && *name) keep(twin, name, words.items[at]);
    array_deinit(NULL, &words);
}

/* 3) "cluster-node-timeout" */
bool settings_read(Twin *twin, const Slice *words, uint32_t count, const char **next)
{
    bool is_numbered = count > 1 && words[0].size > 1 && words[0].chars[words[0].size - 1] == ')';
    if (is_numbered) words++, count--;
    char word[64];
    line_copy(words[0], word, sizeof(word));
    const char *name = find_name(words[0]);
    if (!config_known(word) && !name) return false;
    if (count == 1) *next = name ? name : "";
    else if (name) keep(twin, name, words[1]);
    return true;
}
