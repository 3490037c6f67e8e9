/* wait.c -- WAIT and WAITAOF (wait.h). */
#include "sim/server/wait.h"

#include "sim/config/rule.h"

#define NEEDS_AOF "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled."

/* What a client waits for. */
typedef struct Wait {
    bool is_for_disks; /* true for WAITAOF, false for WAIT */
    bool needs_local;
    uint64_t offset;
    int64_t replicas;
} Wait;

static uint32_t replicas_with(const Server *server, const Wait *wait)
{
    const Repl *repl = server->parts.repl;
    return wait->is_for_disks ? repl_fsynced_by(repl, wait->offset)
                              : repl_acked_by(repl, wait->offset);
}

static bool lacks_aof(const Server *server, const Wait *wait)
{
    return wait->needs_local && !server->parts.node->cfg.appendonly;
}

static bool is_satisfied(const Server *server, const Wait *wait)
{
    if (wait->needs_local && !repl_has_fsynced(server->parts.repl, wait->offset)) return false;
    return replicas_with(server, wait) >= wait->replicas;
}

static void reply_counts(const Server *server, const Wait *wait, Client *client)
{
    Reply *reply = &client->reply;
    client->receipt.is_unconfirmed = !is_satisfied(server, wait);
    if (wait->is_for_disks) {
        reply_array(reply, 2);
        reply_integer(reply, repl_has_fsynced(server->parts.repl, wait->offset));
    }
    reply_integer(reply, replicas_with(server, wait));
}

/* --- a client that waits --- */

static Wait wait_of(const Client *client)
{
    bool is_for_disks = command_is(client->blocked.row, COMMAND_WAITAOF);
    return (Wait){.is_for_disks = is_for_disks,
                  .needs_local = is_for_disks && slice_is(client->blocked.words.items[1], "1"),
                  .offset = client->block_offset,
                  .replicas = client->block_count};
}

bool wait_is_over(const Server *server, const Client *client)
{
    Wait wait = wait_of(client);
    return lacks_aof(server, &wait) || is_satisfied(server, &wait);
}

void wait_reply(const Server *server, Client *client)
{
    Wait wait = wait_of(client);
    if (lacks_aof(server, &wait)) reply_error(&client->reply, NEEDS_AOF);
    else reply_counts(server, &wait, client);
}

/* --- the commands --- */

static bool read_timeout(const Request *request, Slice word, int64_t *timeout_ms)
{
    const char *problem = NULL;
    if (!slice_integer(word, timeout_ms)) problem = "not an integer or out of range";
    else if (*timeout_ms < 0) problem = "negative";
    else if (*timeout_ms > INT64_MAX - (int64_t)request->now_ms &&
             rule_on(request->env->rules, RULE_FSYNC_ACKS))
        problem = "out of range";
    if (problem) reply_error(&request->client->reply, "ERR timeout is %s", problem);
    return !problem;
}

/* Starts a WAIT or WAITAOF: replies at once if enough replicas have acknowledged, or inside a transaction or script;
 * otherwise blocks the client. In a script, the relevant offset is that of the calling client's last write. */
static void begin(Request *request, Wait wait, int64_t timeout_ms)
{
    Server *server = request->server;
    Client *client = request->client;
    bool is_in_script = scripting_runs(server, client);
    wait.offset = (is_in_script ? scripting_caller(server) : client)->write_offset;
    if (is_satisfied(server, &wait) || client->in_multi || is_in_script) {
        reply_counts(server, &wait, client);
        return;
    }
    int64_t count = wait.replicas < 0 ? 0 : wait.replicas;
    blocked_on_acks(request, wait.offset, count > UINT32_MAX ? UINT32_MAX : (uint32_t)count,
                    (uint64_t)timeout_ms);
}

/* WAIT numreplicas timeout */
void do_wait(Request *request)
{
    Wait wait = {0};
    int64_t timeout_ms = 0;
    Reply *reply = &request->client->reply;
    if (server_is_replica(request->server)) {
        reply_error(reply,
                    "ERR WAIT cannot be used with replica instances. Please also note that %sif a "
                    "replica is configured to be writable (which is not the default) writes to "
                    "replicas are just local and are not propagated.",
                    rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY) ? "" : "since Redis 4.0 ");
    } else if (!slice_integer(request->argv[1], &wait.replicas)) {
        reply_error(reply, "ERR value is not an integer or out of range");
    } else if (read_timeout(request, request->argv[2], &timeout_ms)) {
        begin(request, wait, timeout_ms);
    }
}

static bool read_counts(const Request *request, Wait *wait)
{
    int64_t local = 0;
    Reply *reply = &request->client->reply;
    if (!cmd_integer_in_range(reply, request->argv[1], 0, 1, &local)) return false;
    wait->needs_local = local == 1;
    if (slice_integer(request->argv[2], &wait->replicas) && wait->replicas >= 0) return true;
    reply_error(reply, "ERR value is out of range, must be positive");
    return false;
}

/* WAITAOF numlocal numreplicas timeout */
void do_waitaof(Request *request)
{
    Wait wait = {.is_for_disks = true};
    int64_t timeout_ms = 0;
    Reply *reply = &request->client->reply;
    if (!read_counts(request, &wait) || !read_timeout(request, request->argv[3], &timeout_ms))
        return;
    if (server_is_replica(request->server))
        reply_error(reply, "ERR WAITAOF cannot be used with replica instances. Please also note "
                           "that writes to replicas are just local and are not propagated.");
    else if (lacks_aof(request->server, &wait)) reply_error(reply, NEEDS_AOF);
    else begin(request, wait, timeout_ms);
}
