/* setslot.c -- CLUSTER SETSLOT goes to the replicas first (protocol.md §13.5; rule setslot-replicated).
 *
 * The primary sends the command with the stream, waits until every online replica has acknowledged it, and
 * only then carries it out itself: so a replica that is promoted knows the slots that are open. A new replica
 * gets them with its copy of the data (slotstates.h). */
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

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
    return rules_family(env->rules) == FAMILY_VALKEY ? repl_valkey_replicas(repl, 0)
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
