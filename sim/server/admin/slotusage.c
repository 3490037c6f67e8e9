/* slotusage.c -- counts CPU time and traffic for CLUSTER SLOT-STATS, with the quirks of Redis 8.6.2 and Valkey 9.1. */
#include "sim/server/admin/slotusage.h"

#include "sim/base/keyslot.h"
#include "sim/config/rule.h"
#include "sim/server/scripting/scripting_internal.h"

#define MULTI_BYTES 15 /* the size of a MULTI request, which is charged together with EXEC */
#define ALL_GROUPS  (SLOT_STATS_CPU | SLOT_STATS_NETWORK | SLOT_STATS_MEMORY)

/* --- cluster-slot-stats-enabled --- */

/* The words of cluster-slot-stats-enabled, indexed by the bit number of SLOT_STATS_*. */
static const char *const group_words[] = {"cpu", "net", "mem"};

static uint32_t read_groups(Slice words)
{
    uint32_t groups = 0;
    for (uint32_t at = 0, end; at < words.size; at = end + 1) {
        for (end = at; end < words.size && words.chars[end] != ' ';) end++;
        Slice word = {words.chars + at, end - at};
        if (slice_is(word, "yes")) groups = ALL_GROUPS;
        for (uint32_t i = 0; i < ARRAY_LENGTH(group_words); i++) {
            if (slice_is(word, group_words[i])) groups |= 1u << i;
        }
    }
    return groups;
}

void slotusage_on_config(Server *server)
{
    server->slot_usage.groups = read_groups(configure_kept(server, SLOT_STATS_DIRECTIVE));
}

/* Redis lets CONFIG SET add `mem` to cluster-slot-stats-enabled only if it already measures the memory of keys, for
 * slot statistics or key-memory-histograms. */
bool slotusage_can_enable(const Request *request, Slice value)
{
    const Server *server = request->server;
    bool is_measured = server->slot_usage.groups & SLOT_STATS_MEMORY ||
                       configure_has(server, "key-memory-histograms", "yes");
    if (!rule_on(request->env->rules, RULE_SLOT_STATS_MEMORY) || is_measured) return true;
    return !(read_groups(value) & SLOT_STATS_MEMORY);
}

void slotusage_append_config(const Server *server, Text *out)
{
    uint32_t groups = server->slot_usage.groups;
    const char *separator = "";
    if (groups == 0 || groups == ALL_GROUPS) {
        text_append(out, "%s", groups == 0 ? "no" : "yes");
        return;
    }
    for (uint32_t i = 0; i < ARRAY_LENGTH(group_words); i++) {
        if (!(groups >> i & 1)) continue;
        text_append(out, "%s%s", separator, group_words[i]);
        separator = " ";
    }
}

/* --- the counters --- */

static bool counts(const Server *server, uint32_t groups)
{
    return server->slot_usage.groups & groups && server_in_cluster(server) &&
           !server->persist.is_loading;
}

static SlotCounters *counters_of(Server *server, uint16_t slot)
{
    SlotUsage *usage = &server->slot_usage;
    const Node *node = server->parts.node;
    if (!usage->counters) {
        usage->counters = mem_alloc(server->mem, SLOT_COUNT * sizeof(*usage->counters));
        usage->primary = node_owner_here(node);
        usage->slots = node->peers[usage->primary].slots;
    }
    return &usage->counters[slot];
}

SlotCounters slotusage_of(const Server *server, uint16_t slot)
{
    return server->slot_usage.counters ? server->slot_usage.counters[slot] : (SlotCounters){0};
}

void slotusage_reset_slot(Server *server, uint16_t slot)
{
    if (server->slot_usage.counters) server->slot_usage.counters[slot] = (SlotCounters){0};
}

void slotusage_reset(Server *server)
{
    SlotUsage *usage = &server->slot_usage;
    if (usage->counters)
        mem_free(server->mem, usage->counters, SLOT_COUNT * sizeof(*usage->counters));
    usage->counters = NULL;
}

void slotusage_check_owners(Server *server, const NodeEnv *env)
{
    SlotUsage *usage = &server->slot_usage;
    const Node *node = server->parts.node;
    if (!usage->counters) return;
    if (usage->primary != node_owner_here(node)) {
        slotusage_reset(server);
        return;
    }
    SlotsId slots = node->peers[usage->primary].slots;
    if (slots == usage->slots) return;
    const uint64_t *before = bitpool_words(env->slots, usage->slots),
                   *now = bitpool_words(env->slots, slots);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (bitset_has(before, slot) != bitset_has(now, slot))
            slotusage_reset_slot(server, (uint16_t)slot);
    }
    usage->slots = slots;
}

