/* settings.c -- combines the layers of configuration (layer.h) into the directives of each node (settings.h).
 *
 * A node gets a directive from the first of these that has it:
 *   1. its own CONFIG GET, INFO or file
 *   2. a configuration that belongs to no known node; of several, replies before files, and then the first
 *   3. the default, if the input has a file of the node
 *   4. the value that most other nodes have */
#include "sim/twin/settings.h"

#include "sim/twin/address.h"
#include "sim/config/conffile.h"
#include "sim/twin/layer.h"
#include "sim/twin/read/lines.h"
#include "sim/twin/view.h"

#include <string.h>

typedef struct Settling {
    Twin *twin;
    ValuePool pool;
    ARRAY_OF(Layer) layers;
    TwinSet has_file, has_borrowed;
    uint32_t values[TWIN_NODES_MAX]; /* of the current directive, by node */
} Settling;

/* --- layers --- */

static void mark_included(const Twin *twin, bool *is_included)
{
    for (uint32_t i = 0; i < twin->directives.count; i++) {
        const TwinDirective *include = &twin->directives.items[i];
        if (include->setting != DIRECTIVE_INCLUDE || is_included[include->place.file]) continue;
        for (uint32_t file = layer_find_included(twin, include, 0); file < twin->files.count;
             file = layer_find_included(twin, include, file + 1))
            is_included[file] = true;
    }
}

static void read_layers(Settling *settling)
{
    Twin *twin = settling->twin;
    const TwinDirective *all = twin->directives.items;
    bool *is_included = mem_alloc(NULL, twin->files.count * sizeof(bool));
    mark_included(twin, is_included);
    for (uint32_t first = 0, end = 0; first < twin->directives.count; first = end) {
        bool has[SOURCE_COUNT] = {false};
        for (; end < twin->directives.count && all[end].view == all[first].view; end++)
            has[all[end].source] = true;
        if (is_included[all[first].place.file]) has[SOURCE_FILE] = false;
        uint32_t node = twin->views.items[all[first].view].node;
        for (SettingSource source = 0; source < SOURCE_COUNT; source++) {
            if (!has[source]) continue;
            Layer layer = {.node = node, .source = source, .release = twin->release};
            if (node != TWIN_NO_NODE) layer.release = twin->nodes.items[node].release;
            if (node != TWIN_NO_NODE && source == SOURCE_FILE)
                bitset_add(settling->has_file.bits, node);
            layer_read(twin, first, end, &settling->pool, &layer);
            array_push(NULL, &settling->layers, layer);
        }
    }
    mem_free(NULL, is_included, twin->files.count * sizeof(bool));
}

/* --- one directive --- */

static uint32_t most_common(const uint32_t *values, uint32_t count)
{
    uint32_t best = VALUE_NONE, most = 0;
    for (uint32_t i = 0; i < count && most < count - i; i++) {
        uint32_t same = 0;
        for (uint32_t k = i; values[i] != VALUE_NONE && values[i] != best && k < count; k++)
            same += values[k] == values[i];
        if (same <= most) continue;
        best = values[i];
        most = same;
    }
    return best;
}

/* Steps 1 and 2. Returns false if no layer has the directive. */
static bool apply_layers(Settling *settling, uint32_t setting, uint32_t *shared)
{
    bool is_given = false;
    memset(settling->values, 0, sizeof(settling->values));
    for (SettingSource source = 0; source < SOURCE_COUNT; source++) {
        uint32_t first = VALUE_NONE;
        for (uint32_t i = 0; i < settling->layers.count; i++) {
            const Layer *layer = &settling->layers.items[i];
            if (layer->source != source || layer->values[setting] == VALUE_NONE) continue;
            if (layer->node != TWIN_NO_NODE) settling->values[layer->node] = layer->values[setting];
            else if (first == VALUE_NONE) first = layer->values[setting];
            is_given = true;
        }
        if (first != VALUE_NONE) *shared = first;
    }
    return is_given;
}

/* Steps 2 to 4. A list with epochs has flags too, and so shows which replicas do not fail over. */
static void fill_values(Settling *settling, uint32_t setting, uint32_t shared)
{
    const Twin *twin = settling->twin;
    uint32_t *values = settling->values;
    bool is_flag = strcmp(setting_at(setting)->name, "cluster-replica-no-failover") == 0;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (values[i] == VALUE_NONE) values[i] = shared;
        bool is_known = bitset_has(settling->has_file.bits, i) || (is_flag && node->has_epoch);
        if (values[i] == VALUE_NONE && is_known)
            values[i] = layer_value_default(&settling->pool, setting, node->release);
    }
    uint32_t usual = most_common(values, twin->nodes.count);
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        if (values[i] != VALUE_NONE) continue;
        values[i] = usual;
        bitset_add(settling->has_borrowed.bits, i);
    }
}

