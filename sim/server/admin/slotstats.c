/* slotstats.c -- single slots: CLUSTER SLOT-STATS reports their keys and their usage (slotusage.h), and
 * FLUSHSLOT deletes their keys (protocol.md §13.3, §13.6). */
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

#include <stdlib.h>

/* --- deleting --- */

static uint32_t drop_slot(Keyspace *keys, uint32_t slot)
{
    uint32_t dropped = 0;
    for (; keys; keys = keyspace_next_database(keys)) {
        for (Key *key; (key = keyspace_first_of_slot(keys, (uint16_t)slot)); dropped++)
            keyspace_remove_as(keys, key, KEY_DROPPED);
    }
    return dropped;
}

static bool read_slot(const Request *request, uint32_t at, int64_t *slot)
{
    if (slice_integer(request->argv[at], slot) && *slot >= 0 && *slot < SLOT_COUNT) return true;
    reply_error(&request->client->reply, "ERR Invalid or out of range slot");
    return false;
}

/* CLUSTER FLUSHSLOT slot [ASYNC|SYNC]: whoever owns the slot. The command itself goes to the replicas. */
void cluster_flushslot(Request *request)
{
    int64_t slot;
    if (request->argc > 4) {
        reply_wrong_form(request);
        return;
    }
    if (!read_slot(request, 2, &slot)) return;
    if (request->argc == 4 && !slice_is(request->argv[3], "sync") &&
        !slice_is(request->argv[3], "async")) {
        reply_error(&request->client->reply, "ERR syntax error");
        return;
    }
    if (drop_slot(request->server->parts.keys, (uint32_t)slot) > 0)
        request_also(request, request->argv, request->argc);
    reply_status(&request->client->reply, "OK");
}

/* --- SLOT-STATS --- */

typedef enum Metric {
    METRIC_KEYS,
    METRIC_MEMORY,
    METRIC_CPU,
    METRIC_IN,
    METRIC_OUT,
    METRIC_COUNT
} Metric;

static const struct {
    const char *name;
    uint32_t group; /* SLOT_STATS_*; 0: always enabled */
} metrics[METRIC_COUNT] = {{"key-count", 0},
                           {"memory-bytes", SLOT_STATS_MEMORY},
                           {"cpu-usec", SLOT_STATS_CPU},
                           {"network-bytes-in", SLOT_STATS_NETWORK},
                           {"network-bytes-out", SLOT_STATS_NETWORK}};

typedef struct SlotRow {
    uint16_t slot;
    uint64_t value; /* of the metric to sort by */
} SlotRow;

static bool is_enabled(const Request *request, Metric metric)
{
    if (metric == METRIC_MEMORY && !rule_on(request->env->rules, RULE_SLOT_STATS_MEMORY))
        return false;
    return metrics[metric].group == 0 || request->server->slot_usage.groups & metrics[metric].group;
}

static uint64_t memory_of_slot(const Request *request, uint16_t slot)
{
    uint64_t bytes = 0;
    for (const Key *key = keyspace_first_of_slot(request->server->parts.keys, slot); key;
         key = key->slot_next)
        bytes += memory_of_key(key);
    return bytes;
}

static uint64_t value_of(const Request *request, uint16_t slot, Metric metric)
{
    if (metric == METRIC_KEYS) return keyspace_slot_counts(request->server->parts.keys)[slot];
    if (metric == METRIC_MEMORY) return memory_of_slot(request, slot);
    SlotCounters counters = slotusage_of(request->server, slot);
    if (metric == METRIC_CPU) return counters.cpu_us;
    return metric == METRIC_IN ? counters.bytes_in : counters.bytes_out;
}

static void tell(Request *request, const SlotRow *rows, uint32_t count)
{
    Reply *reply = &request->client->reply;
    Metric enabled[METRIC_COUNT];
    uint32_t enabled_count = 0;
    for (uint32_t i = 0; i < METRIC_COUNT; i++) {
        if (is_enabled(request, (Metric)i)) enabled[enabled_count++] = (Metric)i;
    }
    reply_array(reply, count);
    for (uint32_t i = 0; i < count; i++) {
        reply_array(reply, 2);
        reply_integer(reply, rows[i].slot);
        reply_map(reply, enabled_count);
        for (uint32_t k = 0; k < enabled_count; k++) {
            reply_bulk_text(reply, metrics[enabled[k]].name);
            reply_integer(reply, (int64_t)value_of(request, rows[i].slot, enabled[k]));
        }
    }
}

