/* connection.c -- commands about the connection itself: PING, ECHO, HELLO, CLIENT, SELECT,
 * QUIT, RESET, and the flags of cluster clients: ASKING, READONLY, READWRITE (redis-server 7.0:
 * networking.c, cluster.c). */
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/server/admin/version.h"

#include <inttypes.h>
#include <string.h>

static void reply_ok(Request *request)
{
    reply_status(&request->client->reply, "OK");
}

void do_ping(Request *request)
{
    Reply *reply = &request->client->reply;
    if (request->argc > 2) {
        reply_arity(reply, "ping");
    } else if (client_is_subscriber(request->client) && request->client->protocol == 2) {
        reply_array(reply, 2);
        reply_bulk_text(reply, "pong");
        reply_bulk(reply, request->argc == 2 ? request->argv[1] : (Slice){0});
    } else if (request->argc == 2) {
        reply_bulk(reply, request->argv[1]);
    } else {
        reply_status(reply, "PONG");
    }
}

void do_echo(Request *request)
{
    reply_bulk(&request->client->reply, request->argv[1]);
}

void do_quit(Request *request)
{
    reply_ok(request);
    request->client->close_after_reply = true;
}

void do_reset(Request *request)
{
    Client *client = request->client;
    Server *server = request->server;
    client_discard(client, server->mem);
    pubsub_leave_all(server, client);
    monitor_end(server, client);
    tracking_end(server, client);
    client->asking = client->readonly = client->replies_off = client->no_evict = false;
    client->no_touch = false;
    client->reply_skip = SKIP_NONE;
    client->db = 0;
    client->protocol = client->reply.protocol = 2;
    client->name[0] = '\0';
    auth_new_client(server, client);
    reply_status(&client->reply, "RESET");
}

/* --- HELLO --- */

typedef struct HelloOptions {
    const Slice *login; /* user and password; NULL */
    const Slice *name;  /* NULL */
} HelloOptions;

/* Redis 7.0 applies each option as it reads it. Newer versions check all of them first, and set the name only for a
 * client that has authenticated. Returns false after an error reply. */
static bool read_hello_options(Request *request, HelloOptions *deferred)
{
    Client *client = request->client;
    bool defers = rule_on(request->env->rules, RULE_CLIENT_SETINFO);
    for (uint32_t i = 2; i < request->argc; i++) {
        uint32_t more = request->argc - i - 1;
        const Slice *values = &request->argv[i + 1];
        if (slice_is(request->argv[i], "auth") && more >= 2) {
            if (defers) deferred->login = values;
            else if (!auth_login(request, values[0], values[1])) return false;
            i += 2;
        } else if (slice_is(request->argv[i], "setname") && more >= 1) {
            if (!client_check_name(client, values[0])) return false;
            if (defers) deferred->name = values;
            else client_set_name(client, values[0]);
            i++;
        } else {
            reply_error(&client->reply, "ERR Syntax error in HELLO option '%.*s'",
                        (int)request->argv[i].size, request->argv[i].chars);
            return false;
        }
    }
    return true;
}

static void reply_hello(Request *request)
{
    Reply *reply = &request->client->reply;
    bool has_zones = rule_on(request->env->rules, RULE_AVAILABILITY_ZONE);
    Slice zone = has_zones ? configure_kept(request->server, "availability-zone") : (Slice){0};
    reply_map(reply, zone.size > 0 ? 8 : 7);
    reply_bulk_text(reply, "server");
    reply_bulk_text(reply, version_of(request->env->rules).name);
    reply_bulk_text(reply, "version");
    reply_bulk_text(reply, version_of(request->env->rules).number.chars);
    reply_bulk_text(reply, "proto");
    reply_integer(reply, reply->protocol);
    reply_bulk_text(reply, "id");
    reply_integer(reply, request->client->shown_id);
    reply_bulk_text(reply, "mode");
    reply_bulk_text(reply, server_in_cluster(request->server) ? "cluster" : "standalone");
    reply_bulk_text(reply, "role");
    reply_bulk_text(reply, server_is_replica(request->server) ? "replica" : "master");
    reply_bulk_text(reply, "modules");
    reply_array(reply, 0);
    if (zone.size == 0) return;
    reply_bulk_text(reply, "availability_zone");
    reply_bulk(reply, zone);
}

void do_hello(Request *request)
{
    int64_t version = request->client->protocol;
    HelloOptions options = {0};
    Client *client = request->client;
    Reply *reply = &client->reply;
    if (request->argc > 1) {
        if (!slice_integer(request->argv[1], &version)) {
            reply_error(reply, "ERR Protocol version is not an integer or out of range");
            return;
        }
        if (version < 2 || version > 3) {
            reply_error(reply, "NOPROTO unsupported protocol version");
            return;
        }
    }
    if (!read_hello_options(request, &options)) return;
    if (options.login && !auth_login(request, options.login[0], options.login[1])) return;
    if (auth_refuses_hello(request)) return;
    if (options.name) client_set_name(client, *options.name);
    client->protocol = reply->protocol = (uint8_t)version;
    reply_hello(request);
}

/* --- errors about sub-commands --- */

/* The name of a container as its errors quote it. */
static void append_upper(Text *out, Slice word)
{
    for (uint32_t i = 0; i < word.size; i++) {
        char c = word.chars[i];
        if (c >= 'a' && c <= 'z') c = (char)(c - ('a' - 'A'));
        text_append_bytes(out, &c, 1);
    }
}

void reply_unknown_subcommand(Reply *reply, Slice name, Slice command)
{
    Text upper = {.mem = reply->out.mem};
    append_upper(&upper, command);
    reply_error(reply, "ERR unknown subcommand '%.*s'. Try %s HELP.",
                (int)(name.size < 128 ? name.size : 128), name.chars, text_chars(&upper));
    text_deinit(&upper);
}

void reply_wrong_form(Request *request)
{
    Reply *reply = &request->client->reply;
    Slice name = request->argv[1];
    Text upper = {.mem = reply->out.mem};
    append_upper(&upper, request->argv[0]);
    reply_error(reply,
                "ERR unknown subcommand or wrong number of arguments for '%.*s'. Try %s HELP.",
                (int)(name.size < 128 ? name.size : 128), name.chars, text_chars(&upper));
    text_deinit(&upper);
}
