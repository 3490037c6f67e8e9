/* map.c -- where a workload believes the slots to be: CLUSTER SLOTS, MOVED and ASK (protocol.md
 * §12.1). */
#include "sim/base/assert.h"
#include "sim/base/runs.h"
#include "sim/base/text/scan.h"
#include "sim/client/workload_internal.h"

#include <string.h>

/* --- nodes --- */

static uint16_t add_node(Workload *workload, NodeAddress address, bool is_refresher)
{
    SIM_ASSERT(workload->nodes.count < NODE_UNKNOWN);
    KnownNode node = {.address = address, .is_refresher = is_refresher};
    node.input.mem = node.output.mem = workload->mem;
    array_push(workload->mem, &workload->nodes, node);
    return (uint16_t)(workload->nodes.count - 1);
}

static uint64_t order_of(NodeAddress address)
{
    return (uint64_t)address.ip << 16 | address.port;
}

uint16_t workload_know(Workload *workload, NodeAddress address)
{
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        const KnownNode *known = &workload->nodes.items[i];
        if (!known->is_refresher && order_of(known->address) == order_of(address))
            return (uint16_t)i;
    }
    return add_node(workload, address, false);
}

/* The nodes it knows take turns, by address: a dead one is not asked twice in a row. */
uint16_t workload_next_in_turn(Workload *workload)
{
    uint32_t first = 0, next = NODE_UNKNOWN;
    uint64_t last = order_of(workload->question.last);
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        uint64_t order = order_of(workload->nodes.items[i].address);
        if (order < order_of(workload->nodes.items[first].address)) first = i;
        if (order <= last) continue;
        if (next == NODE_UNKNOWN || order < order_of(workload->nodes.items[next].address)) next = i;
    }
    if (next == NODE_UNKNOWN) next = first;
    workload->question.last = workload->nodes.items[next].address;
    return (uint16_t)next;
}

/* Of nodes that are no refreshers the n-th. */
static uint16_t nth_node(const Workload *workload, uint32_t n)
{
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        if (!workload->nodes.items[i].is_refresher && n-- == 0) return (uint16_t)i;
    }
    return NODE_UNKNOWN;
}

static uint32_t count_nodes(const Workload *workload)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < workload->nodes.count; i++)
        count += !workload->nodes.items[i].is_refresher;
    return count;
}

static bool has_role(const KnownNode *node, AnyRole role)
{
    return role == ANY_PRIMARY ? node->is_primary : node->is_listed && !node->is_primary;
}

uint16_t workload_any_node(Workload *workload, AnyRole role)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < workload->nodes.count; i++)
        count += has_role(&workload->nodes.items[i], role);
    if (count == 0) return nth_node(workload, rng_below(&workload->rng, count_nodes(workload)));
    uint32_t left = rng_below(&workload->rng, count);
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        if (has_role(&workload->nodes.items[i], role) && left-- == 0) return (uint16_t)i;
    }
    return NODE_UNKNOWN;
}

/* A second connection to the same node, for the question alone. */
uint16_t workload_refresher_of(Workload *workload, uint16_t node)
{
    NodeAddress address = workload->nodes.items[node].address;
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        const KnownNode *known = &workload->nodes.items[i];
        if (known->is_refresher && order_of(known->address) == order_of(address))
            return (uint16_t)i;
    }
    return add_node(workload, address, true);
}

/* --- reading --- */

static bool read_number(Slice text, uint32_t *at, uint32_t most, uint32_t *value)
{
    uint64_t number;
    bool ok = scan_number(text, at, most, &number);
    *value = (uint32_t)number;
    return ok;
}

static bool read_ip(Slice text, uint32_t *at, uint32_t *ip)
{
    *ip = 0;
    for (int part = 0; part < 4; part++) {
        uint32_t value;
        if (part > 0 && (*at >= text.size || text.chars[(*at)++] != '.')) return false;
        if (!read_number(text, at, 255, &value)) return false;
        *ip = *ip << 8 | value;
    }
    return true;
}

/* Names have the IPs 0.0.0.1, 0.0.0.2, ..., which nobody can have. */
#define NAMES_MAX 0xFFFFu

Slice workload_name(const Workload *workload, uint32_t ip)
{
    if (ip == 0 || ip > workload->names.count) return (Slice){0};
    const Text *name = &workload->names.items[ip - 1];
    return (Slice){text_chars(name), name->size};
}

static bool keep_name(Workload *workload, Slice name, uint32_t *ip)
{
    for (*ip = 1; *ip <= workload->names.count; ++*ip) {
        if (slice_equal(workload_name(workload, *ip), name)) return true;
    }
    if (name.size == 0 || workload->names.count == NAMES_MAX) return false;
    Text kept = {.mem = workload->mem};
    text_append_bytes(&kept, name.chars, name.size);
    array_push(workload->mem, &workload->names, kept);
    return true;
}

