/* price.c -- charges the CPU time of commands that report on the server or the cluster, such as CLUSTER NODES. */
#include "sim/server/cost/price.h"

#include "sim/base/runs.h"
#include "sim/base/hash/xxh3.h"
#include "sim/config/rule.h"

static const uint32_t prices[][FAMILY_COUNT] = {
#define PRICE(NAME, redis_7_0, redis_8_6, valkey_9_1, what) {redis_7_0, redis_8_6, valkey_9_1},
#include "sim/server/cost/prices.def"
#undef PRICE
};

void price_add(const Request *request, Price price, uint64_t count)
{
    if (!rule_on(request->env->rules, RULE_REPORTS_TAKE_TIME)) return;
    request->server->extra_cost += count * prices[price][rules_family(request->env->rules)];
}

static uint32_t texts_since(const Request *request, ReplyStart start)
{
    uint32_t bulks = request->client->reply.bulks;
    return bulks > start.bulks ? bulks - start.bulks : 0;
}

/* Charges CPU time for a reply's bulk strings. EXEC and scripts are skipped: their inner commands were charged. */
void price_add_texts(const Request *request, ReplyStart start)
{
    uint32_t texts = texts_since(request, start);
    if (texts <= 1 || command_is(request->row, COMMAND_EXEC)) return;
    if (!(request->row->flags & CF_SKIP_MONITOR)) price_add(request, PRICE_TEXT, texts - 1);
}

static uint32_t range_count(const Node *node)
{
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot = runs_end(node->owner, SLOT_COUNT, slot))
        count += node->owner[slot] != NODE_NONE;
    return count;
}

/* Is this CLUSTER SLOTS reply charged only the CPU time of a cached one? Valkey caches one per RESP version.
 * Simplified: the cache counts as rebuilt only when the reply has changed, not at every change of nodes.conf. */
static bool finds_slots_cached(const Request *request, ReplyStart start)
{
    if (!rule_on(request->env->rules, RULE_REPLIES_CACHED)) return false;
    const Reply *reply = &request->client->reply;
    uint64_t *cached = &request->server->cached_slots[reply->protocol == 3];
    uint64_t digest =
        xxh3_of((Slice){text_chars(&reply->out) + start.size, reply->out.size - start.size});
    bool is_same = *cached == digest;
    *cached = digest;
    return is_same;
}

static void add_slots(const Request *request, ReplyStart start)
{
    if (finds_slots_cached(request, start)) {
        price_add(request, PRICE_SLOTS_CHECK, request->server->parts.node->known.count);
        price_reply_as_block(request, start);
        return;
    }
    price_add(request, PRICE_SLOTS_WALK, 1);
    price_add(request, PRICE_SLOTS_TEXT, texts_since(request, start));
}

void price_add_topology(const Request *request, ReplyStart start)
{
    const Node *node = request->server->parts.node;
    Slice name = request->argv[1];
    if (slice_is(name, "slots")) {
        add_slots(request, start);
    } else if (slice_is(name, "nodes")) {
        price_add(request, PRICE_NODES_WALK, 1);
        price_add(request, PRICE_NODES_LINE, node->known.count);
        price_add(request, PRICE_NODES_RANGE, range_count(node));
    } else if (slice_is(name, "shards")) {
        price_add(request, PRICE_SHARDS_WALK, 1);
        price_add(request, PRICE_SHARDS_NODE, node->known.count);
        price_add(request, PRICE_SHARDS_RANGE, range_count(node));
    } else if (slice_is(name, "replicas") || slice_is(name, "slaves")) {
        price_add(request, PRICE_NODES_LINE, texts_since(request, start));
    } else if (slice_is(name, "info")) {
        price_add(request, PRICE_STATE_WALK, 1);
        price_add(request, PRICE_STATE_NODE, node->known.count);
    }
}
