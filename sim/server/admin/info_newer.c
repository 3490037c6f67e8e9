/* info_newer.c -- the fields and sections of INFO that were added after Redis 7.0. */
#include "sim/server/admin/info_newer.h"

#include "sim/cluster/admin/nodestext.h"
#include "sim/server/server_internal.h"
#include "sim/server/admin/version.h"
#include "sim/store/types/dict.h"

#include <inttypes.h>

static bool is_newer(const Request *request)
{
    return rules_family(request->env->rules) != FAMILY_REDIS_7;
}

void info_newer_server(const Request *request, Text *out)
{
    const Server *server = request->server;
    if (!is_newer(request)) return;
    Slice addresses = configure_kept(server, "bind");
    Text binds = {.mem = server->mem};
    for (uint32_t i = 0; i < addresses.size; i++) {
        if (i == 0 || addresses.chars[i - 1] == ' ') text_append(&binds, ",bind=");
        if (addresses.chars[i] != ' ') text_append(&binds, "%c", addresses.chars[i]);
    }
    uint16_t port = address_port(server, false), tls_port = address_port(server, true);
    if (port != 0) text_append(out, "listener0:name=tcp%s,port=%u\r\n", text_chars(&binds), port);
    if (tls_port != 0)
        text_append(out, "listener2:name=tls%s,port=%u\r\n", text_chars(&binds), tls_port);
    text_deinit(&binds);
}

/* --- clients --- */

/* Adds a key to the set `keys`. The same name in two databases counts as two keys. */
static void add_key(Dict *keys, uint32_t db, Slice name, Mem *mem)
{
    bool is_new;
    Text key = {.mem = mem};
    text_append(&key, "%" PRIu32 " ", db);
    text_append_bytes(&key, name.chars, name.size);
    dict_need(keys, (Slice){text_chars(&key), key.size}, &is_new, mem);
    text_deinit(&key);
}

static void add_watched(Dict *keys, const Client *client, Mem *mem)
{
    for (uint32_t i = 0; i < client->watched.count; i++) {
        const Watched *watched = &client->watched.items[i];
        add_key(keys, keyspace_number(watched->keys), blob_slice(watched->name), mem);
    }
}

static void add_blocking(Dict *keys, const Client *client, Mem *mem)
{
    for (uint32_t i = 0; i < client->block_keys; i++)
        add_key(keys, client->db, client->blocked.words.items[client->block_first + i], mem);
}

void info_newer_clients(const Request *request, Text *out)
{
    if (!is_newer(request)) return;
    const Server *server = request->server;
    Mem *mem = server->mem;
    uint32_t subscribers = 0;
    uint32_t watchers = 0;
    Dict *watched = dict_create(mem);
    Dict *blocking = dict_create(mem);
    Dict *of_groups = dict_create(mem); /* keys whose deletion unblocks an XREADGROUP */
    for (uint32_t i = 0; i < server->clients.count; i++) {
        const Client *client = server->clients.items[i];
        subscribers += client_is_subscriber(client);
        watchers += client->watched.count > 0;
        add_watched(watched, client, mem);
        if (client->block != BLOCK_KEYS) continue;
        add_blocking(blocking, client, mem);
        if (command_is(client->blocked.row, COMMAND_XREADGROUP))
            add_blocking(of_groups, client, mem);
    }
    text_append(
        out,
        "pubsub_clients:%" PRIu32 "\r\nwatching_clients:%" PRIu32 "\r\ntotal_watched_keys:%" PRIu32
        "\r\ntotal_blocking_keys:%" PRIu32 "\r\ntotal_blocking_keys_on_nokey:%" PRIu32 "\r\n",
        subscribers, watchers, dict_count(watched), dict_count(blocking), dict_count(of_groups));
    dict_destroy(watched, mem);
    dict_destroy(blocking, mem);
    dict_destroy(of_groups, mem);
}

/* --- stats, modules, cluster --- */

void info_newer_stats(const Request *request, Text *out)
{
    const Usage *usage = &request->server->usage;
    if (!is_newer(request)) return;
    text_append(out,
                "client_query_buffer_limit_disconnections:0\r\n"
                "client_output_buffer_limit_disconnections:%" PRIu64 "\r\n"
                "acl_access_denied_auth:%" PRIu64 "\r\nacl_access_denied_cmd:%" PRIu64 "\r\n"
                "acl_access_denied_key:%" PRIu64 "\r\nacl_access_denied_channel:%" PRIu64 "\r\n",
                usage->over_limit, usage->denied_logins, usage->denied_commands, usage->denied_keys,
                usage->denied_channels);
}

void info_newer_modules(const Request *request, Text *out)
{
    ServerVersion version = version_of(request->env->rules);
    if (!version.module) return;
    text_append(out, "module:name=%s,ver=1,api=1,filters=0,usedby=[],using=[],options=[%s]\r\n",
                version.module, version.module_options);
}

void info_cluster_info(const Request *request, Text *out)
{
    text_append(out, "# Cluster Info\r\n");
    if (server_in_cluster(request->server))
        nodestext_info(request->server->parts.node, request->env, out);
}
