/* info_memory.c -- what a server tells of its memory: INFO memory and MEMORY (redis-server 7.0:
 * server.c, object.c).
 *
 * Of the allocator it knows as much as a redis-server that was built with that of the C library:
 * what it has asked for, and what the process has. */
#include "sim/cluster/sendbuf.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/store/footprint.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Measured: what a process of 7.0.15 has beside the memory that it has asked for, and its Lua. */
#define PROCESS_MEMORY   ((uint64_t)8400000)
#define LUA_EVAL         ((uint64_t)32768)
#define LUA_FUNCTIONS    ((uint64_t)33792)
#define DOCTOR_MIN       ((uint64_t)5 << 20)
#define KEY_OVERHEAD     56 /* an entry of the table of keys, and its part of the table */
#define EXPIRES_OVERHEAD 40
#define SLOT_OVERHEAD    16

typedef struct MemoryFigures {
    uint64_t used, peak, startup, backlog, dataset, overhead, resident, links;
} MemoryFigures;

void memory_measure_links(Server *server, const NodeEnv *env)
{
    server->link_memory = sendbuf_memory(server->parts.node, env).queued;
}

/* Memory that was used once stays with the process. */
static MemoryFigures figures_of(const Request *request)
{
    Server *server = request->server;
    LinkMemory links = sendbuf_memory(server->parts.node, request->env);
    server->link_memory = links.queued;
    usage_note_peak(server);
    MemoryFigures figures = {.used = memory_used(server),
                             .peak = server->usage.memory_peak,
                             .startup = memory_startup(server),
                             .backlog = repl_backlog_used(server->parts.repl),
                             .dataset = memory_data(server)};
    figures.links = links.fixed + links.queued + sendbuf_fresh_bytes(request->env);
    figures.overhead = figures.used - figures.dataset;
    figures.resident = figures.peak + PROCESS_MEMORY;
    return figures;
}

/* --- INFO memory --- */

static void append_bytes(const char *name, uint64_t bytes, Text *out)
{
    text_append(out, "%s:%" PRIu64 "\r\n", name, bytes);
}

static void append_size(const char *name, uint64_t bytes, Text *out)
{
    append_bytes(name, bytes, out);
    text_append(out, "%s_human:", name);
    memory_append_human(bytes, out);
    text_append(out, "\r\n");
}

/* Rounded down to hundredths. */
static void append_ratio(const char *name, uint64_t part, uint64_t whole, const char *unit,
                         Text *out)
{
    uint64_t hundredths = whole ? part * 100 / whole : 0;
    text_append(out, "%s:%" PRIu64 ".%02" PRIu64 "%s\r\n", name, hundredths / 100, hundredths % 100,
                unit);
}

static void append_used(const MemoryFigures *now, Text *out)
{
    append_size("used_memory", now->used, out);
    append_size("used_memory_rss", now->resident, out);
    append_size("used_memory_peak", now->peak, out);
    append_ratio("used_memory_peak_perc", now->used * 100, now->peak, "%", out);
    append_bytes("used_memory_overhead", now->overhead, out);
    append_bytes("used_memory_startup", now->startup, out);
    append_bytes("used_memory_dataset", now->dataset, out);
    append_ratio("used_memory_dataset_perc", now->dataset * 100, now->used - now->startup, "%",
                 out);
}

static void append_lua(const Server *server, Text *out)
{
    append_size("used_memory_lua", LUA_EVAL, out);
    append_bytes("used_memory_vm_eval", LUA_EVAL, out);
    scripting_info(server, out);
    append_bytes("used_memory_vm_functions", LUA_FUNCTIONS, out);
    append_size("used_memory_vm_total", LUA_EVAL + LUA_FUNCTIONS, out);
}

static void append_limits(const Server *server, Text *out)
{
    const NodeConfig *cfg = &server->parts.node->cfg;
    uint32_t policy;
    char word[CONFIG_VALUE_SIZE];
    config_find("maxmemory-policy", &policy);
    config_value_text(cfg, policy, word, sizeof(word));
    append_size("maxmemory", cfg->maxmemory, out);
    text_append(out, "maxmemory_policy:%s\r\n", word);
}

