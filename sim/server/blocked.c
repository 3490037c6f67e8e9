/* blocked.c -- clients that wait: for keys (BLPOP and friends), for acknowledgements (WAIT), for
 * the end of a pause (manual failover, CLIENT PAUSE); and who is sent away when slots move
 * (protocol.md §7, §9.5, §10.4; Redis: blocked.c, t_list.c, cluster.c). */
#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/commands/types/cmd_stream.h"
#include "sim/config/rule.h"
#include "sim/repl/repl_pause.h"
#include "sim/server/server_internal.h"
#include "sim/server/wait.h"

#include <string.h>

#define NEVER 0

/* --- beginning to wait --- */

static void wait_with_command(Request *request, BlockKind kind, uint64_t until_ms)
{
    Client *client = request->client;
    client->block = kind;
    request->server->has_blocked = true;
    client->block_order = ++request->server->block_orders;
    client->block_until_ms = until_ms;
    pending_deinit(&client->blocked, request->server->mem);
    pending_init(&client->blocked, request->row, request->argv, request->argc,
                 request->server->mem);
}

static bool waits_for_entries(const CommandRow *row)
{
    return command_is(row, COMMAND_XREAD) || command_is(row, COMMAND_XREADGROUP);
}

void blocked_on_keys(Request *request, Cmd *cmd)
{
    SIM_ASSERT(!cmd->in_multi);
    Slices words = {0};
    Text ids = {.mem = cmd->mem};
    Request waiting = *request;
    uint32_t first = cmd->block.first_key;
    if (waits_for_entries(request->row)) {
        cmd_stream_wait_words(cmd, &words, &ids, &first);
        waiting.argv = words.items;
        waiting.argc = words.count;
    }
    wait_with_command(&waiting, BLOCK_KEYS, cmd->block.timeout_ms);
    request->client->block_first = first;
    request->client->block_keys = cmd->block.key_count;
    array_deinit(cmd->mem, &words);
    text_deinit(&ids);
}

/* A pause of all commands holds CLIENT UNPAUSE, too. */
static bool must_wait(PauseKind kind, const Client *client, const CommandRow *row, uint32_t flags)
{
    uint32_t may_write = CF_WRITE | CF_MAY_REPLICATE;
    if (kind != PAUSE_WRITES) return kind == PAUSE_ALL;
    if (command_is(row, COMMAND_EXEC)) return multi_has(client, may_write);
    return (flags & may_write) != 0;
}

bool blocked_is_paused(const Server *server, const Request *request)
{
    if (request->client == server->primary || request->client == server->importer) return false;
    return must_wait(pause_now(server, request->now_ms), request->client, request->row,
                     request->flags);
}

void blocked_by_pause(Request *request)
{
    wait_with_command(request, BLOCK_PAUSE, NEVER);
    request->client->blocked.flags = request->flags;
}

void blocked_on_replicas(Request *request, uint32_t count, uint64_t timeout_ms)
{
    Client *client = request->client;
    wait_with_command(request, BLOCK_SETSLOT, timeout_ms ? request->now_ms + timeout_ms : NEVER);
    client->block_offset = repl_offset(request->server->parts.repl);
    client->block_count = count;
    request->server->wants_acks = true;
}

void blocked_on_acks(Request *request, uint64_t offset, uint32_t count, uint64_t timeout_ms)
{
    Client *client = request->client;
    wait_with_command(request, BLOCK_WAIT, timeout_ms ? request->now_ms + timeout_ms : NEVER);
    client->block_offset = offset;
    client->block_count = count;
    request->server->wants_acks = true;
}

/* REPLCONF option value ... -- nodes talk to their primary in messages of their own (sim/repl/repl_msg.h); what comes
 * as a command is from followers outside (follower.c), or GETACK, in the stream. Its answer tells what
 * was applied before it, so the bytes of the stream from here on are not counted. */
