/* script.c -- twin_script: the scenario that starts as the cluster is (docs/howto/twin.md).
 *
 * The ordinary is one call with the text of CLUSTER NODES, whose lines stand in the order of the
 * names n1, n2, ...; what is odd stands above it in words. */
#include "sim/twin/twin.h"

#include "sim/base/text/quote.h"
#include "sim/base/text/redact.h"
#include "sim/config/config.h"
#include "sim/trace/state/state.h"

#include <inttypes.h>
#include <string.h>

#define WIDTH 110

/* --- what is odd --- */

static void say_dead(const Twin *twin, Text *out)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        uint32_t slots = bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT));
        if (!twin_is_dead(node)) continue;
        text_append(out, "--   n%u %s", i + 1,
                    node->flags & FLAG_NOADDR ? "has no address, so it is not started" : "is down");
        if (slots > 0) text_append(out, " and still owns %u slots", slots);
        text_append(out, "\n");
    }
}

static void say_moves(const Twin *twin, Text *out)
{
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        const TwinMove *move = &twin->moves.items[i];
        if (move->importing) {
            bool has_both = false;
            for (uint32_t k = 0; k < twin->moves.count; k++) {
                const TwinMove *other = &twin->moves.items[k];
                has_both = has_both || (!other->importing && other->slot == move->slot &&
                                        other->node == move->to && other->to == move->node);
            }
            if (!has_both)
                text_append(out, "--   n%u imports slot %u from n%u, which is not migrating it\n",
                            move->node + 1, move->slot, move->to + 1);
            continue;
        }
        text_append(out, "--   slot %u is partly migrated from n%u to n%u\n", move->slot,
                    move->node + 1, move->to + 1);
    }
}

/* In a cluster with zones a replica that shares the one of its primary is in the wrong place. */
static void say_zones(const Twin *twin, Text *out)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (node->follows == TWIN_NO_NODE || !node->zone[0] || twin_is_dead(node)) continue;
        if (strcmp(node->zone, twin->nodes.items[node->follows].zone) == 0)
            text_append(out, "--   n%u is in zone %s, like its primary n%u\n", i + 1, node->zone,
                        node->follows + 1);
    }
}

static void say_slots(const Twin *twin, Text *out)
{
    uint64_t free[BITSET_WORDS(SLOT_COUNT)];
    memset(free, 0xFF, sizeof(free));
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        for (uint32_t w = 0; w < BITSET_WORDS(SLOT_COUNT); w++)
            free[w] &= ~twin->nodes.items[i].slots[w];
    }
    uint32_t count = bitset_count(free, BITSET_WORDS(SLOT_COUNT));
    if (count == 0) return;
    text_append(out, "--   %u slots have no owner", count);
    Text ranges = {0};
    text_append_ranges(&ranges, free, SLOT_COUNT, ' ');
    if (ranges.size < 60) text_append(out, ": %s", text_chars(&ranges));
    text_append(out, "\n");
    text_deinit(&ranges);
}

static void say_account(const Twin *twin, Text *out)
{
    Text account = {0};
    twin_account(twin, &account);
    text_append(out, "--\n");
    for (const char *at = text_chars(&account); *at != '\0'; at += strcspn(at, "\n") + 1)
        text_append(out, "-- %.*s\n", (int)strcspn(at, "\n"), at);
    text_deinit(&account);
}

/* --- the head --- */

static void say_head(const Twin *twin, Text *out)
{
    uint32_t primaries = 0, replicas = 0;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        primaries += bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT)) > 0;
        replicas += node->follows != TWIN_NO_NODE;
    }
    text_append(out, "-- The twin of a real cluster: %u node%s, %u with slots, %u replica%s.\n",
                twin->nodes.count, twin->nodes.count == 1 ? "" : "s", primaries, replicas,
                replicas == 1 ? "" : "s");
    text_append(out, "-- n1 is the first line of the list below, n2 the second, and so on.\n");
    uint32_t speaker = TWIN_NO_NODE, speakers = 0;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        if (!(twin->nodes.items[i].flags & FLAG_MYSELF)) continue;
        speaker = i;
        speakers++;
    }
    if (speakers == 1)
        text_append(out,
                    "-- The input came from n%u: compare it with c.n%u:cli \"CLUSTER NODES\".\n",
                    speaker + 1, speaker + 1);
    say_account(twin, out);
    Text odd = {0};
    say_dead(twin, &odd);
    say_moves(twin, &odd);
    say_zones(twin, &odd);
    say_slots(twin, &odd);
    if (odd.size > 0) text_append(out, "--\n-- Anomalies:\n");
    quote_terminal(out, slice_of(text_chars(&odd)), TERMINAL_LINES); /* each line is a comment */
    text_deinit(&odd);
}

