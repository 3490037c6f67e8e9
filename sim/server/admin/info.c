/* info.c -- commands that only tell: INFO, ROLE, TIME, LOLWUT (redis-server 7.0:
 * server.c, replication.c). info_memory.c has INFO memory and MEMORY. */
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/field_expiry.h"
#include "sim/server/admin/info_newer.h"
#include "sim/server/cost/price.h"
#include "sim/server/server_internal.h"
#include "sim/server/admin/version.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- INFO --- */

/* What follows from the simulation, and constants of a process of redis-server 7.0.15 in a container. */
static void info_server(const Request *request, Text *out)
{
    const Server *server = request->server;
    ServerVersion version = version_of(request->env->rules);
    Slice hz = configure_kept(server, "hz");
    uint64_t uptime_s = (request->now_ms - server->started_ms) / 1000;
    uint64_t now_us = server->parts.unix_base_ms * 1000 + request->env->now / SIM_US;
    text_append(out, "# Server\r\n");
    version_append_info(request->env->rules, out);
    text_append(out,
                "redis_git_sha1:00000000\r\nredis_git_dirty:0"
                "\r\n%s:%s\r\nos:Linux\r\narch_bits:64\r\nprocess_id:%u\r\n"
                "process_supervised:no\r\nrun_id:%.40s\r\n",
                version.mode, server_in_cluster(server) ? "cluster" : "standalone",
                server->parts.pid,
                request->env->directory->nodes.items[server->parts.node->self].id);
    text_append(out,
                "tcp_port:%u\r\nserver_time_usec:%" PRIu64 "\r\nuptime_in_seconds:%" PRIu64
                "\r\nuptime_in_days:%" PRIu64 "\r\nhz:10\r\nconfigured_hz:%.*s\r\n",
                address_port(server, address_port(server, false) == 0), now_us, uptime_s,
                uptime_s / 86400, (int)hz.size, hz.chars);
    text_append(out,
                "lru_clock:%" PRIu64 "\r\nexecutable:redis-server\r\nconfig_file:\r\n"
                "io_threads_active:0\r\n",
                request->now_ms / 1000 & 0xffffff);
    if (rule_on(request->env->rules, RULE_AVAILABILITY_ZONE)) {
        Slice zone = configure_kept(server, "availability-zone");
        text_append(out, "availability_zone:%.*s\r\n", (int)zone.size, zone.chars);
    }
    if (shutdown_is_waiting(request->server)) {
        text_append(out, "shutdown_in_milliseconds:%" PRId64 "\r\n",
                    (int64_t)(request->server->persist.shutdown_ms - request->now_ms));
    }
    info_newer_server(request, out);
}

static bool has_slot_exports(const Request *request)
{
    return rule_on(request->env->rules, RULE_ATOMIC_SLOT_MIGRATION);
}

static void info_clients(const Request *request, Text *out)
{
    const Server *server = request->server;
    uint32_t blocked = 0, timed = 0;
    uint32_t links = client_plain_links(server, request->env, &blocked);
    for (uint32_t i = 0; i < server->clients.count; i++) {
        const Client *client = server->clients.items[i];
        blocked += client->block != BLOCK_NONE;
        timed += client->block != BLOCK_NONE && client->block_until_ms != 0;
    }
    text_append(out,
                "# Clients\r\nconnected_clients:%" PRIu32 "\r\ncluster_connections:%" PRIu32
                "\r\nmaxclients:%" PRIu32 "\r\nblocked_clients:%" PRIu32
                "\r\ntracking_clients:%" PRIu32 "\r\nclients_in_timeout_table:%" PRIu32 "\r\n",
                server->clients.count - slottask_client_count(server) + links,
                2 * (server->parts.node->known.count - 1), server->parts.node->cfg.maxclients,
                blocked, server->tracking.clients, timed);
    backlog_append_info(server, request->now_ms, out);
    if (has_slot_exports(request)) pause_append_info(server, request->now_ms, out);
    info_newer_clients(request, out);
}

static void info_persistence(const Request *request, Text *out)
{
    persist_info(request->server, request->now_ms, request->env->now, out);
    if (has_slot_exports(request))
        text_append(out, "slot_migration_fork_in_progress:%d\r\n",
                    slotmove_has_child(request->server));
}

/* Hundredths of a KiB in a second. */
static void append_kbps(const char *name, uint64_t bytes, Text *out)
{
    uint64_t hundredths = bytes * 100 / 1024;
    text_append(out, "instantaneous_%s_kbps:%" PRIu64 ".%02" PRIu64 "\r\n", name, hundredths / 100,
                hundredths % 100);
}