void do_replconf(Request *request)
{
    static const char *const noted[] = {"listening-port", "ip-address", "capa", "rdb-only",
                                        "rdb-filter-only"};
    Server *server = request->server;
    Reply *reply = &request->client->reply;
    if (request->argc % 2 == 0) {
        reply_error(reply, "ERR syntax error");
        return;
    }
    for (uint32_t i = 1; i < request->argc; i += 2) {
        Slice option = request->argv[i];
        bool known = false;
        if (slice_is(option, "getack")) {
            repl_ack_now(server->parts.repl, server->apply_left, request->env);
            return; /* nothing is replied, as nothing is to ACK */
        }
        if (slice_is(option, "ack")) return;
        if (!follower_note(request, option, request->argv[i + 1])) return;
        for (uint32_t k = 0; k < ARRAY_LENGTH(noted); k++) known |= slice_is(option, noted[k]);
        if (!known) {
            reply_error(reply, "ERR Unrecognized REPLCONF option: %.*s", (int)option.size,
                        option.chars);
            return;
        }
    }
    reply_status(reply, "OK");
}

/* --- ending to wait --- */

static void unblock(Server *server, Client *client)
{
    client->block = BLOCK_NONE;
    if (!client->in_multi)
        client->asking = client->tracking.caches = false; /* resetClient: its command is over */
    pending_deinit(&client->blocked, server->mem);
}

static uint64_t now_of(const Server *server, const NodeEnv *env)
{
    return server_unix_ms(server->parts.unix_base_ms, env->now);
}

/* Runs the command again from the start, as if it came now. */
static void run_again(Server *server, Client *client, NodeEnv *env)
{
    Pending command = client->blocked;
    uint64_t until = client->block_until_ms, order = client->block_order;
    bool for_keys = client->block == BLOCK_KEYS, replicated = client->block == BLOCK_SETSLOT;
    client->blocked = (Pending){0};
    client->block = BLOCK_NONE;
    Request request = {.server = server,
                       .client = client,
                       .argv = command.words.items,
                       .argc = command.words.count,
                       .env = env,
                       .now_ms = now_of(server, env),
                       .waited = for_keys,
                       .replicated = replicated};
    request_answer(&request);
    if (for_keys && client->block == BLOCK_KEYS) { /* still in vain: the first time counts */
        client->block_until_ms = until;
        client->block_order = order;
    }
    server_flush(server, client, env);
    pending_deinit(&command, server->mem);
}

/* updateStatsOnUnblock: the call counts when the wait is over, with the time that it took at first. */
static void note_ended(Server *server, Client *client, bool failed, NodeEnv *env)
{
    PendingEnd end = {.time = env->now, .failed = failed, .env = env};
    SIM_ASSERT(client->block_cost <= env->now);
    client->totals.commands++;
    pending_note(server, client, &client->blocked, env->now - client->block_cost, &end);
}

static void end_with_error(Server *server, Client *client, const char *problem, NodeEnv *env)
{
    reply_error(&client->reply, "%s", problem);
    note_ended(server, client, true, env);
    unblock(server, client);
    server_flush(server, client, env);
}

/* by_request: CLIENT UNBLOCK has ended it, which redis-server counts as a failure. */
static void answer_timeout(Server *server, Client *client, bool by_request, NodeEnv *env)
{
    if (client->block == BLOCK_WAIT) {
        wait_reply(server, client);
    } else if (client->block == BLOCK_SETSLOT) {
        reply_error(&client->reply, "NOREPLICAS Not enough good replicas to write.");
    } else if (command_is(client->blocked.row, COMMAND_BLMOVE) ||
               command_is(client->blocked.row, COMMAND_BRPOPLPUSH)) {
        reply_null(&client->reply);
    } else {
        reply_null_array(&client->reply);
    }
    note_ended(server, client, by_request, env);
    unblock(server, client);
    server_flush(server, client, env);
}

static bool may_time_out(const Client *client)
{
    return client->block == BLOCK_KEYS || client->block == BLOCK_WAIT ||
           client->block == BLOCK_SETSLOT;
}