/* Those that this node serves, a replica those of its primary. */
static uint32_t find_own(const Request *request, uint32_t first, uint32_t last, SlotRow *rows)
{
    const Node *node = request->server->parts.node;
    NodeId owner = node_top_primary(node);
    uint32_t count = 0;
    for (uint32_t slot = first; slot <= last; slot++) {
        if (node->owner[slot] == owner) rows[count++] = (SlotRow){.slot = (uint16_t)slot};
    }
    return count;
}

static void tell_range(Request *request, SlotRow *rows)
{
    int64_t first, last;
    if (!read_slot(request, 3, &first) || !read_slot(request, 4, &last)) return;
    if (first > last) {
        reply_error(&request->client->reply,
                    "ERR Start slot number %d is greater than end slot number %d", (int)first,
                    (int)last);
        return;
    }
    tell(request, rows, find_own(request, (uint32_t)first, (uint32_t)last, rows));
}

static int by_least(const void *left, const void *right)
{
    const SlotRow *a = left, *b = right;
    if (a->value != b->value) return a->value < b->value ? -1 : 1;
    return a->slot < b->slot ? -1 : 1;
}

static int by_most(const void *left, const void *right)
{
    const SlotRow *a = left, *b = right;
    if (a->value != b->value) return a->value > b->value ? -1 : 1;
    return a->slot < b->slot ? -1 : 1;
}

typedef struct Order {
    bool has_limit, has_direction, ascends;
    int64_t limit;
} Order;

/* [LIMIT n] [ASC|DESC] in any order; false after an error reply. */
static bool read_order(const Request *request, Order *order)
{
    Reply *reply = &request->client->reply;
    *order = (Order){.limit = SLOT_COUNT};
    for (uint32_t i = 4; i < request->argc; i++) {
        Slice word = request->argv[i];
        bool is_limit = slice_is(word, "limit") && i + 1 < request->argc;
        bool is_direction = slice_is(word, "asc") || slice_is(word, "desc");
        if (!is_limit && !is_direction) {
            reply_error(reply, "ERR syntax error");
            return false;
        }
        if (is_limit ? order->has_limit : order->has_direction) {
            reply_error(reply, "ERR Multiple filters of the same type are disallowed.");
            return false;
        }
        if (is_direction) {
            order->has_direction = true;
            order->ascends = slice_is(word, "asc");
            continue;
        }
        order->has_limit = true;
        if (slice_integer(request->argv[++i], &order->limit) && order->limit >= 1 &&
            order->limit <= SLOT_COUNT)
            continue;
        reply_error(reply,
                    "ERR Limit has to lie in between 1 and 16384 (maximum number of slots).");
        return false;
    }
    return true;
}

static void tell_ordered(Request *request, SlotRow *rows)
{
    Order order;
    uint32_t metric = 0;
    while (metric < METRIC_COUNT && !slice_is(request->argv[3], metrics[metric].name)) metric++;
    if (metric == METRIC_COUNT || !is_enabled(request, (Metric)metric)) {
        reply_error(&request->client->reply, "ERR Unrecognized sort metric for ORDERBY.");
        return;
    }
    if (!read_order(request, &order)) return;
    uint32_t count = find_own(request, 0, SLOT_COUNT - 1, rows);
    for (uint32_t i = 0; i < count; i++)
        rows[i].value = value_of(request, rows[i].slot, (Metric)metric);
    qsort(rows, count, sizeof(*rows), order.ascends ? by_least : by_most);
    tell(request, rows, order.limit < count ? (uint32_t)order.limit : count);
}

/* CLUSTER SLOT-STATS SLOTSRANGE start end | ORDERBY metric [LIMIT n] [ASC|DESC] */
void cluster_slot_stats(Request *request)
{
    if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
        return;
    }
    slotusage_check_owners(request->server, request->env);
    SlotRow *rows = mem_alloc(request->server->mem, SLOT_COUNT * sizeof(*rows));
    if (slice_is(request->argv[2], "slotsrange") && request->argc == 5) tell_range(request, rows);
    else if (slice_is(request->argv[2], "orderby")) tell_ordered(request, rows);
    else reply_wrong_form(request);
    mem_free(request->server->mem, rows, SLOT_COUNT * sizeof(*rows));
}