static void append_traffic(const Request *request, Text *out)
{
    const Server *server = request->server;
    ReplStats syncs = repl_stats(server->parts.repl);
    UsageTotals totals = usage_totals(server), rates = usage_rates(server, request->env);
    text_append(out,
                "# Stats\r\ntotal_connections_received:%" PRIu64
                "\r\ntotal_commands_processed:%" PRIu64 "\r\ninstantaneous_ops_per_sec:%" PRIu64
                "\r\ntotal_net_input_bytes:%" PRIu64 "\r\ntotal_net_output_bytes:%" PRIu64
                "\r\ntotal_net_repl_input_bytes:%" PRIu64 "\r\ntotal_net_repl_output_bytes:%" PRIu64
                "\r\n",
                server->connections + syncs.accepted, totals.commands, rates.commands, totals.in,
                totals.out, totals.repl_in, totals.repl_out);
    if (has_slot_exports(request))
        text_append(out,
                    "total_net_cluster_slot_import_bytes:%" PRIu64
                    "\r\ntotal_net_cluster_slot_export_bytes:%" PRIu64 "\r\n",
                    server->usage.slots_in, server->usage.slots_out);
    append_kbps("input", rates.in, out);
    append_kbps("output", rates.out, out);
    append_kbps("input_repl", rates.repl_in, out);
    append_kbps("output_repl", rates.repl_out, out);
    text_append(out,
                "rejected_connections:%" PRIu64 "\r\nsync_full:%" PRIu64
                "\r\nsync_partial_ok:%" PRIu64 "\r\nsync_partial_err:%" PRIu64 "\r\n",
                server->rejected, syncs.full, syncs.partial_ok, syncs.partial_err);
}

static void append_keys(const Server *server, Text *out)
{
    const Forks *forks = keyspace_forks(server->parts.keys);
    text_append(out,
                "expired_keys:%" PRIu64 "\r\nevicted_keys:%" PRIu64 "\r\nevicted_clients:0\r\n"
                "total_eviction_exceeded_time:0\r\ncurrent_eviction_exceeded_time:0\r\n"
                "keyspace_hits:%" PRIu64 "\r\nkeyspace_misses:%" PRIu64 "\r\n",
                server->expired, server->evicted, server->hits, server->misses);
    field_expiry_info(server, out);
    pubsub_info(server, out);
    text_append(out,
                "latest_fork_usec:%" PRIu64 "\r\ntotal_forks:%" PRIu64
                "\r\nmigrate_cached_sockets:%" PRIu32 "\r\nslave_expires_tracked_keys:0\r\n"
                "active_defrag_hits:0\r\nactive_defrag_misses:0\r\nactive_defrag_key_hits:0\r\n"
                "active_defrag_key_misses:0\r\n",
                forks->latest / SIM_US, forks->count, server->migrate.sockets.count);
}

static void info_stats(const Request *request, Text *out)
{
    const Server *server = request->server;
    const Tracking *tracking = &server->tracking;
    append_traffic(request, out);
    append_keys(server, out);
    text_append(out,
                "tracking_total_keys:%" PRIu32 "\r\ntracking_total_items:%" PRIu64
                "\r\ntracking_total_prefixes:%" PRIu32 "\r\n",
                tracking->keys ? dict_count(tracking->keys) : 0, tracking->items,
                tracking->prefixes.count);
    text_append(out,
                "unexpected_error_replies:0\r\ntotal_error_replies:%" PRIu64
                "\r\ndump_payload_sanitizations:0\r\ntotal_reads_processed:%" PRIu64
                "\r\ntotal_writes_processed:%" PRIu64
                "\r\nio_threaded_reads_processed:0\r\nio_threaded_writes_processed:0\r\n",
                server->errors.total, server->usage.reads, server->usage.writes);
    info_newer_stats(request, out);
}

static void append_cpu(const char *name, SimSpan span, Text *out)
{
    text_append(out, "used_cpu_%s:%" PRIu64 ".%06" PRIu64 "\r\n", name, span / SIM_SEC,
                span % SIM_SEC / SIM_US);
}

/* Sockets are the kernel's work, commands the server's own. */
static void info_cpu(const Request *request, Text *out)
{
    const Usage *usage = &request->server->usage;
    text_append(out, "# CPU\r\n");
    price_add(request, PRICE_INFO_CPU, 1);
    append_cpu("sys", usage->sockets, out);
    append_cpu("user", usage->work, out);
    append_cpu("sys_main_thread", usage->sockets, out);
    append_cpu("user_main_thread", usage->work, out);
}