/* Nodes of another profile may not have the directive or the value. Without host names, MOVED would name no node. */
static void drop_impossible(Settling *settling, uint32_t setting)
{
    Twin *twin = settling->twin;
    const char *name = setting_at(setting)->name;
    TwinSet lacking = {{0}};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        const char *value = layer_value_text(&settling->pool, settling->values[i]);
        bool needs_name = strcmp(name, "cluster-preferred-endpoint-type") == 0 &&
                          strcmp(value, "hostname") == 0 && !node->host_name[0];
        if (!needs_name && config_check(node->release, name, value, NULL)) continue;
        uint32_t fallback = layer_value_default(&settling->pool, setting, node->release);
        if (settling->values[i] != fallback) bitset_add(lacking.bits, i);
        settling->values[i] = fallback;
    }
    Text before = {0};
    text_append(&before, "%s on ", name);
    account_nodes(twin, TWIN_UNUSED, text_chars(&before), &lacking,
                  ", for lack of a host name or of support in the profile");
    text_deinit(&before);
}

/* Unless it is written, `like` turns tls-replication on for a node of a TLS cluster. */
static bool is_tls_replication(const Twin *twin, uint32_t setting, uint32_t node)
{
    return twin->nodes.items[node].is_tls &&
           strcmp(setting_at(setting)->name, "tls-replication") == 0;
}

/* The line that switches off the protection of the bus port matters at the upgrade to a release that has it on. */
static bool waives_protection(Settling *settling, uint32_t setting, uint32_t node)
{
    if (strcmp(setting_at(setting)->name, CONF_BUS_PROTECTION) != 0) return false;
    for (uint32_t i = 0; i < settling->layers.count; i++) {
        const Layer *layer = &settling->layers.items[i];
        if (layer->source == SOURCE_FILE && (layer->node == node || layer->node == TWIN_NO_NODE) &&
            layer->values[setting] != VALUE_NONE)
            return setting_in(setting, settling->twin->nodes.items[node].release) != NULL;
    }
    return false;
}

static bool is_default(Settling *settling, uint32_t setting, uint32_t node)
{
    if (waives_protection(settling, setting, node)) return false;
    if (is_tls_replication(settling->twin, setting, node)) return false;
    Release release = settling->twin->nodes.items[node].release;
    return settling->values[node] == layer_value_default(&settling->pool, setting, release);
}

static void add_setting(Settling *settling, uint32_t setting, uint32_t value, uint32_t node)
{
    TwinSetting added = {.name = setting_at(setting)->name, .node = node};
    line_copy(slice_of(layer_value_text(&settling->pool, value)), added.value, sizeof(added.value));
    array_push(NULL, &settling->twin->settings, added);
}

/* A twin without this directive states that its persistence is unknown. */
static bool is_save(uint32_t setting)
{
    return strcmp(setting_at(setting)->name, "save") == 0;
}

/* The value of the majority is written for the cluster, and the others for their nodes. */
static void write_values(Settling *settling, uint32_t setting)
{
    const Twin *twin = settling->twin;
    uint32_t usual = most_common(settling->values, twin->nodes.count), needed = 0;
    bool is_valid = true;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        needed += settling->values[i] == usual && !is_default(settling, setting, i);
        is_valid = is_valid && config_check(twin->nodes.items[i].release, setting_at(setting)->name,
                                            layer_value_text(&settling->pool, usual), NULL);
    }
    bool is_shared = is_valid && (2 * needed > twin->nodes.count || is_save(setting));
    if (is_shared) add_setting(settling, setting, usual, TWIN_NO_NODE);
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        if (is_shared ? settling->values[i] != usual : !is_default(settling, setting, i))
            add_setting(settling, setting, settling->values[i], i);
    }
}

static void cite_line(Settling *settling, const Layer *layer, LayerLine line)
{
    Twin *twin = settling->twin;
    const TwinDirective *directive = &twin->directives.items[line.directive];
    const char *name = setting_at(directive->setting)->name;
    uint32_t value = layer->values[directive->setting];
    TwinPlace place = directive->place;
    bool is_used = false;
    for (uint32_t i = 0; i < twin->nodes.count && !is_used; i++)
        is_used = (layer->node == i || layer->node == TWIN_NO_NODE) && settling->values[i] == value;
    if (line.is_overridden) {
        account_cite(twin, TWIN_UNUSED, place, "directives that a later line sets again", name);
    } else if (!is_used) {
        account_cite(
            twin, TWIN_UNUSED, place,
            layer->node == TWIN_NO_NODE
                ? "other values for nodes that could not be identified; add each node's prompt"
                : "directives that have another value in the twin",
            name);
    } else if (value == layer_value_default(&settling->pool, directive->setting, layer->release)) {
        account_routine(twin, "directives with their default value");
    } else {
        place.view = layer->node == TWIN_NO_NODE ? TWIN_NO_VIEW : directive->view;
        Text shown = {0};
        const char *text = layer_value_text(&settling->pool, value);
        text_append(&shown, "%s %s", name, *text != '\0' ? text : "\"\"");
        account_cite(twin, TWIN_TAKEN, place,
                     layer->node == TWIN_NO_NODE ? "directives for all nodes" : "directives",
                     text_chars(&shown));
        text_deinit(&shown);
    }
}

