/* data.c -- see data.h. */
#include "sim/twin/data.h"

#include "sim/twin/account.h"
#include "sim/twin/read/lines.h"
#include "sim/twin/view.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define USUAL_OVERHEAD 2000000 /* the bytes that a server without keys uses, if INFO does not say */
#define LARGE_MEMORY   100000000 /* from here on, saving or loading takes a second or more */

static uint64_t amount_of(const TwinView *view, const char *field)
{
    int64_t number = twin_view_number(view, field);
    return number > 0 && (uint64_t)number <= PLACEHOLDER_MEMORY_MAX ? (uint64_t)number : 0;
}

/* Returns the memory that stays on a node when its keys leave. The field used_memory_overhead is no measure of that,
 * because it includes the hash tables of the keys. */
static uint64_t overhead_of(const TwinView *view, uint64_t used)
{
    uint64_t startup = amount_of(view, "used_memory_startup");
    uint64_t dataset = amount_of(view, "used_memory_dataset");
    if (startup == 0 && dataset > 0 && dataset < used) return used - dataset;
    return (startup > 0 ? startup : USUAL_OVERHEAD) + amount_of(view, "mem_replication_backlog") +
           amount_of(view, "mem_clients_normal") + amount_of(view, "mem_cluster_links") +
           amount_of(view, "used_memory_scripts");
}

static uint64_t expiring_of(const TwinView *view)
{
    static const char label[] = ",expires=";
    Slice field;
    char text[64] = "";
    if (twin_view_field(view, "db0", &field)) line_copy(field, text, sizeof(text));
    const char *at = strstr(text, label);
    return at ? strtoull(at + strlen(label), NULL, 10) : 0;
}

/* Takes the size if the view has a plausible one. Buffers that do not count towards maxmemory are left out. */
static void take_size(const TwinView *view, TwinNode *node)
{
    uint64_t used = amount_of(view, "used_memory"), keys = view->keys;
    uint64_t buffers = amount_of(view, "mem_not_counted_for_evict");
    if (keys > PLACEHOLDER_KEYS_MAX || used <= buffers + keys * PLACEHOLDER_MEMORY_MIN) return;
    used -= buffers;
    uint64_t overhead = overhead_of(view, used), least = keys * PLACEHOLDER_MEMORY_MIN;
    uint64_t memory = keys > 0 && used > overhead + least ? used - overhead : least;
    uint64_t expiring = expiring_of(view);
    node->size = (DataSize){keys, expiring < keys ? expiring : keys, memory, used - memory, 0};
    node->has_size = true;
}

void data_settle(Twin *twin)
{
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        if (view->keys_line == 0) continue;
        if (view->node != TWIN_NO_NODE) {
            twin->nodes.items[view->node].keys = view->keys;
            twin->nodes.items[view->node].has_keys = true;
            take_size(view, &twin->nodes.items[view->node]);
            continue;
        }
        account_cite(twin, TWIN_UNUSED, place_of_line(view->file, view->keys_line),
                     "key counts of nodes that could not be identified; add each node's prompt",
                     NULL);
    }
    for (uint32_t i = 0; i < twin->nodes.count; i++) { /* a replica has the data of its primary */
        const TwinNode *replica = &twin->nodes.items[i];
        if (replica->follows == TWIN_NO_NODE || !replica->has_keys) continue;
        TwinNode *primary = &twin->nodes.items[replica->follows];
        if (primary->has_keys) continue;
        primary->keys = replica->keys;
        primary->has_keys = true;
        primary->size = replica->size;
        primary->has_size = replica->has_size;
    }
}

bool data_is_measured(const TwinNode *node)
{
    return node->ranges.count > 0 && node->size.unmeasured == 0;
}

void data_note_slots(Twin *twin)
{
    TwinSet measured = {{0}}, partly = {{0}}, even = {{0}};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (node->size.keys == 0 || bitset_count(node->slots, ARRAY_LENGTH(node->slots)) == 0)
            continue;
        bitset_add(data_is_measured(node)   ? measured.bits
                   : node->ranges.count > 0 ? partly.bits
                                            : even.bits,
                   i);
    }
    account_nodes(twin, TWIN_TAKEN, "the number and the size of the keys in each slot of ",
                  &measured, "");
    account_nodes(
        twin, TWIN_ASSUMED, "the measurement of ", &partly,
        " has not found all of the memory, which may be in big keys; the rest is spread "
        "over all keys, "
        "so a rehearsal may not tell whether it fits; raise --timeout, or drill with --rdb");
    account_nodes(
        twin, TWIN_ASSUMED, "the data of ", &even,
        " is spread evenly over the slots, so a rehearsal may not tell whether it fits; measure it "
        "with --connect, or write `even = true` in the twin if that is so");
}

void data_note(Twin *twin)
{
    TwinSet uncounted = {{0}}, unsized = {{0}}, unlimited = {{0}}, large = {{0}};
    uint64_t total = 0;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (bitset_count(node->slots, ARRAY_LENGTH(node->slots)) == 0) continue;
        if (!node->has_keys) bitset_add(uncounted.bits, i);
        if (!node->has_size) bitset_add(unsized.bits, i);
        if (node->size.keys > 0 && twin_node_config(twin, i).maxmemory == 0)
            bitset_add(unlimited.bits, i);
        if (node->size.memory >= LARGE_MEMORY) bitset_add(large.bits, i);
        total += node->keys < PLACEHOLDER_KEYS_MAX ? node->keys : PLACEHOLDER_KEYS_MAX;
    }
    account_nodes(twin, TWIN_ASSUMED, "no keys on ", &uncounted,
                  ", so a full synchronization is quick; add the output of INFO or DBSIZE");
    account_nodes(twin, TWIN_ASSUMED, "the data of ", &unsized,
                  " takes almost no memory, so a rehearsal cannot tell whether it fits; add the "
                  "whole output of INFO from every primary");
    if (!twin->is_collected) data_note_slots(twin);
    account_nodes(twin, TWIN_ASSUMED, "any amount of data fits on ", &unlimited,
                  ", because no maxmemory is set; add it, or the memory of the `machine`");
    account_nodes(twin, TWIN_ASSUMED, "the disks of ", &large,
                  " read and write 100 MB/s, which decides how long a restart takes");
    Text model = {0};
    if (placeholder_describe_model(total, &model))
        twin_note(twin, TWIN_ASSUMED, "the twin is %s", text_chars(&model));
    text_deinit(&model);
}
