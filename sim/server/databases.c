/* databases.c -- how many databases a server has, and SELECT (protocol.md §1.9, §2.7, §13.6). */
#include "sim/commands/cmd_database.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/store/select.h"

void databases_init(Server *server, const NodeEnv *env)
{
    uint64_t count = 1;
    if (!server_in_cluster(server)) count = configure_number(server, "databases", 1);
    else if (rule_on(env->rules, RULE_CLUSTER_DATABASES))
        count = configure_number(server, "cluster-databases", 1);
    keyspace_set_database_count(server->parts.keys, (uint32_t)count);
}

AclDatabase databases_current(const Server *server, const Client *client)
{
    AclDatabase current = {client->db, keyspace_database_count(server->parts.keys)};
    if (!client->user || !client->user->has_database_list) return current;
    for (uint32_t i = 0; i < client->queued.count; i++) {
        uint32_t number = 0;
        if (select_read(&client->queued.items[i].words, &number) && number < current.count)
            current.number = number;
    }
    return current;
}

static bool has_keys_out_of_range(const Keyspace *keys)
{
    for (; keys; keys = keyspace_next_database(keys)) {
        if (keyspace_number(keys) >= keyspace_database_count(keys) && keyspace_count(keys) > 0)
            return true;
    }
    return false;
}

bool databases_check_loaded(Server *server, const NodeEnv *env)
{
    if (!has_keys_out_of_range(server->parts.keys)) return true;
    bool is_valkey = rule_on(env->rules, RULE_REPLIES_OF_VALKEY);
    if (server_in_cluster(server) && !is_valkey && !rule_on(env->rules, RULE_REPLIES_OF_REDIS))
        server_log(
            server, SERVER_WARNING
            "You can't have keys in a DB different than DB 0 when in Cluster mode. Exiting.");
    else
        server_log(server,
                   SERVER_WARNING
                   "FATAL: Data file was created with a %s server configured to handle more than "
                   "%u databases. Exiting",
                   is_valkey ? "Valkey" : "Redis", keyspace_database_count(server->parts.keys));
    server->exit = SERVER_FAILS;
    return false;
}

void do_select(Request *request)
{
    int32_t number = 0;
    Reply *reply = &request->client->reply;
    if (!database_read_number(request->argv[1], reply, &number)) return;
    if (number != 0 && server_in_cluster(request->server) &&
        !rule_on(request->env->rules, RULE_CLUSTER_DATABASES)) {
        reply_error(reply, "ERR SELECT is not allowed in cluster mode");
        return;
    }
    if (!database_find(request->server->parts.keys, number, reply)) return;
    request->client->db = (uint32_t)number;
    reply_status(reply, "OK");
}
