/* follower.c -- SYNC and PSYNC: clients that follow as replicas do, such as `redis-cli --rdb`,
 * `redis-cli --replica` and real redis-servers (protocol.md §10.2, §10.3; redis-server 7.0:
 * replication.c). Nodes of the run follow with messages of their own (repl.h).
 *
 * A follower gets an RDB file of this moment, and then the stream of commands. Simplified: the file
 * is there at once, and no child process writes it. */
#include "sim/rdb/rdb_file.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>

void follower_end(Server *server, Client *client)
{
    server->followers -= client->follower.is_on;
    client->follower = (Follower){0};
}

/* REPLCONF rdb-only 1, REPLCONF rdb-filter-only functions; false after an error. */
bool follower_note(Request *request, Slice option, Slice value)
{
    Follower *follower = &request->client->follower;
    if (slice_is(option, "rdb-only")) follower->wants_file = !slice_is(value, "0");
    if (!slice_is(option, "rdb-filter-only")) return true;
    follower->no_keys = slice_is(value, "functions");
    if (follower->no_keys || value.size == 0) return true;
    reply_error(&request->client->reply, "ERR Unsupported rdb-filter-only option: %.*s",
                (int)value.size, value.chars);
    return false;
}

static void append_file(Request *request, ByteWriter *out)
{
    Server *server = request->server;
    Text id = {.mem = server->mem};
    repl_append_id(server->parts.repl, &id);
    RdbAbout about = {.unix_s = request->now_ms / 1000,
                      .memory = server_memory(server),
                      .history = text_chars(&id),
                      .offset = repl_offset(server->parts.repl)};
    RdbContents contents = request->client->follower.no_keys ? RDB_FUNCTIONS_ONLY : RDB_ALL_DATA;
    rdb_file_write(server->parts.keys, contents, &about, out);
    text_deinit(&id);
}

/* What is replied comes before the file, and the file before the stream. */
static void send_file(Request *request)
{
    Client *client = request->client;
    ByteWriter file = {.mem = request->server->mem};
    append_file(request, &file);
    reply_raw(&client->reply, slice_of("$"));
    Text size = {.mem = request->server->mem};
    text_append(&size, "%zu\r\n", file.size);
    reply_raw(&client->reply, (Slice){text_chars(&size), size.size});
    server_flush(request->server, client, request->env);
    server_push(request->server, client, (Slice){(const char *)file.bytes, (uint32_t)file.size},
                request->env);
    text_deinit(&size);
    bytes_deinit(&file);
}

/* False after an error, or when it follows already. */
static bool may_follow(const Request *request)
{
    const Server *server = request->server;
    if (request->client->follower.is_on) return false;
    if (!server_is_replica(server) || repl_state(server->parts.repl) == REPL_CONNECTED) return true;
    reply_error(&request->client->reply,
                "NOMASTERLINK Can't SYNC while not connected with my master");
    return false;
}

/* From now on the backlog keeps what it has not got. */
static void begin(Request *request, uint64_t offset)
{
    Server *server = request->server;
    Follower *follower = &request->client->follower;
    follower->is_on = true;
    follower->sent = follower->began = offset;
    server->followers++;
    if (server->has_followers) return; /* follower_serve says how much all of them have */
    server->has_followers = true;
    repl_set_outside(server->parts.repl, server->followers, offset, request->env);
}

static void copy_all(Request *request)
{
    Repl *repl = request->server->parts.repl;
    begin(request, repl_offset(repl));
    Follower *follower = &request->client->follower;
    follower->sent = follower->began = repl_offset(repl); /* a new history may have begun */
    repl_outside_synced(repl);
    if (command_is(request->row, COMMAND_PSYNC)) {
        Text line = {.mem = request->server->mem};
        text_append(&line, "FULLRESYNC ");
        repl_append_id(repl, &line);
        text_append(&line, " %" PRIu64, repl_offset(repl));
        reply_status(&request->client->reply, text_chars(&line));
        text_deinit(&line);
    }
    send_file(request);
    if (request->client->follower.wants_file) request->client->close_after_reply = true;
}

bool server_sends_file(const Server *server, ClientId id)
{
    const Client *client = server_client(server, id);
    return client && client->follower.is_on && client->follower.wants_file;
}

void do_sync(Request *request)
{
    if (may_follow(request)) copy_all(request);
}

/* PSYNC id offset: the first byte that is wanted of this history; "? -1": everything. */
void do_psync(Request *request)
{
    int64_t offset;
    Repl *repl = request->server->parts.repl;
    if (!may_follow(request)) return;
    request->client->follower.acknowledges = true;
    bool is_known = slice_integer(request->argv[2], &offset) && offset > 0 &&
                    repl_outside_continues(repl, request->argv[1], (uint64_t)offset);
    if (!is_known) {
        copy_all(request);
        return;
    }
    Text line = {.mem = request->server->mem};
    text_append(&line, "CONTINUE ");
    repl_append_id(repl, &line);
    reply_status(&request->client->reply, text_chars(&line));
    text_deinit(&line);
    begin(request, (uint64_t)offset - 1);
}

/* --- the stream --- */

static void end(Server *server, Client *client, NodeEnv *env)
{
    client->close_after_reply = true;
    follower_end(server, client);
    server_flush(server, client, env);
}

void follower_serve(Server *server, NodeEnv *env)
{
    Repl *repl = server->parts.repl;
    uint64_t now = repl_offset(repl);
    if (!server->has_followers) return;
    bool is_dropped = repl_take_outside_dropped(repl);
    for (uint32_t i = 0; i < server->clients.count && server->followers > 0; i++) {
        Client *client = server->clients.items[i];
        Text stream = {.mem = server->mem};
        if (!client->follower.is_on || client->close_after_reply) continue;
        if (is_dropped || !repl_append_stream(repl, client->follower.sent, &stream))
            end(server, client, env);
        else if (stream.size > 0)
            server_push(server, client, (Slice){text_chars(&stream), stream.size}, env);
        client->follower.sent = now;
        text_deinit(&stream);
    }
    server->has_followers = server->followers > 0;
    repl_set_outside(repl, server->followers, now, env);
}

/* repl-timeout: a real replica acknowledges once a second; redis-cli does not. */
void follower_on_cron(Server *server, uint64_t now_ms, NodeEnv *env)
{
    uint64_t limit_s = server->parts.node->cfg.repl_timeout_s;
    for (uint32_t i = 0; i < server->clients.count && server->followers > 0; i++) {
        Client *client = server->clients.items[i];
        if (!client->follower.is_on || !client->follower.acknowledges) continue;
        if (clock_since(now_ms / 1000, client->last_ms / 1000) > limit_s) end(server, client, env);
    }
}
