/* slotstats.c -- the keys of single slots: CLUSTER SLOT-STATS counts them, FLUSHSLOT deletes them (protocol.md §13.3,
 * §13.6).
 *
 * Simplified: SLOT-STATS knows key-count alone, as a server with its default cluster-slot-stats-enabled no. */
#include "sim/server/server_inside.h"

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

typedef struct SlotKeys {
    uint32_t slot, keys;
} SlotKeys;

static void tell(Request *request, const SlotKeys *rows, uint32_t count)
{
    Reply *reply = &request->client->reply;
    reply_array(reply, count);
    for (uint32_t i = 0; i < count; i++) {
        reply_array(reply, 2);
        reply_integer(reply, rows[i].slot);
        reply_map(reply, 1);
        reply_bulk_text(reply, "key-count");
        reply_integer(reply, rows[i].keys);
    }
}

/* Those that this node serves, a replica those of its primary. */
static uint32_t find_own(const Request *request, uint32_t first, uint32_t last, SlotKeys *rows)
{
    const Node *node = request->server->parts.node;
    NodeId owner = node_owner_here(node);
    const uint32_t *keys = keyspace_slot_counts(request->server->parts.keys);
    uint32_t count = 0;
    for (uint32_t slot = first; slot <= last; slot++) {
        if (node->owner[slot] == owner) rows[count++] = (SlotKeys){slot, keys[slot]};
    }
    return count;
}

static void tell_range(Request *request, SlotKeys *rows)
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
    const SlotKeys *a = left, *b = right;
    if (a->keys != b->keys) return a->keys < b->keys ? -1 : 1;
    return a->slot < b->slot ? -1 : 1;
}

static int by_most(const void *left, const void *right)
{
    const SlotKeys *a = left, *b = right;
    if (a->keys != b->keys) return a->keys > b->keys ? -1 : 1;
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

static void tell_ordered(Request *request, SlotKeys *rows)
{
    Order order;
    if (!slice_is(request->argv[3], "key-count")) {
        reply_error(&request->client->reply, "ERR Unrecognized sort metric for ORDERBY.");
        return;
    }
    if (!read_order(request, &order)) return;
    uint32_t count = find_own(request, 0, SLOT_COUNT - 1, rows);
    qsort(rows, count, sizeof(*rows), order.ascends ? by_least : by_most);
    tell(request, rows, order.limit < count ? (uint32_t)order.limit : count);
}

/* CLUSTER SLOT-STATS SLOTSRANGE start end | ORDERBY metric [LIMIT n] [ASC|DESC] */
void cluster_slot_stats(Request *request)
{
    SlotKeys *rows = mem_alloc(request->server->mem, SLOT_COUNT * sizeof(*rows));
    if (slice_is(request->argv[2], "slotsrange") && request->argc == 5) tell_range(request, rows);
    else if (slice_is(request->argv[2], "orderby")) tell_ordered(request, rows);
    else reply_wrong_form(request);
    mem_free(request->server->mem, rows, SLOT_COUNT * sizeof(*rows));
}