/* *problem: what ends the wait with an error, else NULL. */
static bool key_has_come(Server *server, const Client *client, const char **problem)
{
    *problem = NULL;
    if (waits_for_entries(client->blocked.row))
        return cmd_stream_has_come(server_keys(server, client), client->blocked.row,
                                   client->blocked.words.items, client->block_first,
                                   client->block_keys, problem);
    for (uint32_t i = 0; i < client->block_keys; i++) {
        const Key *key = keyspace_find(server_keys(server, client),
                                       client->blocked.words.items[client->block_first + i]);
        if (!key) continue;
        bool list = key->value.type == VALUE_LIST && strchr(client->blocked.row->name, 'z') == NULL;
        bool zset = key->value.type == VALUE_ZSET && strchr(client->blocked.row->name, 'z') != NULL;
        if (list || zset) return true;
    }
    return false;
}

/* handleBlockedClientsTimeout: first of all before sleeping, so at the latest with the next tick.
 */
static void end_timeouts(Server *server, uint64_t now_ms, NodeEnv *env)
{
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (!may_time_out(client)) continue;
        if (client->block_until_ms != NEVER && client->block_until_ms <= now_ms)
            answer_timeout(server, client, false, env);
    }
}

static bool any_blocked(const Server *server)
{
    for (uint32_t i = 0; i < server->clients.count; i++)
        if (server->clients.items[i]->block != BLOCK_NONE) return true;
    return false;
}

/* CLIENT PAUSE also holds the stream of this node's primary. */
static void pause_primary(Server *server, uint64_t now_ms, const NodeEnv *env)
{
    const Pause *pause = &server->pauses[PAUSE_BY_CLIENT];
    StreamPause stream = {.is_total = pause->kind == PAUSE_ALL};
    if (pause->kind != PAUSE_OFF && pause->until_ms > now_ms) {
        uint64_t until_ms = env->now_ms + (pause->until_ms - now_ms);
        stream.until_ms = until_ms < UINT32_MAX ? (NodeMs)until_ms : UINT32_MAX;
    }
    if (server->trims && slottrim_blocks_primary(server)) stream.until_ms = UINT32_MAX;
    repl_pause_stream(server->parts.repl, stream);
}

/* Whoever waits for what has come: in the order in which they began to wait, which is that of their
 * commands; clients are in the order they connected, so the oldest wait is searched. */
void blocked_serve(Server *server, NodeEnv *env)
{
    uint64_t now_ms = now_of(server, env);
    PauseKind paused = pause_now(server, now_ms);
    server->holds_replicas = paused == PAUSE_ALL;
    repl_hold_handshakes(server->parts.repl, server->holds_replicas, env);
    pause_primary(server, now_ms, env);
    bool any = server->has_blocked; /* else thousands of idle clients are not looked at */
    if (any) end_timeouts(server, now_ms, env);
    server->pause_ended = false;
    for (bool again = any; again;) {
        again = false;
        Client *oldest = NULL;
        const char *problem, *ends = NULL; /* the wait of the oldest */
        for (uint32_t i = 0; i < server->clients.count; i++) {
            Client *client = server->clients.items[i];
            bool comes = (client->block == BLOCK_KEYS && server->keys_signalled &&
                          key_has_come(server, client, &problem)) ||
                         (client->block == BLOCK_PAUSE &&
                          !must_wait(paused, client, client->blocked.row, client->blocked.flags));
            if (!comes || (oldest && client->block_order > oldest->block_order)) continue;
            oldest = client;
            ends = client->block == BLOCK_KEYS ? problem : NULL;
        }
        if (ends && !rule_on(env->rules, RULE_NEWER_STREAMS)) {
            end_with_error(server, oldest, ends, env);
            again = true;
        } else if (oldest) {
            run_again(server, oldest, env);
            if (migrate_is_running(server)) return; /* the others wait till it is over */
            again = oldest->block == BLOCK_NONE;
        }
    }
    server->keys_signalled = false;
    for (uint32_t i = 0; any && i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (client->block == BLOCK_WAIT && wait_is_over(server, client))
            answer_timeout(server, client, false, env); /* the same reply: the count */
        else if (client->block == BLOCK_SETSLOT &&
                 repl_acked_by(server->parts.repl, client->block_offset) >= client->block_count)
            run_again(server, client, env);
    }
    if (any) server->has_blocked = any_blocked(server);
    /* beforeSleep: one GETACK for all who wait; none while paused, it would move the offset. */
    if (server->wants_acks && paused == PAUSE_OFF) {
        repl_want_acks(server->parts.repl, env);
        server->wants_acks = false;
    }
}