void info_memory(const Request *request, Text *out)
{
    Server *server = request->server;
    MemoryFigures now = figures_of(request);
    text_append(out, "# Memory\r\n");
    append_used(&now, out);
    append_bytes("allocator_allocated", now.used, out);
    append_bytes("allocator_active", now.resident, out);
    append_bytes("allocator_resident", now.resident, out);
    if (server->parts.machine_memory > 0)
        append_size("total_system_memory", server->parts.machine_memory, out);
    append_lua(server, out);
    append_limits(server, out);
    append_ratio("mem_fragmentation_ratio", now.resident, now.used, "", out);
    append_bytes("mem_fragmentation_bytes", now.resident - now.used, out);
    text_append(out, "mem_not_counted_for_evict:0\r\n");
    append_bytes("mem_replication_backlog", now.backlog, out);
    append_bytes("mem_total_replication_buffers", now.backlog, out);
    if (rule_on(request->env->rules, RULE_RDB_CHANNEL))
        append_bytes("mem_replica_full_sync_buffer", repl_buffer_size(server->parts.repl), out);
    if (rule_on(request->env->rules, RULE_DUAL_CHANNEL))
        append_bytes("mem_replicas_repl_buffer", repl_buffer_size(server->parts.repl), out);
    append_bytes("mem_clients_slaves", server->backlogs.of_replicas, out);
    append_bytes("mem_clients_normal", server->backlogs.of_others, out);
    if (rule_on(request->env->rules, RULE_SLOT_IMPORT)) slottask_append_memory(server, out);
    append_bytes("mem_cluster_links", now.links, out);
    if (rule_on(request->env->rules, RULE_ATOMIC_SLOT_MIGRATION))
        slotmove_append_memory(server, out);
    text_append(out, "mem_aof_buffer:0\r\nmem_allocator:libc\r\nactive_defrag_running:0\r\n"
                     "lazyfree_pending_objects:0\r\n");
    append_bytes("lazyfreed_objects", keyspace_freed_aside(server->parts.keys), out);
}

/* --- MEMORY STATS --- */

static void tell(Reply *reply, const char *name, uint64_t value)
{
    reply_bulk_text(reply, name);
    reply_integer(reply, (int64_t)value);
}

/* To four digits behind the point; `unit` is 100 for a percentage. */
static void tell_ratio(Reply *reply, const char *name, uint64_t part, uint64_t whole, uint32_t unit)
{
    char digits[32];
    uint64_t parts = whole ? part * unit * 10000 / whole : 0;
    snprintf(digits, sizeof(digits), "%" PRIu64 ".%04" PRIu64, parts / 10000, parts % 10000);
    reply_bulk_text(reply, name);
    reply_double_text(reply, digits);
}

static uint32_t tell_databases(Reply *reply, const Server *server)
{
    uint32_t told = 0;
    for (const Keyspace *keys = server->parts.keys; keys; keys = keyspace_next_database(keys)) {
        if (keyspace_count(keys) == 0) continue;
        reply_bulk_format(reply, "db.%" PRIu32, keyspace_number(keys));
        reply_map(reply, 3);
        tell(reply, "overhead.hashtable.main", keyspace_count(keys) * KEY_OVERHEAD);
        tell(reply, "overhead.hashtable.expires", keyspace_expires_count(keys) * EXPIRES_OVERHEAD);
        tell(reply, "overhead.hashtable.slot-to-keys",
             server_in_cluster(server) ? keyspace_count(keys) * SLOT_OVERHEAD : 0);
        told++;
    }
    return told;
}

