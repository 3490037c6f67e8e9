/* changed_settings.c -- This file lists the settings in which the nodes differ from the defaults. */
#include "sim/world/query/changed_settings.h"

#include "sim/config/conffile.h"
#include "sim/world/world.h"

#include <stdio.h>
#include <string.h>

typedef struct Row {
    char cells[128]; /* a setting's name and value, separated by a tab */
    uint64_t hosts[BITSET_WORDS_HOSTS];
} Row;

typedef ARRAY_OF(Row) Rows;

static void add(Rows *rows, HostId host, const char *name, Slice value)
{
    Row row = {0};
    uint32_t at = 0;
    snprintf(row.cells, sizeof(row.cells), "%s\t%.*s", name, (int)value.size, value.chars);
    while (at < rows->count && strcmp(rows->items[at].cells, row.cells) != 0) at++;
    if (at == rows->count) array_push(NULL, rows, row);
    bitset_add(rows->items[at].hosts, host);
}

/* Returns true for the settings that every deployment changes, which are not worth listing. */
static bool is_routine(const char *name)
{
    static const char *const names[] = {
        "cluster-enabled", "cluster-config-file", "cluster-port", "port", "bind", "dir", "logfile"};
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (strcmp(name, names[i]) == 0) return true;
    }
    return false;
}

static void add_config(Rows *rows, HostId host, const NodeConfig *config,
                       const NodeConfig *defaults)
{
    for (uint32_t i = 0; i < config_count(); i++) {
        char value[CONFIG_VALUE_SIZE], usual[CONFIG_VALUE_SIZE];
        config_file_text(config, i, value, sizeof(value));
        config_file_text(defaults, i, usual, sizeof(usual));
        if (strcmp(value, usual) != 0 && !is_routine(config_name(i)))
            add(rows, host, config_name(i), slice_of(value[0] ? value : "\"\""));
    }
}

/* Adds a directive that differs from its default. A free-text value is omitted: it may be a password, or differ for
 * each node. */
static void add_directive(Rows *rows, HostId host, uint32_t number, Release release, Slice value)
{
    const Setting *setting = setting_nearest(number, release), *original = setting_at(number);
    uint32_t index;
    if (original->status != SETTING_SIMULATED || slice_is(value, setting->value) ||
        is_routine(setting->name) || config_find(original->name, &index))
        return;
    add(rows, host, setting->name, setting->kind == SETTING_TEXT ? slice_of("") : value);
}

/* Adds the settings that NodeConfig does not hold. They come from redis.conf, unless CONFIG SET has replaced them. */
static void add_other_directives(Rows *rows, HostId number, const Host *host)
{
    Slice changed[SETTINGS_MAX] = {{0}}, conf = {text_chars(&host->conf), host->conf.size};
    Release release = host->config.release;
    ConfLine line;
    if (host->server) server_changed_settings(host->server, changed);
    while (conf_next(&conf, &line)) {
        uint32_t index;
        if (setting_find(slice_of(line.name), &index) && !changed[index].chars)
            add_directive(rows, number, index, release, slice_of(line.value));
    }
    for (uint32_t i = 0; i < SETTINGS_MAX; i++) {
        if (changed[i].chars) add_directive(rows, number, i, release, changed[i]);
    }
}

void sim_changed_settings(const Sim *sim, Text *rows)
{
    Rows found = {0};
    NodeConfig defaults = config_default();
    char rules[RULES_TEXT_SIZE], version[RELEASE_TEXT_SIZE + RULES_TEXT_SIZE];
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (host->is_client) continue;
        const NodeConfig *config = host->node ? &host->node->cfg : &host->config;
        if (!release_equal(defaults.release, config->release))
            defaults = config_default_of(config->release);
        Release release = rules_release(&host->rules);
        rules_text(release, &host->rules, rules);
        snprintf(version, sizeof(version), "%s%s", release_label(release).chars,
                 rules + strcspn(rules, " "));
        add(&found, (HostId)i, "version", slice_of(version));
        add_config(&found, (HostId)i, config, &defaults);
        add_other_directives(&found, (HostId)i, host);
    }
    for (uint32_t i = 0; i < found.count; i++) {
        text_append(rows, "%s%s\t", i > 0 ? "\n" : "", found.items[i].cells);
        text_append_ranges(rows, found.items[i].hosts, HOSTS_MAX, ',');
    }
    array_deinit(NULL, &found);
}
