/* logs.c -- This file logs the start and exit of servers, and recreates earlier logs by replaying the run (logs.h). */
#include "sim/world/observe/logs.h"

#include "sim/cluster/log/logevent.h"
#include "sim/config/conffile.h"
#include "sim/server/admin/version.h"
#include "sim/world/process_internal.h"
#include "sim/world/live_replay.h"

#include <string.h>

/* --- the life of a process --- */

static ServerLog *log_of(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    if (host->log) return host->log;
    host->log = mem_alloc(sim->mem, sizeof(*host->log));
    *host->log = (ServerLog){.context = sim->logs, .text.mem = sim->mem};
    return host->log;
}

static void log_mode(const Host *host, const NodeEnv *env)
{
    /* A server with TLS may have a plain port too. */
    bool has_plain_port = host->ports.is_tls && host->ports.other != 0;
    SERVER_LOG(env, LL_NOTICE, "Running mode=%s, port=%u.",
               host->config.cluster_enabled ? "cluster" : "standalone",
               has_plain_port ? host->ports.other : host->port);
}

static void log_start(const Host *host, const NodeEnv *env)
{
    ServerVersion version = version_of(env->rules);
    bool is_oldest = rules_family(env->rules) == FAMILY_REDIS_7;
    bool is_fresh = host->disk.self == NODE_NONE;
    LogLevel level = is_oldest ? LL_WARNING : LL_NOTICE;
    host->log->is_child =
        rules_family(env->rules) != FAMILY_VALKEY; /* Redis logs role C at first */
    SERVER_LOG(env, level, "oO0OoO0OoO0Oo %s is starting oO0OoO0OoO0Oo", version.title);
    SERVER_LOG(env, level,
               "%s version=%s, bits=64, commit=00000000, modified=0, pid=%u, just started",
               version.title, version.number.chars, host->pid);
    SERVER_LOG(env, level, "Configuration loaded");
    host->log->is_child = false;
    if (!is_oldest) log_mode(host, env);
    if (host->config.cluster_enabled)
        LOG_EVENT(env, is_fresh ? LOG_NODES_CONF_MISSING : LOG_NODES_CONF_LOADED,
                  .node = host->identity);
    if (is_oldest) log_mode(host, env);
    LOG_EVENT(env, LOG_INITIALIZED);
}

void logs_on_start(Sim *sim, HostId number)
{
    if (!sim->logs) return;
    Host *host = world_host(sim, number);
    ServerLog *log = log_of(sim, number);
    ConfLine line;
    log->pid = host->pid;
    log->is_replica = false;
    log->refusal = 0;
    log->down_reason = DOWN_NOT;
    Slice conf = {text_chars(&host->conf), host->conf.size};
    serverlog_set_level(log, slice_of(conf_find(conf, "loglevel", &line) ? line.value : "notice"));
    NodeEnv env = process_env_with(sim, host, &host->facts);
    log_start(host, &env);
}

void logs_on_error(Sim *sim, HostId number, Slice text)
{
    if (!sim->logs) return;
    Host *host = world_host(sim, number);
    log_of(sim, number)->pid = host->pid;
    NodeEnv env = process_env_with(sim, host, &host->facts);
    SERVER_LOG(&env, LL_WARNING, "%.*s", (int)text.size, text.chars);
}

void logs_warn(Sim *sim, HostId number, const char *text)
{
    TraceRecord record = {.type = TRACE_LOGGED};
    record.u.LOGGED.text = trace_text(text);
    world_note(sim, number, &record);
    logs_on_error(sim, number, slice_of(text));
}

void logs_on_sigterm(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    NodeEnv env = process_env_with(sim, host, &host->facts);
    if (serverlog_wants(&env, LL_WARNING))
        serverlog_write_signal(&env, "Received SIGTERM scheduling shutdown...");
}

void logs_on_node(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    if (host->log) host->log->node = host->node;
}

void logs_on_exit(Sim *sim, HostId number, ExitReason reason)
{
    Host *host = world_host(sim, number);
    if (!host->log) return;
    NodeEnv env = process_env_with(sim, host, &host->facts);
    if (reason == EXIT_SHUTDOWN) LOG_EVENT(&env, LOG_EXITING);
    host->log->node = NULL;
}

/* --- switching them on --- */

static void begin_logs(Sim *sim)
{
    sim->logs = mem_alloc(sim->mem, sizeof(*sim->logs));
    *sim->logs = (LogContext){.addrs = sim->resolver.table,
                              .world = sim,
                              .unix_base_ms = trace_header(sim->trace)->unix_base_ms,
                              .mem = sim->mem};
}

static void copy_log(Sim *sim, HostId number, const ServerLog *from)
{
    ServerLog *log = log_of(sim, number);
    *log = *from;
    log->context = sim->logs;
    log->node = world_host(sim, number)->node;
    log->text = (Text){.mem = sim->mem};
    text_append_bytes(&log->text, text_chars(&from->text), from->text.size);
    log->entries.items = NULL;
    log->entries.count = log->entries.capacity = 0;
    for (uint32_t i = 0; i < from->entries.count; i++)
        array_push(sim->mem, &log->entries, from->entries.items[i]);
}

bool sim_keep_logs(Sim *sim, Error *err)
{
    if (sim->logs) return true;
    if (sim->hosts.count == 0) {
        begin_logs(sim);
        return true;
    }
    LiveReplay replay = live_replay_begin(sim, sim->config.trace_level);
    Sim *again = replay.sim;
    begin_logs(again);
    bool is_done = live_replay_advance(&replay, sim, live_replay_position_of(sim), err);
    if (is_done) begin_logs(sim);
    for (uint32_t i = 0; is_done && i < again->hosts.count; i++)
        if (again->hosts.items[i].log) copy_log(sim, (HostId)i, again->hosts.items[i].log);
    sim_destroy(again);
    return is_done;
}

const ServerLog *sim_host_log(const Sim *sim, HostId host)
{
    return host < sim->hosts.count ? sim->hosts.items[host].log : NULL;
}