void workload_name_ip(Workload *workload, uint32_t ip, Slice name)
{
    uint32_t kept;
    if (!keep_name(workload, name, &kept)) return;
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        NodeAddress *address = &workload->nodes.items[i].address;
        if (address->ip == ip) address->ip = kept;
    }
}

/* "10.0.0.1", or else a text: the name of a host, or an IPv6 address. */
static bool read_endpoint(Workload *workload, Slice text, uint32_t *ip)
{
    uint32_t at = 0;
    return (read_ip(text, &at, ip) && at == text.size) || keep_name(workload, text, ip);
}

uint16_t workload_redirection(Workload *workload, Slice text, uint16_t from, uint16_t *slot)
{
    uint32_t at = 0, number, port;
    NodeAddress to = workload->nodes.items[from].address; /* ":6379" is on the same machine */
    while (at < text.size && text.chars[at] != ' ') at++;
    at++;
    if (!read_number(text, &at, SLOT_COUNT - 1, &number) || at++ >= text.size) return NODE_UNKNOWN;
    *slot = (uint16_t)number;
    uint32_t first = at; /* the port is behind the last colon */
    for (at = text.size; at > first && text.chars[at - 1] != ':';) at--;
    if (at == first) return NODE_UNKNOWN;
    Slice endpoint = {text.chars + first, at - 1 - first};
    if (endpoint.size > 0 && !read_endpoint(workload, endpoint, &to.ip)) return NODE_UNKNOWN;
    if (!read_number(text, &at, UINT16_MAX, &port)) return NODE_UNKNOWN;
    to.port = (uint16_t)port;
    return workload_know(workload, to);
}

/* [ip, port, id, ...]: who that is. A node that never met another one does not know its own IP
 * address: it is the one that was asked. Port 0: nobody knows where it is. */
static uint16_t read_node(Workload *workload, uint16_t from, const RespValue *node)
{
    NodeAddress address = workload->nodes.items[from].address;
    if (node->kind != RESP_ARRAY || node->count < 2 || node[2].integer == 0) return NODE_UNKNOWN;
    if (node[1].text.size > 0 && !read_endpoint(workload, node[1].text, &address.ip))
        return NODE_UNKNOWN;
    address.port = (uint16_t)node[2].integer;
    return workload_know(workload, address);
}

/* The nodes of a range, for those who read from replicas, or ask any node for the map. */
static uint16_t read_shard(Workload *workload, uint16_t from, const RespValues *values, uint32_t at)
{
    const RespValue *range = &values->items[at];
    Shard shard = {.first = workload->members.count};
    if (!workload->config.reads_replicas && workload->policy->asks == ASKS_IN_TURN) return NO_SHARD;
    uint32_t child = at + 3;
    for (uint32_t i = 2; i < range->count; i++) {
        uint16_t node = read_node(workload, from, &values->items[child]);
        if (node != NODE_UNKNOWN) array_push(workload->mem, &workload->members, node);
        child = values->items[child].next;
    }
    shard.count = workload->members.count - shard.first;
    array_push(workload->mem, &workload->shards, shard);
    return (uint16_t)(workload->shards.count - 1);
}

static void set_range(Workload *workload, uint32_t first, uint32_t last, uint16_t node,
                      uint16_t shard)
{
    runs_fill(workload->map, first, last + 1, node);
    runs_fill(workload->shard, first, last + 1, shard);
}

/* One range: [first, last, primary, replicas...]. */
static void read_range(Workload *workload, uint16_t from, const RespValues *values, uint32_t at,
                       MapRanges *ranges)
{
    const RespValue *range = &values->items[at];
    if (range->kind != RESP_ARRAY || range->count < 3) return;
    const RespValue *first = range + 1, *last = range + 2;
    uint16_t owner = read_node(workload, from, range + 3);
    if (owner == NODE_UNKNOWN || first->integer < 0 || last->integer >= SLOT_COUNT) return;
    uint16_t shard = read_shard(workload, from, values, at);
    workload->nodes.items[owner].is_primary = true;
    if (first->integer <= last->integer)
        array_push(workload->mem, ranges,
                   ((MapRange){(uint16_t)first->integer, (uint16_t)last->integer, owner, shard}));
}

/* The slots from `first` to before `end` have one owner. Lists the ranges of them that had another one. */
static void list_changes(Workload *workload, const uint16_t *before, uint32_t first, uint32_t end)
{
    uint16_t owner = workload->map[first];
    while (first < end) {
        uint32_t next = runs_end(before, end, first);
        if (before[first] != owner) {
            while (next < end && before[next] != owner) next = runs_end(before, end, next);
            array_push(workload->mem, &workload->effects.changes,
                       ((MapChange){(uint16_t)first, (uint16_t)(next - 1), owner}));
        }
        first = next;
    }
}

