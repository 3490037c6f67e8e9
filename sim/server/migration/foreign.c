/* foreign.c -- hides the keys in slots that the shard neither owns nor imports, as Redis 8.6 does. */
#include "sim/server/migration/foreign.h"

#include "sim/cluster/table/openslots.h"
#include "sim/config/rule.h"

static bool hides(const Server *server, const NodeEnv *env)
{
    return rule_on(env->rules, RULE_FOREIGN_KEYS_HIDDEN) && server_in_cluster(server);
}

/* Returns the primary at the top of this node's replication chain. The loop is bounded, because outdated entries of the
 * node table can form a cycle. */
static NodeId top_primary(const Node *node)
{
    NodeId top = node->self;
    for (uint32_t i = 0; i < node->known.count && node->peers[top].primary != NODE_NONE; i++)
        top = node->peers[top].primary;
    return top;
}

static bool is_foreign(const Node *node, uint32_t slot)
{
    return node->owner[slot] != top_primary(node) && openslots_peer(node, slot, true) == NODE_NONE;
}

bool foreign_is_hidden(const Server *server, uint32_t slot, const NodeEnv *env)
{
    return hides(server, env) && is_foreign(server->parts.node, slot);
}

/* Does this request list or count keys, and so skip other shards' slots? A primary's DBSIZE: only while importing. */
static bool lists_keys(const Request *request)
{
    const SlotTask *task = request->server->slottasks.active;
    if (command_is(request->row, COMMAND_DBSIZE))
        return server_is_replica(request->server) || (task && task->is_import);
    return command_is(request->row, COMMAND_KEYS) || command_is(request->row, COMMAND_SCAN) ||
           command_is(request->row, COMMAND_RANDOMKEY);
}

bool foreign_hide_keys(Server *server, const NodeEnv *env)
{
    if (!hides(server, env)) return false;
    Keyspace *keys = server->parts.keys;
    if (keyspace_total_count(keys) == 0) return false;
    const uint32_t *counts = keyspace_slot_counts(keys);
    uint64_t hidden[BITSET_WORDS(SLOT_COUNT)] = {0};
    bool has_more = false;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (counts[slot] == 0) continue;
        bool was_hidden = keyspace_is_hidden(keys, slot);
        if (!was_hidden && !is_foreign(server->parts.node, slot)) continue;
        bitset_add(hidden, slot);
        has_more |= !was_hidden;
    }
    if (has_more) keyspace_hide(keys, hidden);
    return has_more;
}

bool foreign_hide(const Request *request)
{
    return hides(request->server, request->env) && lists_keys(request) &&
           foreign_hide_keys(request->server, request->env);
}