/* --- the options of the cluster --- */

/* The real release is only a default, so that --profile runs all nodes with another one. */
#define PROFILE_OPTION "profile = setting(\"profile\", \"%s\")"

static void append_version(const Twin *twin, Text *out)
{
    Release release = twin->release;
    if (twin->is_release_assumed) release.patch = RELEASE_ANY_PATCH;
    text_append(out, "  " PROFILE_OPTION ",%s\n", release_name(release).chars,
                twin->is_release_assumed ? " -- assumed, because the input has no INFO" : "");
    text_append(out, "  cluster_enabled = \"yes\",\n"); /* see conf_check_bus */
}

/* As an option of `cluster`. The option `timeout` takes values such as 3600 for a mistake, so that goes into `conf`. */
static void append_setting(const TwinSetting *setting, Text *out)
{
    Text name = {0}, value = {0};
    if (strcmp(setting->name, "cluster-node-timeout") == 0) {
        text_append(&name, "node_timeout");
        text_append(&value, "%sms", setting->value);
    } else if (strcmp(setting->name, "timeout") == 0) {
        text_append(&name, "conf");
        text_append(&value, "timeout %s", setting->value);
    } else {
        for (const char *at = setting->name; *at != '\0'; at++)
            text_append(&name, "%c", *at == '-' ? '_' : *at);
        text_append(&value, "%s", setting->value);
    }
    quote_lua_key(out, slice_of(text_chars(&name)));
    text_append(out, " = ");
    quote_lua(out, slice_of(text_chars(&value)));
    text_deinit(&name);
    text_deinit(&value);
}

static void append_settings(const Twin *twin, Text *out)
{
    for (uint32_t i = 0; i < twin->settings.count; i++) {
        if (twin->settings.items[i].node != TWIN_NO_NODE) continue;
        text_append(out, "  ");
        append_setting(&twin->settings.items[i], out);
        text_append(out, ",\n");
    }
}

static void append_state(const Twin *twin, const TwinNode *node, Text *out)
{
    if (node->has_password) text_append(out, ", requirepass = \"" PASSWORD_STAND_IN "\"");
    /* The primary rejects this password, which keeps the link down across restarts. */
    if (node->is_unlinked &&
        !(node->lacks_masterauth && twin->nodes.items[node->follows].has_password))
        text_append(out, ", masterauth = \"" PASSWORD_LINK_DOWN "\"");
    else if (node->has_masterauth) text_append(out, ", masterauth = \"" PASSWORD_STAND_IN "\"");
    if (node->cannot_write) text_append(out, ", cannot_write = \"%s\"", node->cannot_write);
}

/* ", a = 1, b = 2" for what the node does not share with the cluster */
static void append_own_options(const Twin *twin, uint32_t node, Text *out)
{
    Release release = twin->nodes.items[node].release;
    if (!release_equal(release, twin->release))
        text_append(out, ", " PROFILE_OPTION, release_name(release).chars);
    append_state(twin, &twin->nodes.items[node], out);
    for (uint32_t i = 0; i < twin->settings.count; i++) {
        if (twin->settings.items[i].node != node) continue;
        text_append(out, ", ");
        append_setting(&twin->settings.items[i], out);
    }
}

static void append_node_options(const Twin *twin, Text *out)
{
    Text all = {0}, own = {0};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        text_clear(&own);
        append_own_options(twin, i, &own);
        if (own.size > 0) text_append(&all, "    n%u = {%s },\n", i + 1, text_chars(&own) + 1);
    }
    if (all.size > 0) text_append(out, "  node_options = {\n%s  },\n", text_chars(&all));
    text_deinit(&all);
    text_deinit(&own);
}

