/* shutdown.c -- SHUTDOWN: replicas may catch up first, then the data is saved and the process ends
 * (redis-server 7.0: shutdownCommand, prepareForShutdown, finishShutdown). */
#include "sim/base/assert.h"
#include "sim/cluster/log/logevent.h"
#include "sim/config/rule.h"
#include "sim/server/handover.h"
#include "sim/server/persistence/persist.h"
#include "sim/server/server_internal.h"

enum {
    SHUTDOWN_NOSAVE = 1,
    SHUTDOWN_SAVE = 2,
    SHUTDOWN_NOW = 4,
    SHUTDOWN_FORCE = 8,
    SHUTDOWN_SAFE = 16,
    SHUTDOWN_FAILOVER = 32
};

/* The options of SHUTDOWN, which are also the values of shutdown-on-sigterm. */
static const struct {
    const char *word;
    uint32_t flag;
} OPTIONS[] = {{"nosave", SHUTDOWN_NOSAVE}, {"save", SHUTDOWN_SAVE},
               {"now", SHUTDOWN_NOW},       {"force", SHUTDOWN_FORCE},
               {"safe", SHUTDOWN_SAFE},     {"failover", SHUTDOWN_FAILOVER}};

bool shutdown_is_waiting(const Server *server)
{
    return server->persist.shutdown_ms != 0;
}

bool shutdown_is_due(const Server *server, uint64_t now_ms)
{
    return shutdown_is_waiting(server) &&
           (now_ms >= server->persist.shutdown_ms || repl_all_acked(server->parts.repl));
}

/* Whoever asked for it is told, and writes go on. */
static void cancel(Server *server, NodeEnv *env)
{
    server->persist.shutdown_ms = 0;
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (client->block != BLOCK_SHUTDOWN) continue;
        client->block = BLOCK_NONE;
        reply_error(&client->reply, "ERR Errors trying to SHUTDOWN. Check logs.");
        server_flush(server, client, env);
    }
}

/* The first append-only file is not written yet: without it the data would be lost. */
static bool must_stay(Server *server)
{
    bool first = server->persist.aof == AOF_WAIT_REWRITE && server->persist.child.kind == CHILD_AOF;
    return first && !(server->persist.shutdown_flags & SHUTDOWN_FORCE);
}

/* False: the process must not end, because its data would be lost. */
static bool save(Server *server, NodeEnv *env)
{
    server_log(server, "Saving the final RDB snapshot before exiting.");
    LOG_EVENT(env, LOG_FINAL_SAVE);
    if (persist_save(server, &server->persist.waits, env)) {
        LOG_EVENT(env, LOG_DB_SAVED);
        return true;
    }
    bool forced = server->persist.shutdown_flags & SHUTDOWN_FORCE;
    server_log(server, SERVER_WARNING "Error trying to save the DB%s",
               forced ? ". Exit anyway." : ", can't exit.");
    return forced;
}

/* SAFE refuses to end a primary with slots, unless FORCE is given, too. */
static bool is_unsafe(Server *server, NodeEnv *env)
{
    uint32_t flags = server->persist.shutdown_flags;
    Node *node = server->parts.node;
    if (!(flags & SHUTDOWN_SAFE) || !server_in_cluster(server)) return false;
    if (!node_is_primary(node) || node_me(node)->slot_count == 0) return false;
    SERVER_LOG(env, LL_WARNING,
               "This is a voting primary. Shutting down may cause the cluster to go down. %s",
               flags & SHUTDOWN_FORCE ? "Exit anyway." : "Can't exit.");
    return !(flags & SHUTDOWN_FORCE);
}

/* If the disk is full, the old nodes.conf stays and the shutdown goes on. */
static void leave_cluster(Server *server, NodeEnv *env)
{
    if (server->persist.shutdown_flags & SHUTDOWN_FAILOVER) handover_at_shutdown(server, env);
    if (!rule_on(env->rules, RULE_SHUTDOWN_SAVES_NODES)) return;
    SERVER_LOG(env, LL_NOTICE, "Saving the cluster configuration file before exiting.");
    if (!server->parts.disk->is_full)
        effect_push(env, (Effect){.kind = EFFECT_PERSIST, .u.fsync = 1});
}