/* --- slots that are served elsewhere now (§9.5) --- */

/* clusterRedirectBlockedClientIfNeeded: true after a reply that ends the wait. */
static bool redirect_blocked(Server *server, Client *client, const NodeEnv *env)
{
    const Node *node = server->parts.node;
    Text endpoint = {.mem = server->mem};
    Slice key = client->blocked.words.items[client->block_first];
    uint16_t slot = keyslot_of(key.size ? key.chars : "", key.size);
    RedirectAnswer answer = {.what = REDIRECT_LOCAL, .slot = slot, .node = node->owner[slot]};
    if (!server_in_cluster(server)) return false;
    if (node->state != STATE_OK) answer.what = REDIRECT_DOWN;
    else if (answer.node == NODE_NONE) answer.what = REDIRECT_NOT_SERVED;
    else if (answer.node != node->self && !redirect_is_importing(node, slot)) {
        NodeId owner = redirect_read_owner(node, rule_on(env->rules, RULE_READS_FOLLOW_CHAIN));
        bool reads =
            !(client->blocked.row->flags & CF_WRITE) && client->readonly && owner == answer.node;
        if (!reads) answer.what = REDIRECT_MOVED;
    }
    if (answer.what == REDIRECT_LOCAL) return false;
    if (answer.what == REDIRECT_MOVED)
        server_endpoint(server, answer.node, client->side, &endpoint);
    redirect_reply(&answer, text_chars(&endpoint), &client->reply);
    text_deinit(&endpoint);
    return true;
}

/* Ends a wait whose error reply is written. Redis 7.0 counts a plain call, Redis 8 a failed one, and Valkey a
 * call that is also rejected. */
static void end_interrupted(Server *server, Client *client, NodeEnv *env)
{
    bool is_error = rule_on(env->rules, RULE_UNBLOCK_ERROR_COUNTED);
    bool is_rejected = is_error && rule_on(env->rules, RULE_BLOCKED_REDIRECTED);
    /* A SHUTDOWN that waits for replicas keeps no command, and has been counted. */
    if (client->block != BLOCK_SHUTDOWN) note_ended(server, client, is_error && !is_rejected, env);
    if (is_rejected) callstats_rejected(&(Request){.server = server, .row = client->blocked.row});
    unblock(server, client);
    server_flush(server, client, env);
}

/* clientsCron looks at each client about once a second, and at all in each tick while they are few.
 */
void blocked_on_cron(Server *server, NodeEnv *env)
{
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (client->block == BLOCK_KEYS && redirect_blocked(server, client, env))
            end_interrupted(server, client, env);
    }
}

bool blocked_end(Server *server, Client *client, bool error, NodeEnv *env)
{
    if (!may_time_out(client)) return false;
    if (!error) {
        answer_timeout(server, client, true, env);
        return true;
    }
    end_with_error(server, client, "UNBLOCKED client unblocked via CLIENT UNBLOCK", env);
    return true;
}

/* disconnectAllBlockedClients: whoever waits for the end of a pause stays, as its command has not
 * begun. */
void blocked_on_new_primary(Server *server, NodeEnv *env)
{
    if (rule_on(env->rules, RULE_BLOCKED_REDIRECTED)) {
        blocked_on_cron(server, env);
        return;
    }
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (client->block == BLOCK_NONE || client->block == BLOCK_PAUSE) continue;
        reply_error(&client->reply,
                    "UNBLOCKED force unblock from blocking operation, instance state changed "
                    "(master -> replica?)");
        client->close_after_reply = true;
        end_interrupted(server, client, env);
    }
}
