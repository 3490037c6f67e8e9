/* setslot.c -- CLUSTER SETSLOT goes to the replicas first (protocol.md §13.5; rule setslot-replicated).
 *
 * The primary sends the command with the stream, waits until every online replica has acknowledged it, and
 * only then carries it out itself: so a replica that is promoted knows the slots that are open. A new replica
 * gets them with its copy of the data. */
#include "sim/cluster/openslots.h"
#include "sim/cluster/peers.h"
#include "sim/config/rule.h"
#include "sim/server/server_inside.h"

/* PROPAGATE_REPL: not to the append-only file. */
static void send_to_replicas(Request *request)
{
    Text stream = {.mem = request->server->mem};
    resp_request(&stream, request->argv, request->argc);
    Slice bytes = {text_chars(&stream), stream.size};
    repl_append(request->server->parts.repl, bytes, request->env);
    text_deinit(&stream);
}

/* Simplified: inside MULTI and scripts it does not wait. A real Valkey 9.0.3 ends with a failed assertion. */
static bool may_wait(const Request *request)
{
    return !request->client->in_multi && !server_is_in_script(request->server);
}

/* Online replicas that know what to do with the command. Valkey does not trust one that is no Valkey. */
static uint32_t able_replicas(const Server *server, const NodeEnv *env)
{
    const Repl *repl = server->parts.repl;
    return rule_on(env->rules, RULE_RDB_OF_VALKEY) ? repl_valkey_replicas(repl)
                                                   : repl_acked_by(repl, 0);
}

/* True when the request is answered, or waits. */
bool setslot_goes_first(Request *request)
{
    Server *server = request->server;
    Node *node = server->parts.node;
    Reply *reply = &request->client->reply;
    uint64_t timeout_ms;
    if (!rule_on(request->env->rules, RULE_SETSLOT_REPLICATED)) return false;
    if (!slice_is(request->argv[1], "setslot") || request->replicated) return false;
    if (request->client == server->primary) {
        admin_setslot_obey(node, request->argc, request->argv, reply, request->env);
        return true;
    }
    uint32_t online = able_replicas(server, request->env);
    if (!node_is_primary(node) || online == 0) return false;
    if (!admin_setslot_allows(node, request->argc, request->argv, reply, request->env, &timeout_ms))
        return true;
    send_to_replicas(request);
    if (!may_wait(request)) return false;
    blocked_on_replicas(request, online, timeout_ms);
    return true;
}

/* --- with a copy of the data --- */

/* In a form of our own; the RDB of a real server has them in the field cluster-slot-states. */
void setslot_keep_open(Server *server)
{
    const Node *node = server->parts.node;
    ByteWriter out = {.mem = server->mem};
    if (node->open_slots.count == 0 && keyspace_open_slots(server->parts.keys).size == 0) return;
    for (uint32_t i = 0; i < node->open_slots.count; i++) {
        const OpenSlot *open = &node->open_slots.items[i];
        bytes_put_varint(&out, (uint64_t)open->slot << 1 | open->importing);
        bytes_put_varint(&out, open->node);
    }
    Slice bytes = {(const char *)out.bytes, (uint32_t)out.size};
    if (!slice_equal(bytes, keyspace_open_slots(server->parts.keys)))
        keyspace_set_open_slots(server->parts.keys, bytes);
    bytes_deinit(&out);
}

void setslot_take_open(Server *server, NodeEnv *env)
{
    Node *node = server->parts.node;
    Slice bytes = keyspace_open_slots(server->parts.keys);
    ByteReader in = {.bytes = (const uint8_t *)bytes.chars, .size = bytes.size};
    if (!rule_on(env->rules, RULE_SETSLOT_REPLICATED) || node_is_primary(node)) return;
    array_clear(&node->open_slots);
    while (in.at < in.size) {
        uint64_t slot = bytes_get_varint(&in);
        NodeId peer = (NodeId)bytes_get_varint(&in);
        if (peer_known(node, peer))
            openslots_open(node, (uint32_t)(slot >> 1), peer, slot & 1, env);
    }
    node->before_sleep |= SLEEP_SAVE;
}