static void finish(Server *server, NodeEnv *env)
{
    uint32_t flags = server->persist.shutdown_flags;
    const Repl *repl = server->parts.repl;
    if (repl_replica_count(repl) > 0)
        LOG_EVENT(env, LOG_SHUTDOWN_REPLICAS,
                  .numbers = {repl_acked_by(repl, repl_offset(repl)), repl_replica_count(repl)});
    if (is_unsafe(server, env)) {
        cancel(server, env);
        return;
    }
    persist_settle(server, env->now);
    if (server->persist.child.kind == CHILD_RDB) persist_stop_child(server);
    if (must_stay(server)) {
        server_log(server, SERVER_WARNING "Writing initial AOF, can't exit.");
        cancel(server, env);
        return;
    }
    if (server->persist.child.kind == CHILD_AOF) persist_stop_child(server);
    persist_flush_all(server, env);
    bool points = server->parts.node->cfg.save.count > 0;
    if ((points && !(flags & SHUTDOWN_NOSAVE)) || flags & SHUTDOWN_SAVE) {
        if (!save(server, env)) {
            cancel(server, env);
            return;
        }
    }
    if (server_in_cluster(server)) leave_cluster(server, env);
    server->exit = SERVER_SHUTS_DOWN;
}

static void prepare(Server *server, uint32_t flags, uint64_t now_ms, NodeEnv *env)
{
    Repl *repl = server->parts.repl;
    uint64_t patience_ms = (uint64_t)server->parts.node->cfg.shutdown_timeout_s * 1000;
    if (server->persist.is_loading) flags = (flags & ~(uint32_t)SHUTDOWN_SAVE) | SHUTDOWN_NOSAVE;
    server->persist.shutdown_flags = flags;
    LOG_EVENT(env, LOG_SHUTDOWN);
    if (flags & SHUTDOWN_NOW || patience_ms == 0 || repl_all_acked(repl)) {
        finish(server, env);
        return;
    }
    server->persist.shutdown_ms = now_ms + patience_ms;
    server_log(server, "Waiting for replicas before shutting down.");
    LOG_EVENT(env, LOG_SHUTDOWN_WAITS);
    repl_want_acks(repl, env);
}

void server_terminate(Server *server)
{
    server_log(server, "Received SIGTERM scheduling shutdown...");
    server->persist.has_sigterm = true;
}

static uint32_t sigterm_flags(const Server *server)
{
    uint32_t flags = 0;
    for (uint32_t i = 0; i < ARRAY_LENGTH(OPTIONS); i++) {
        if (configure_has(server, "shutdown-on-sigterm", OPTIONS[i].word)) flags |= OPTIONS[i].flag;
    }
    return flags;
}

void shutdown_cron(Server *server, NodeEnv *env)
{
    uint64_t now_ms = server_unix_ms(server->parts.unix_base_ms, env->now);
    if (server->persist.has_sigterm) {
        server->persist.has_sigterm = false;
        if (!shutdown_is_waiting(server)) prepare(server, sigterm_flags(server), now_ms, env);
    }
    if (shutdown_is_due(server, now_ms)) finish(server, env);
}

static bool read_flags(const Request *request, uint32_t *flags, bool *abort)
{
    bool has_all = rule_on(request->env->rules, RULE_SHUTDOWN_FAILOVER);
    for (uint32_t i = 1; i < request->argc; i++) {
        uint32_t flag = 0;
        for (uint32_t w = 0; w < ARRAY_LENGTH(OPTIONS); w++) {
            if (slice_is(request->argv[i], OPTIONS[w].word)) flag = OPTIONS[w].flag;
        }
        if (slice_is(request->argv[i], "abort")) *abort = true;
        else if (flag == 0 || (flag >= SHUTDOWN_SAFE && !has_all)) return false;
        *flags |= flag;
    }
    uint32_t both = SHUTDOWN_NOSAVE | SHUTDOWN_SAVE;
    return !(*abort && *flags) && (*flags & both) != both;
}

/* No reply: the connection just ends. */
void do_shutdown(Request *request)
{
    uint32_t flags = 0;
    bool abort = false;
    Server *server = request->server;
    Reply *reply = &request->client->reply;
    if (!read_flags(request, &flags, &abort)) {
        reply_error(reply, "ERR syntax error");
    } else if (flags & SHUTDOWN_FAILOVER && !server_in_cluster(server)) {
        reply_error(reply, "ERR SHUTDOWN FAILOVER is only supported in cluster mode.");
    } else if (abort && !shutdown_is_waiting(server)) {
        reply_error(reply, "ERR No shutdown in progress.");
    } else if (abort) {
        cancel(server, request->env);
        reply_status(reply, "OK");
    } else if (!(flags & SHUTDOWN_NOSAVE) && server_is_busy(server)) {
        reply_error(reply, "%s", scripting_busy_text(server));
    } else if (request->client->in_multi && !(flags & SHUTDOWN_NOW)) {
        reply_error(reply,
                    "ERR SHUTDOWN without NOW or ABORT isn't allowed for DENY BLOCKING client");
    } else {
        request->client->block = BLOCK_SHUTDOWN;
        request->server->has_blocked = true;
        slottask_stop(server, "server shutdown", request->env);
        if (!shutdown_is_waiting(server)) prepare(server, flags, request->now_ms, request->env);
    }
}