static void info_modules(const Request *request, Text *out)
{
    text_append(out, "# Modules\r\n");
    info_newer_modules(request, out);
}

static void info_latencystats(const Request *request, Text *out)
{
    const Server *server = request->server;
    text_append(out, "# Latencystats\r\n");
    if (!server->tracks_latency) return;
    price_add(request, PRICE_INFO_COMMANDS, 1);
    callstats_append_latencies(&server->callstats,
                               configure_kept(server, "latency-tracking-info-percentiles"), out);
}

static void info_replication(const Request *request, Text *out)
{
    uint32_t others = slottask_client_count(request->server);
    repl_info_text(request->server->parts.repl, others, request->server->addrs, request->env, out);
}

static void info_cluster(const Request *request, Text *out)
{
    text_append(out, "# Cluster\r\ncluster_enabled:%d\r\n", server_in_cluster(request->server));
}

static void info_keyspace(const Request *request, Text *out)
{
    bool counts_hidden = rule_on(request->env->rules, RULE_SLOT_IMPORT);
    text_append(out, "# Keyspace\r\n");
    const Keyspace *keys = request->server->parts.keys;
    for (; keys; keys = keyspace_next_database(keys)) {
        uint32_t db = keyspace_number(keys), expires, count = keyspace_seen_count(keys, &expires);
        if (counts_hidden) { /* Redis 8.6 */
            count = keyspace_count(keys);
            expires = keyspace_expires_count(keys);
        }
        if (count == 0) continue;
        text_append(out, "db%" PRIu32 ":keys=%" PRIu32 ",expires=%" PRIu32 ",avg_ttl=0", db, count,
                    expires);
        field_expiry_info_keyspace(keys, request->env->rules, out);
        text_append(out, "\r\n");
    }
}

static void info_commandstats(const Request *request, Text *out)
{
    text_append(out, "# Commandstats\r\n");
    price_add(request, PRICE_INFO_COMMANDS, 1);
    callstats_append(&request->server->callstats, out);
}

/* getSafeInfoString: a script may reply errors of any name. */
static void info_errorstats(const Request *request, Text *out)
{
    const ErrorCounts *errors = &request->server->errors;
    text_append(out, "# Errorstats\r\n");
    for (uint32_t i = 0; i < errors->words.count; i++) {
        ErrorCount error = errors->words.items[i];
        for (char *at = error.word; *at; at++)
            if (strchr("#:\n\r", *at)) *at = '_';
        text_append(out, "errorstat_%s:count=%" PRIu64 "\r\n", error.word, error.count);
    }
}

typedef enum Shown { SHOWN_ALWAYS, SHOWN_IN_ALL, SHOWN_IN_ALL_OF_VALKEY } Shown;

static const struct {
    const char *name;
    Shown shown;
    void (*append)(const Request *request, Text *out);
} sections[] = {
    {"server", SHOWN_ALWAYS, info_server},
    {"clients", SHOWN_ALWAYS, info_clients},
    {"memory", SHOWN_ALWAYS, info_memory},
    {"persistence", SHOWN_ALWAYS, info_persistence},
    {"stats", SHOWN_ALWAYS, info_stats},
    {"replication", SHOWN_ALWAYS, info_replication},
    {"cpu", SHOWN_ALWAYS, info_cpu},
    {"modules", SHOWN_ALWAYS, info_modules},
    {"commandstats", SHOWN_IN_ALL, info_commandstats},
    {"errorstats", SHOWN_ALWAYS, info_errorstats},
    {"latencystats", SHOWN_IN_ALL, info_latencystats},
    {"cluster", SHOWN_ALWAYS, info_cluster},
    {"cluster_info", SHOWN_IN_ALL_OF_VALKEY, info_cluster_info},
    {"keyspace", SHOWN_ALWAYS, info_keyspace},
};

static bool section_wanted(const Request *request, uint32_t section)
{
    bool is_default = sections[section].shown == SHOWN_ALWAYS;
    if (sections[section].shown == SHOWN_IN_ALL_OF_VALKEY &&
        !rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY))
        return false;
    if (request->argc == 1) return is_default;
    for (uint32_t i = 1; i < request->argc; i++) {
        Slice word = request->argv[i];
        if (slice_is(word, "everything") || slice_is(word, "all")) return true;
        if (slice_is(word, "default") && is_default) return true;
        if (slice_is(word, sections[section].name)) return true;
    }
    return false;
}