void memory_stats(Request *request)
{
    static const char *const parts[] = {"clients.slaves", "clients.normal", "cluster.links",
                                        "aof.buffer",     "lua.caches",     "functions.caches"};
    Reply *reply = &request->client->reply;
    MemoryFigures now = figures_of(request);
    uint64_t keys = keyspace_total_count(request->server->parts.keys),
             data = now.used - now.startup;
    uint32_t mark = reply_mark(reply);
    tell(reply, "peak.allocated", now.peak);
    tell(reply, "total.allocated", now.used);
    tell(reply, "startup.allocated", now.startup);
    tell(reply, "replication.backlog", now.backlog);
    for (uint32_t i = 0; i < ARRAY_LENGTH(parts); i++)
        tell(reply, parts[i], strcmp(parts[i], "cluster.links") == 0 ? now.links : 0);
    uint32_t databases = tell_databases(reply, request->server);
    tell(reply, "overhead.total", now.overhead);
    tell(reply, "keys.count", keys);
    tell(reply, "keys.bytes-per-key", keys ? data / keys : 0);
    tell(reply, "dataset.bytes", now.dataset);
    tell_ratio(reply, "dataset.percentage", now.dataset, data, 100);
    tell_ratio(reply, "peak.percentage", now.used, now.peak, 100);
    tell(reply, "allocator.allocated", now.used);
    tell(reply, "allocator.active", now.resident);
    tell(reply, "allocator.resident", now.resident);
    tell_ratio(reply, "allocator-fragmentation.ratio", now.resident, now.used, 1);
    tell(reply, "allocator-fragmentation.bytes", now.resident - now.used);
    tell_ratio(reply, "allocator-rss.ratio", 1, 1, 1);
    tell(reply, "allocator-rss.bytes", 0);
    tell_ratio(reply, "rss-overhead.ratio", 1, 1, 1);
    tell(reply, "rss-overhead.bytes", 0);
    tell_ratio(reply, "fragmentation", now.resident, now.used, 1);
    tell(reply, "fragmentation.bytes", now.resident - now.used);
    reply_map_at(reply, mark, 27 + databases);
}

/* --- MEMORY DOCTOR, MALLOC-STATS, PURGE, USAGE --- */

/* getMemoryDoctorReport, as far as a virtual node can have such troubles. The sentences are ours. */
void memory_doctor(Request *request)
{
    MemoryFigures now = figures_of(request);
    const char *report = "No problem was found in the use of memory.\n";
    if (now.used < DOCTOR_MIN)
        report = "The server uses less than 5 MB of memory. That is too little for a diagnosis.\n";
    else if (now.peak * 2 > now.used * 3)
        report =
            "Peak: the server has used more than 1.5 times as much memory as now. The process "
            "still has it, so the fragmentation ratio may look high. It is used again when the "
            "data grows.\n";
    reply_verbatim(&request->client->reply, "txt", slice_of(report));
}

void memory_malloc_stats(Request *request)
{
    reply_bulk_text(&request->client->reply, "Stats not supported for the current allocator");
}

void memory_purge(Request *request)
{
    reply_status(&request->client->reply, "OK");
}

uint64_t memory_of_key(const Key *key)
{
    return footprint_reported(key);
}

/* MEMORY USAGE key [SAMPLES count] */
void memory_usage(Request *request)
{
    Reply *reply = &request->client->reply;
    int64_t samples = 5;
    for (uint32_t i = 3; i < request->argc; i += 2) {
        if (!slice_is(request->argv[i], "samples") || i + 1 == request->argc) {
            reply_error(reply, "ERR syntax error");
            return;
        }
        if (!slice_integer(request->argv[i + 1], &samples)) {
            reply_error(reply, "ERR value is not an integer or out of range");
            return;
        }
        if (samples < 0) {
            reply_error(reply, "ERR syntax error");
            return;
        }
    }
    const Key *key = keyspace_find(server_keys(request->server, request->client), request->argv[2]);
    if (!key) {
        reply_null(reply);
        return;
    }
    uint32_t count = value_count(&key->value);
    if (value_is_loose(&key->value))
        work_read(keyspace_work(request->server->parts.keys), &key->value,
                  samples > 0 && samples < count ? (uint64_t)samples : count);
    reply_integer(reply, (int64_t)memory_of_key(key));
}