/* --- the slot of a request --- */

/* Finds the slot to which a request's statistics are charged, and stores it in *usage. Returns false if the keys span
 * several slots, or if *usage already holds another slot. */
static bool take_slot(const CommandRow *row, const Slice *argv, uint32_t argc, RequestUsage *usage,
                      Mem *mem)
{
    KeyPositions keys = {0};
    bool is_one = true;
    command_keys(row, argv, argc, &keys, mem);
    for (uint32_t i = 0; i < keys.count && is_one; i++) {
        Slice key = argv[keys.items[i]];
        uint16_t slot = keyslot_of(key.chars, key.size);
        is_one = !usage->has_slot || usage->slot == slot;
        usage->has_slot = is_one;
        usage->slot = slot;
    }
    array_deinit(mem, &keys);
    return is_one;
}

void slotusage_begin(Request *request)
{
    Server *server = request->server;
    Client *client = request->client;
    client->usage.has_slot = false;
    if (!counts(server, SLOT_STATS_CPU | SLOT_STATS_NETWORK)) return;
    if (!request->row || !newer_arity_ok(request->env->rules, request->row, request->argc)) return;
    slotusage_check_owners(server, request->env);
    server->slot_usage.requester = client;
    client->usage.reply_start = client->reply.out.size;
    bool is_one =
        take_slot(request->row, request->argv, request->argc, &client->usage, server->mem);
    for (uint32_t i = 0;
         command_is(request->row, COMMAND_EXEC) && is_one && i < client->queued.count; i++) {
        const Pending *queued = &client->queued.items[i];
        is_one = take_slot(queued->row, queued->words.items, queued->words.count, &client->usage,
                           server->mem);
    }
}

/* --- counting --- */

/* Counts a request's bytes as input of its slot. A blocked request counts when it resumes, so never if it times out. */
void slotusage_end(Request *request)
{
    Server *server = request->server;
    const Client *client = request->client;
    server->slot_usage.requester = NULL;
    if (!client->usage.has_slot || client->block != BLOCK_NONE ||
        !counts(server, SLOT_STATS_NETWORK))
        return;
    counters_of(server, client->usage.slot)->bytes_in +=
        client->usage.bytes_in + (command_is(request->row, COMMAND_EXEC) ? MULTI_BYTES : 0);
}

void slotusage_add_output(Server *server, uint16_t slot, uint64_t bytes)
{
    if (counts(server, SLOT_STATS_NETWORK)) counters_of(server, slot)->bytes_out += bytes;
}

/* Adds the size of a redis.call's reply to the output statistics of its slot. The script itself is charged to the slot
 * of its keys, or to none if it is allowed to use several slots, as every script without "#!" is. */
static void on_script_call(const Request *request, uint32_t reply_bytes)
{
    Server *server = request->server;
    const Run *run = &server->scripting->run;
    RequestUsage call = {0}, *script = &run->caller->usage;
    take_slot(request->row, request->argv, request->argc, &call, server->mem);
    if (call.has_slot) slotusage_add_output(server, call.slot, reply_bytes);
    script->has_slot = run->slot >= 0 && !(run->flags & (SCRIPT_COMPAT | SCRIPT_CROSS_SLOT));
    script->slot = (uint16_t)run->slot;
}

/* Adds a command's reply to its slot's output. As in real servers, inside EXEC that includes all earlier replies. */
void slotusage_on_call(const Request *request, uint32_t reply_start)
{
    Server *server = request->server;
    const Client *client = request->client;
    uint32_t size = client->reply.out.size;
    if (!counts(server, SLOT_STATS_CPU | SLOT_STATS_NETWORK)) return;
    if (scripting_runs(server, client)) {
        on_script_call(request, size - reply_start);
        return;
    }
    bool gets_replies = client != server->primary && !client->imports && !client->replies_off;
    if (client->usage.has_slot && gets_replies && size > client->usage.reply_start)
        slotusage_add_output(server, client->usage.slot, size - client->usage.reply_start);
}

void slotusage_add_time(Server *server, const Client *client, SimSpan duration)
{
    if (client->usage.has_slot && counts(server, SLOT_STATS_CPU))
        counters_of(server, client->usage.slot)->cpu_us += duration / SIM_US;
}

void slotusage_add_replication(Server *server, uint32_t bytes)
{
    const Client *client = server->slot_usage.requester;
    if (!client || !client->usage.has_slot || server_is_replica(server)) return;
    slotusage_add_output(server, client->usage.slot,
                         (uint64_t)bytes * repl_replica_count(server->parts.repl));
}