/* Lists how the new map differs from the one before. */
static void replace_map(Workload *workload, const MapRanges *ranges)
{
    uint16_t before[SLOT_COUNT];
    memcpy(before, workload->map, sizeof(before));
    set_range(workload, 0, SLOT_COUNT - 1, NODE_UNKNOWN, NO_SHARD);
    for (uint32_t i = 0; i < ranges->count; i++) {
        const MapRange *range = &ranges->items[i];
        set_range(workload, range->first, range->last, range->node, range->shard);
    }
    for (uint32_t first = 0, end; first < SLOT_COUNT; first = end) {
        end = runs_end(workload->map, SLOT_COUNT, first);
        list_changes(workload, before, first, end);
    }
}

/* During an outage a client gets the same map many times a second. */
static bool is_current(const Workload *workload, const MapRanges *ranges)
{
    return ranges->count > 0 && ranges->count == workload->ranges.count &&
           memcmp(ranges->items, workload->ranges.items, ranges->count * sizeof(MapRange)) == 0;
}

/* Takes over the ranges. */
static void learn_map(Workload *workload, uint16_t from, const MapRanges *ranges)
{
    WorkloadEffects *effects = &workload->effects;
    WorkloadEffect effect = {.kind = WORKLOAD_LEARNED, .node = from, .whole = true};
    effect.changes = effects->changes.count;
    if (!is_current(workload, ranges)) replace_map(workload, ranges);
    array_deinit(workload->mem, &workload->ranges);
    workload->ranges = *ranges;
    effect.change_count = effects->changes.count - effect.changes;
    array_push(workload->mem, &effects->items, effect);
}

/* Slots first to last are at another node from now on. */
static void learn_range(Workload *workload, uint16_t from, MapChange change)
{
    WorkloadEffects *effects = &workload->effects;
    WorkloadEffect effect = {.kind = WORKLOAD_LEARNED, .node = from, .change_count = 1};
    if (workload->map[change.first] == change.node) return;
    set_range(workload, change.first, change.last, change.node, NO_SHARD);
    array_clear(&workload->ranges);
    workload->nodes.items[change.node].is_primary = true;
    effect.changes = effects->changes.count;
    array_push(workload->mem, &effects->changes, change);
    array_push(workload->mem, &effects->items, effect);
}

void workload_learn(Workload *workload, uint16_t from, uint16_t slot, uint16_t owner)
{
    learn_range(workload, from, (MapChange){slot, slot, owner});
}

void workload_set_owner(Workload *workload, uint16_t slot, NodeAddress owner)
{
    uint16_t node = workload_know(workload, owner);
    workload_learn(workload, node, slot, node);
}

/* redis-cli has one connection at a time. */
void workload_stay(Workload *workload, uint16_t from, uint16_t node)
{
    learn_range(workload, from, (MapChange){0, SLOT_COUNT - 1, node});
    if (from != node && workload->nodes.items[from].waiting.count == 0)
        workload_hang_up(workload, from);
}

void workload_read_map(Workload *workload, uint16_t from, const RespValues *values)
{
    const RespValue *root = &values->items[0];
    MapRanges ranges = {0};
    workload->counts.refreshes++;
    for (uint32_t i = 0; i < workload->nodes.count; i++)
        workload->nodes.items[i].is_primary = workload->nodes.items[i].is_listed = false;
    array_clear(&workload->shards);
    array_clear(&workload->members);
    for (uint32_t i = 0, at = 1; i < root->count; i++, at = values->items[at].next)
        read_range(workload, from, values, at, &ranges);
    for (uint32_t i = 0; i < workload->members.count; i++)
        workload->nodes.items[workload->members.items[i]].is_listed = true;
    learn_map(workload, from, &ranges);
}

/* --- reading from replicas --- */

static bool is_avoided(const Workload *workload, uint16_t node)
{
    const KnownNode *known = &workload->nodes.items[node];
    return known->is_offline || workload->now < known->avoided_until;
}

uint16_t workload_reader(Workload *workload, uint16_t slot)
{
    uint16_t number = workload->shard[slot];
    PolicyReads reads = workload->policy->reads;
    if (number == NO_SHARD || reads == READS_NEVER) return workload->map[slot];
    Shard *shard = &workload->shards.items[number];
    const uint16_t *members = workload->members.items + shard->first;
    if (reads == READS_TURN) return members[shard->turn++ % shard->count];
    uint32_t replicas = shard->count - 1;
    uint32_t first = replicas > 0 ? rng_below(&workload->rng, replicas) : 0;
    for (uint32_t i = 0; i < replicas; i++) {
        uint16_t replica = members[1 + (first + i) % replicas];
        if (!is_avoided(workload, replica)) return replica;
    }
    return members[0];
}

/* --- questions --- */

uint16_t workload_node_of(const Workload *workload, uint16_t slot)
{
    return workload->map[slot];
}

NodeAddress workload_address(const Workload *workload, uint16_t node)
{
    return workload->nodes.items[node].address;
}
