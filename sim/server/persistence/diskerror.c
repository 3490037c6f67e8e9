/* diskerror.c -- what follows when a write to disk fails: refused writes, later attempts, and the ends
 * of processes (persist.h; redis-server 7.0: writeCommandsDeniedByDiskError, aofRewriteLimited;
 * protocol.md §2.10).
 *
 * Whether the disk is full stands in DataDisk.is_full. What redis-server logs about it each few
 * seconds is told once, until the next success. */
#include "sim/cluster/admin/nodestext.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

#include <string.h>

#define RETRY_S            5 /* CONFIG_BGSAVE_RETRY_DELAY */
#define REWRITE_FAILURES   3 /* AOF_REWRITE_LIMITE_THRESHOLD */
#define REWRITE_DELAY_S    60
#define REWRITE_DELAY_MOST 3600

static bool is_yes(const Server *server, const char *directive)
{
    return slice_is(configure_kept(server, directive), "yes");
}

static bool stops_on_save_error(const Server *server)
{
    return server->parts.node->cfg.save.count > 0 && is_yes(server, "stop-writes-on-bgsave-error");
}

bool diskerror_awaits_save(const Server *server)
{
    const Child *child = &server->persist.child;
    bool is_failing = child->kind == CHILD_RDB && child->fails;
    return (server->persist.save_failed || is_failing) && stops_on_save_error(server);
}

const char *diskerror_misconf(const Server *server)
{
    const Persist *persist = &server->persist;
    if (persist->save_failed && stops_on_save_error(server))
        return "-MISCONF Redis is configured to save RDB snapshots, but it's currently unable to "
               "persist to disk. Commands that may modify the data set are disabled, because this "
               "instance is configured to report errors during writes if RDB snapshotting fails "
               "(stop-writes-on-bgsave-error option). Please check the Redis logs for details "
               "about "
               "the RDB error.";
    if (persist->write_failed && persist->aof != AOF_OFF)
        return "-MISCONF Errors writing to the AOF file: No space left on device";
    return NULL;
}

/* A replica cannot refuse what its primary sends: by default it gives up. */
bool diskerror_refuses(Request *request, const char **why)
{
    Server *server = request->server;
    *why = diskerror_misconf(server);
    bool must_obey = request->client == server->primary || request->client->imports;
    if (!*why || !must_obey) return *why != NULL;
    bool is_ping = command_is(request->row, COMMAND_PING);
    if (is_ping || is_yes(server, "replica-ignore-disk-write-errors")) return false;
    if (server->exit == SERVER_STAYS)
        server_log(server, SERVER_WARNING "Replica was unable to write command to disk.");
    server->exit = SERVER_FAILS;
    return true;
}

void diskerror_on_child(Server *server, ChildKind kind, bool failed)
{
    Persist *persist = &server->persist;
    bool *was = kind == CHILD_RDB ? &persist->save_failed : &persist->rewrite_failed;
    if (failed && !*was)
        server_log(server, kind == CHILD_RDB ? SERVER_WARNING
                               "Write error saving DB on disk(fflush): No space left on device"
                                             : SERVER_WARNING
                               "Write error writing append only file on disk: No space left on "
                               "device");
    *was = failed;
    if (kind == CHILD_AOF) persist->rewrite_failures = failed ? persist->rewrite_failures + 1 : 0;
}

bool diskerror_on_write(Server *server, uint64_t file_size, uint64_t bytes)
{
    Persist *persist = &server->persist;
    bool fits = !server->parts.disk->is_full || bytes <= disk_block_rest(file_size);
    if (fits && persist->write_failed)
        server_log(server, SERVER_WARNING "AOF write error looks solved, Redis can write again.");
    if (!fits && !persist->write_failed)
        server_log(server, SERVER_WARNING "Error writing to the AOF file: No space left on device");
    persist->write_failed = !fits;
    if (!fits && server->parts.node->cfg.appendfsync == FSYNC_ALWAYS) {
        server_log(server,
                   SERVER_WARNING "Can't recover from AOF write error when the AOF fsync policy is "
                                  "'always'. Exiting...");
        server->exit = SERVER_FAILS;
    }
    return fits;
}

bool server_nodes_fit(Server *server, const NodeEnv *env, Text *file)
{
    const ServerParts *parts = &server->parts;
    nodestext_save(parts->node, env, server->addrs, parts->resolver->unix_base_ms, file);
    if (!parts->disk->is_full) return true;
    return !rule_on(env->rules, RULE_SAVE_RENAMES) && file->size <= parts->disk->nodes_room;
}

bool server_may_skip_nodes(const Server *server)
{
    return configure_has(server, "cluster-config-save-behavior", "best-effort");
}

bool diskerror_delays_save(const Server *server, uint64_t now_s)
{
    return server->persist.save_failed && now_s <= server->persist.last_try_s + RETRY_S;
}

/* After three failures the next attempt comes a minute later, then two, four ... up to an hour. */
bool diskerror_delays_rewrite(Server *server, uint64_t now_s)
{
    Persist *persist = &server->persist;
    if (persist->rewrite_failures < REWRITE_FAILURES) {
        persist->next_rewrite_s = persist->rewrite_delay_s = 0;
        return false;
    }
    if (persist->next_rewrite_s != 0) {
        if (now_s < persist->next_rewrite_s) return true;
        persist->next_rewrite_s = 0;
        return false;
    }
    uint64_t delay_s = persist->rewrite_delay_s * 2;
    if (delay_s == 0) delay_s = REWRITE_DELAY_S;
    if (delay_s > REWRITE_DELAY_MOST) delay_s = REWRITE_DELAY_MOST;
    persist->rewrite_delay_s = delay_s;
    persist->next_rewrite_s = now_s + delay_s;
    return true;
}
