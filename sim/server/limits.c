/* limits.c -- how many clients a server takes, how long they may be idle, how much may wait for
 * them: maxclients, timeout, client-output-buffer-limit (protocol.md §10.6; redis-server 7.0:
 * networking.c). Replicas have their limit in repl_primary.c. */
#include "sim/cluster/log/serverlog.h"
#include "sim/server/server_internal.h"

static const NodeConfig *config_of(const Server *server)
{
    return &server->parts.node->cfg;
}

/* All connections count: those of clients, of the cluster bus (two for each other node), of
 * replicas and to the primary. */
static uint64_t connection_count(const Server *server)
{
    uint64_t count = server->clients.count + (uint64_t)repl_replica_count(server->parts.repl);
    count += repl_state(server->parts.repl) == REPL_CONNECTED;
    if (server_in_cluster(server)) count += 2 * (uint64_t)(server->parts.node->known.count - 1);
    return count;
}

const char *limits_refuse(Server *server)
{
    if (connection_count(server) < config_of(server)->maxclients) return NULL;
    server->rejected++;
    return server_in_cluster(server)
               ? "-ERR max number of clients + cluster connections reached\r\n"
               : "-ERR max number of clients reached\r\n";
}

/* clientsCronHandleTimeout, in whole seconds. */
void limits_on_cron(Server *server, uint64_t now_ms, NodeEnv *env)
{
    uint64_t limit_s = config_of(server)->client_timeout_s;
    for (uint32_t i = 0; limit_s > 0 && i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        bool may_wait = client->block != BLOCK_NONE || client_is_subscriber(client) ||
                        client->is_monitor || client->follower.is_on || client->is_internal ||
                        client->imports;
        if (may_wait || client->close_after_reply || scripting_is_caller(server, client)) continue;
        if (clock_since(now_ms / 1000, client->last_ms / 1000) <= limit_s) continue;
        client->close_after_reply = true;
        server_flush(server, client, env);
    }
}

void limits_close_for_input(Server *server, Client *client, NodeEnv *env)
{
    if (client->close_after_reply) return;
    SERVER_LOG(env, LL_WARNING, "Closing client that reached max query buffer length: id=%u",
               client->shown_id);
    client->close_after_reply = true;
    server_flush(server, client, env);
}

/* Only the stream counts, not the RDB file before it. As for other replicas, the limit is at least the backlog. */
static bool follower_is_over(const Server *server, const Rules *rules, Client *client,
                             uint64_t waits, SimTime now)
{
    OutputLimit limit = output_limit_of_replica(config_of(server), rules);
    uint64_t stream = client->follower.sent - client->follower.began;
    return output_is_over(&limit, &client->excess, waits < stream ? waits : stream, now / SIM_SEC);
}

bool server_is_over_limit(Server *server, const Rules *rules, ClientId id, uint64_t waits,
                          SimTime now)
{
    Client *client = server_client(server, id);
    if (!client) return false;
    /* A child process writes the snapshot, without an output buffer. */
    if (client->is_internal && slottask_client_kind(server, client) == TASK_CLIENT_RDB)
        return false;
    const OutputLimit *limit =
        &config_of(server)->output[client->is_internal            ? OUTPUT_REPLICA
                                   : client_is_subscriber(client) ? OUTPUT_PUBSUB
                                                                  : OUTPUT_NORMAL];
    if (client->follower.is_on ? !follower_is_over(server, rules, client, waits, now)
                               : !output_is_over(limit, &client->excess, waits, now / SIM_SEC))
        return false;
    usage_note_over_limit(server);
    return true;
}