/* No layer has tls-replication. Returns true if a configuration file thereby leaves it off. */
static bool leaves_tls_replication_off(Settling *settling, uint32_t setting, uint32_t *shared)
{
    Twin *twin = settling->twin;
    if (!is_tls_replication(twin, setting, 0)) return false;
    for (uint32_t i = 0; i < settling->layers.count; i++) {
        if (settling->layers.items[i].source != SOURCE_FILE) continue;
        *shared = layer_value_default(&settling->pool, setting, twin->release);
        twin_note(twin, TWIN_ASSUMED,
                  "tls-replication is off, because no configuration file sets it");
        return true;
    }
    twin_note(twin, TWIN_ASSUMED,
              "tls-replication is on; without it, replicas of a TLS cluster may never synchronise");
    return false;
}

/* No layer has `save`. Returns true if a whole configuration file thereby leaves its default. */
static bool leaves_save_default(Settling *settling, uint32_t setting, uint32_t *shared)
{
    uint32_t enabled;
    if (!is_save(setting) || !setting_find(slice_of("cluster-enabled"), &enabled)) return false;
    for (uint32_t i = 0; i < settling->twin->directives.count; i++) {
        const TwinDirective *directive = &settling->twin->directives.items[i];
        if (directive->source != SOURCE_FILE || directive->setting != enabled) continue;
        *shared = layer_value_default(&settling->pool, setting, settling->twin->release);
        return true;
    }
    return false;
}

static void settle_directive(Settling *settling, uint32_t setting)
{
    Twin *twin = settling->twin;
    uint32_t shared = VALUE_NONE;
    if (!apply_layers(settling, setting, &shared) &&
        !leaves_tls_replication_off(settling, setting, &shared) &&
        !leaves_save_default(settling, setting, &shared))
        return;
    bitset_add(twin->given, setting);
    fill_values(settling, setting, shared);
    drop_impossible(settling, setting);
    write_values(settling, setting);
    for (uint32_t i = 0; i < settling->layers.count; i++) {
        const Layer *layer = &settling->layers.items[i];
        for (uint32_t k = 0; k < layer->lines.count; k++) {
            LayerLine line = layer->lines.items[k];
            if (twin->directives.items[line.directive].setting == setting)
                cite_line(settling, layer, line);
        }
    }
}

/* CLUSTER NODES does not show whether its ports are those for TLS. */
static void settle_tls(Twin *twin)
{
    const TwinView *last = NULL;
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        if (!view->has_tls_cluster) {
            twin_add_tls_port(twin, view->node, view->plain_port, view->tls_port);
            continue;
        }
        last = view;
        TwinNode *node = view->node == TWIN_NO_NODE ? NULL : &twin->nodes.items[view->node];
        if (node && (node->port == view->plain_port || node->port == view->tls_port))
            twin_set_ports(node, view->plain_port, view->tls_port);
    }
    if (!last) return;
    twin_use_tls(twin, last->plain_port, last->tls_port);
    twin_note(twin, TWIN_TAKEN, "the cluster uses its TLS ports; encryption is not simulated");
}

void settings_settle(Twin *twin)
{
    Settling settling = {.twin = twin};
    settle_tls(twin);
    read_layers(&settling);
    for (uint32_t setting = 0; settling.layers.count > 0 && setting < setting_count(); setting++)
        settle_directive(&settling, setting);
    account_nodes(twin, TWIN_ASSUMED, "where the input has no directive for ",
                  &settling.has_borrowed, ", the value of most other nodes applies");
    if (!twin_has_directive(twin, "cluster-node-timeout"))
        twin_note(
            twin, TWIN_ASSUMED,
            "the node timeout is 15 s, and other directives have their defaults unless they are "
            "listed above; add the output of CONFIG GET * or a redis.conf");
    for (uint32_t i = 0; i < settling.layers.count; i++)
        array_deinit(NULL, &settling.layers.items[i].lines);
    for (uint32_t i = 0; i < settling.pool.count; i++) text_deinit(&settling.pool.items[i]);
    array_deinit(NULL, &settling.layers);
    array_deinit(NULL, &settling.pool);
}

bool twin_has_directive(const Twin *twin, const char *name)
{
    uint32_t setting;
    return setting_find(slice_of(name), &setting) && bitset_has(twin->given, setting);
}

NodeConfig twin_node_config(const Twin *twin, uint32_t node)
{
    NodeConfig config = config_default_of(twin->nodes.items[node].release);
    for (uint32_t i = 0; i < twin->settings.count; i++) {
        const TwinSetting *setting = &twin->settings.items[i];
        if (setting->node == node || setting->node == TWIN_NO_NODE)
            (void)config_set(&config, setting->name, setting->value,
                             NULL); /* it may have no effect on a node */
    }
    return config;
}
