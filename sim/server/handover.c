/* handover.c -- a primary that shuts down orders a replica to take over, without waiting for failure detection. */
#include "sim/server/handover.h"

#include "sim/cluster/table/peers.h"
#include "sim/cluster/log/serverlog.h"
#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"
#include "sim/server/server_internal.h"

/* Returns the node that listens at a replica's address, or NODE_NONE if the node table has no such node. A real replica
 * sends its node ID in the handshake; the simulator identifies it by its address instead. */
static NodeId node_at(const Server *server, AddrId listens)
{
    const Node *self = server->parts.node;
    const AdminResolver *world = server->parts.resolver;
    NodeId node = world->listener(world->state, listens);
    bool is_known = node != NODE_NONE && peer_known(self, node);
    return is_known && !(self->peers[node].flags & FLAG_NOADDR) ? node : NODE_NONE;
}

/* Of the replicas that have acknowledged the whole stream, returns the one that connected last, or NODE_NONE. */
static NodeId successor(const Server *server, const Rules *rules)
{
    const Repl *repl = server->parts.repl;
    NodeId best = NODE_NONE;
    for (uint32_t i = 0; i < repl_replica_count(repl); i++) {
        ReplReplica replica = repl_replica(repl, i);
        if (!replica.online || replica.acked != repl_offset(repl)) continue;
        NodeId node = node_at(server, replica.listens);
        if (node == NODE_NONE) continue;
        bool is_barred = server->parts.node->peers[node].flags & FLAG_NOFAILOVER;
        if (!is_barred || !rule_on(rules, RULE_SHUTDOWN_SKIPS_BARRED)) best = node;
    }
    return best;
}

void handover_at_shutdown(Server *server, NodeEnv *env)
{
    Repl *repl = server->parts.repl;
    if (!node_is_primary(server->parts.node)) return;
    if (rdb_version_of(env->rules) >= RDB_VERSION_VALKEY &&
        repl_valkey_replicas(repl, RDB_VERSION_VALKEY) < repl_acked_by(repl, 0)) {
        SERVER_LOG(env, LL_NOTICE,
                   "Unable to perform auto failover on shutdown since there are legacy replicas.");
        return;
    }
    NodeId node = successor(server, env->rules);
    if (node == NODE_NONE) {
        SERVER_LOG(env, LL_NOTICE,
                   "Unable to find a replica to perform the auto failover on shutdown.");
        return;
    }
    const char *id = env->directory->nodes.items[node].id;
    Slice words[] = {slice_of("CLUSTER"),
                     slice_of("FAILOVER"),
                     slice_of("FORCE"),
                     slice_of("REPLICAID"),
                     {id, NODE_ID_SIZE}};
    Text stream = {.mem = server->mem};
    resp_request(&stream, words, ARRAY_LENGTH(words));
    repl_append(repl, (Slice){text_chars(&stream), stream.size}, env);
    text_deinit(&stream);
    SERVER_LOG(env, LL_NOTICE, "Perform auto failover to replica %.40s on shutdown.", id);
}