/* A formed cluster has all replicas in sync. */
static void append_empty_replicas(const Twin *twin, Text *out)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        if (twin->nodes.items[i].cannot_sync || twin->nodes.items[i].is_unlinked)
            text_append(
                out,
                "c.n%u:restart { delete_data = true } -- it cannot load the data of its primary\n",
                i + 1);
    }
}

/* The addresses of a zone that no pattern describes. */
static void append_list(const Twin *twin, const TwinZone *zone, Text *out)
{
    bool is_first = true;
    text_append(out, "{ ");
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (strcmp(node->zone, zone->name) != 0) continue;
        text_append(out, "%s\"n%u\"", is_first ? "" : ", ", i + 1);
        is_first = false;
    }
    text_append(out, " }");
}

static void append_zones(const Twin *twin, Text *out)
{
    if (twin->zones.count == 0) return;
    text_append(out, "  zones = {\n");
    for (uint32_t z = 0; z < twin->zones.count; z++) {
        const TwinZone *zone = &twin->zones.items[z];
        text_append(out, "    ");
        quote_lua_key(out, slice_of(zone->name));
        text_append(out, " = ");
        if (zone->pattern[0]) quote_lua(out, slice_of(zone->pattern));
        else append_list(twin, zone, out);
        text_append(out, ",\n");
    }
    text_append(out, "  },\n");
}

static uint64_t count_of(const TwinNode *node)
{
    if (bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT)) == 0) return 0;
    return node->keys < PLACEHOLDER_KEYS_MAX ? node->keys : PLACEHOLDER_KEYS_MAX;
}

static void append_keys(const Twin *twin, Text *out)
{
    Text list = {0};
    uint64_t total = 0;
    uint32_t width = 10;
    bool has_ranges = false;
    for (uint32_t i = 0; i < twin->nodes.count; i++) total += count_of(&twin->nodes.items[i]);
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        bool has_slots = bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT)) > 0;
        if (!has_slots || (!node->has_size && node->keys == 0)) continue;
        uint32_t before = list.size;
        bool breaks = width > WIDTH || node->has_size;
        text_append(&list, "%s%sn%u = ", before == 0 ? "" : ",", breaks ? "\n    " : " ", i + 1);
        if (node->has_size) placeholder_append_option(&node->size, &node->ranges, &list);
        else if (placeholder_is_model(total))
            text_append(&list, "{ count = %" PRIu64 " }", count_of(node));
        else text_append(&list, "%" PRIu64, node->keys);
        width = (breaks ? 0 : width) + list.size - before;
        has_ranges |= node->ranges.count > 0;
    }
    if (has_ranges)
        text_append(out, "  -- A row of `slots` is { first slot, last slot, keys, bytes }.\n");
    if (list.size > 0) text_append(out, "  keys = {%s },\n", text_chars(&list));
    text_deinit(&list);
}

void twin_nodes_literal(const Twin *twin, Text *out)
{
    Text nodes = {0};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        twin_node_line(twin, i, &nodes);
        text_append(&nodes, "\n");
    }
    text_append(&nodes, "vars currentEpoch %" PRIu64 " lastVoteEpoch 0\n", twin->epoch);
    quote_lua_lines(out, (Slice){nodes.chars, nodes.size});
    text_deinit(&nodes);
}

void twin_script(const Twin *twin, Text *out)
{
    say_head(twin, out);
    text_append(out, "title \"The twin of a cluster with %u nodes\"\n\nlocal c = cluster {\n",
                twin->nodes.count);
    append_version(twin, out);
    append_settings(twin, out);
    append_node_options(twin, out);
    append_zones(twin, out);
    append_keys(twin, out);
    text_append(out, "  like = ");
    twin_nodes_literal(twin, out);
    text_append(out, " }\n");
    append_empty_replicas(twin, out);
    text_append(
        out, "\nwait \"10s\"\n"
             "if not c:converged() then say \"The nodes of the twin have not converged.\" end\n\n");
    text_append(
        out, "-- Inject a fault here, for example:\n"
             "-- c.n1:kill()\n"
             "-- expect(wait_until(function() return c:owner(0) end, \"60s\"), \"slot 0 is served "
             "again\")\n");
}