static void append_section(const Request *request, uint32_t section, Text *out)
{
    uint32_t start = out->size, lines = 0;
    sections[section].append(request, out);
    for (uint32_t i = start; i < out->size; i++) lines += out->chars[i] == '\n';
    price_add(request, PRICE_INFO_SECTION, 1);
    price_add(request, PRICE_INFO_LINE, lines);
    if (sections[section].append == info_latencystats)
        price_add(request, PRICE_INFO_PERCENTILES, lines - 1);
}

void do_info(Request *request)
{
    Text out = {.mem = request->server->mem};
    for (uint32_t i = 0; i < ARRAY_LENGTH(sections); i++) {
        if (!section_wanted(request, i)) continue;
        if (out.size > 0) text_append(&out, "\r\n");
        append_section(request, i, &out);
    }
    reply_verbatim(&request->client->reply, "txt", (Slice){text_chars(&out), out.size});
    text_deinit(&out);
}

/* --- ROLE, TIME --- */

static void append_ip(const Request *request, AddrId id, Reply *reply)
{
    reply_bulk_text(reply, addr_ip(&request->server->addrs[id]).chars);
}

static void role_primary(Request *request)
{
    const Repl *repl = request->server->parts.repl;
    Reply *reply = &request->client->reply;
    uint32_t online = 0;
    for (uint32_t i = 0; i < repl_replica_count(repl); i++) online += repl_replica(repl, i).online;
    reply_array(reply, 3);
    reply_bulk_text(reply, "master");
    reply_integer(reply, (int64_t)repl_offset(repl));
    reply_array(reply, online);
    for (uint32_t i = 0; i < repl_replica_count(repl); i++) {
        ReplReplica replica = repl_replica(repl, i);
        if (!replica.online) continue;
        reply_array(reply, 3);
        append_ip(request, replica.addr, reply);
        reply_bulk_format(reply, "%u", request->server->addrs[replica.addr].port);
        reply_bulk_format(reply, "%" PRIu64, replica.acked);
    }
}

static const char *link_word(const Repl *repl)
{
    if (repl_is_in_handshake(repl)) return "handshake";
    switch (repl_state(repl)) {
    case REPL_NONE: return "none";
    case REPL_CONNECT: return "connect";
    case REPL_CONNECTING: return "connecting";
    case REPL_SYNC: return "sync";
    case REPL_CONNECTED: return "connected";
    case REPL_COUNT: break;
    }
    return "unknown";
}

static void role_replica(Request *request, NodeId primary)
{
    const Server *server = request->server;
    const Repl *repl = server->parts.repl;
    Reply *reply = &request->client->reply;
    AddrId addr = repl_primary_addr(repl);
    if (addr == ADDR_NONE) addr = server->parts.node->peers[primary].addr;
    reply_array(reply, 5);
    reply_bulk_text(reply, "slave");
    append_ip(request, addr, reply);
    reply_integer(reply, server->addrs[addr].port);
    reply_bulk_text(reply, link_word(repl));
    bool is_up = repl_state(repl) == REPL_CONNECTED;
    reply_integer(reply, is_up ? (int64_t)repl_offset(repl) : -1);
}

void do_role(Request *request)
{
    NodeId primary = repl_primary(request->server->parts.repl);
    if (primary == NODE_NONE) role_primary(request);
    else role_replica(request, primary);
}

void do_time(Request *request)
{
    Reply *reply = &request->client->reply;
    uint64_t us = request->server->parts.unix_base_ms * 1000 + request->env->now / SIM_US;
    reply_array(reply, 2);
    reply_bulk_format(reply, "%" PRIu64, us / 1000000);
    reply_bulk_format(reply, "%" PRIu64, us % 1000000);
}

/* LOLWUT [VERSION version]: without the pictures of versions 5 and 6. */
void do_lolwut(Request *request)
{
    int64_t version;
    char text[64];
    ServerVersion own = version_of(request->env->rules);
    snprintf(text, sizeof(text), "%s ver. %s\n", own.title, own.number.chars);
    Reply *reply = &request->client->reply;
    bool asks = request->argc > 2 && slice_is(request->argv[1], "version");
    if (asks && !slice_integer(request->argv[2], &version))
        reply_error(reply, "ERR value is not an integer or out of range");
    else reply_verbatim(reply, "txt", slice_of(text));
}
