/* cluster.c -- CLUSTER: the node's own sub-commands (sim/cluster/admin.h), and those that look at
 * keys (§9.1, §11.1). */
#include "sim/cluster/admin/nodestext.h"
#include "sim/cluster/log/serverlog.h"
#include "sim/config/rule.h"
#include "sim/server/migration/foreign.h"
#include "sim/server/cost/price.h"
#include "sim/server/server_internal.h"

#include <stdio.h>

static bool read_slot(Slice word, int64_t *slot, Reply *reply)
{
    if (slice_integer(word, slot)) return true;
    reply_error(reply, "ERR value is not an integer or out of range");
    return false;
}

/* Redis shows nothing of such a slot; Valkey tells its keys here. */
static bool is_on_its_way(const Request *request, uint32_t slot)
{
    if (foreign_is_hidden(request->server, slot, request->env)) return true;
    return rule_on(request->env->rules, RULE_SLOT_IMPORT) &&
           keyspace_is_hidden(request->server->parts.keys, slot);
}

static void count_keys(Request *request)
{
    int64_t slot;
    Reply *reply = &request->client->reply;
    const Keyspace *keys = server_keys(request->server, request->client);
    if (!read_slot(request->argv[2], &slot, reply)) return;
    if (slot < 0 || slot >= SLOT_COUNT) reply_error(reply, "ERR Invalid slot");
    else if (is_on_its_way(request, (uint32_t)slot)) reply_integer(reply, 0);
    else reply_integer(reply, keyspace_count_of_slot(keys, (uint16_t)slot));
}

/* The newest first. */
static void get_keys(Request *request)
{
    int64_t slot, most;
    Reply *reply = &request->client->reply;
    const Keyspace *keys = server_keys(request->server, request->client);
    if (!read_slot(request->argv[2], &slot, reply) || !read_slot(request->argv[3], &most, reply))
        return;
    if (slot < 0 || slot >= SLOT_COUNT || most < 0) {
        reply_error(reply, "ERR Invalid slot or number of keys");
        return;
    }
    uint32_t count =
        is_on_its_way(request, (uint32_t)slot) ? 0 : keyspace_count_of_slot(keys, (uint16_t)slot);
    if (most < count) count = (uint32_t)most;
    reply_array(reply, count);
    const Key *key = keyspace_last_of_slot(keys, (uint16_t)slot); /* slotToKeyAddEntry */
    for (uint32_t i = 0; i < count; i++, key = key->slot_prev)
        reply_bulk(reply, (Slice){key->name, key->size});
}

/* Simplified: the file stays as it was, where redis-server leaves a part of the new one. */
static bool refuse_save(Request *request)
{
    Server *server = request->server;
    Text file = {.mem = server->mem};
    if (!server->parts.disk->is_full || !slice_is(request->argv[1], "saveconfig")) return false;
    bool fits = server_nodes_fit(server, request->env, &file);
    text_deinit(&file);
    if (!fits)
        reply_error(&request->client->reply,
                    "ERR error saving the cluster node config: No space left on device");
    return !fits;
}

/* CLUSTER INFO of a version that tells of slot migrations. */
static void tell_info(const Request *request)
{
    Text text = {.mem = request->server->mem};
    nodestext_info(request->server->parts.node, request->env, &text);
    slottask_append_info(request->server, &text);
    reply_bulk(&request->client->reply, (Slice){text_chars(&text), text.size});
    text_deinit(&text);
}

/* Valkey logs who has sent a command that changes the cluster. Valkey: catClientInfoShortString(). */
static void describe_client(const Request *request, ServerLog *log)
{
    const Server *server = request->server;
    const Client *client = request->client;
    bool hides = configure_has(server, "hide-user-data-from-log", "yes");
    Slice user = client->user ? blob_slice(client->user->name) : slice_of("(superuser)");
    Text text = {0};
    text_append(&text, "id=%u addr=", client->shown_id);
    client_append_addr(client->addr, &text);
    text_append(&text, " laddr=");
    client_append_addr(server->addrs[server->parts.listens], &text);
    text_append(&text, " fd=%u ", client->shown_id);
    if (hides) text_append(&text, "name=*redacted* user=*redacted*");
    else text_append(&text, "name=%s user=%.*s", client->name, (int)user.size, user.chars);
    text_append(&text, " lib-name=");
    text_append_bytes(&text, client->lib_name.chars, client->lib_name.size);
    text_append(&text, " lib-ver=");
    text_append_bytes(&text, client->lib_version.chars, client->lib_version.size);
    snprintf(log->client, sizeof(log->client), "%s", text_chars(&text));
    log->is_from_primary = client == server->primary;
    text_deinit(&text);
}

/* The slot that CLUSTER SETSLOT ... NODE names, if this node's shard owns it; otherwise -1. */
static int32_t own_slot_named(const Request *request)
{
    const Node *node = request->server->parts.node;
    int64_t slot;
    bool names_owner = slice_is(request->argv[1], "setslot") && slice_is(request->argv[3], "node");
    if (!names_owner || !slice_integer(request->argv[2], &slot) || slot < 0 || slot >= SLOT_COUNT)
        return -1;
    return node->owner[slot] == node_owner_here(node) ? (int32_t)slot : -1;
}

/* SETSLOT NODE deletes a slot and adds it again, even if its owner stays the same. */
static void note_reassignment(const Request *request, int32_t slot_before)
{
    if (slot_before < 0 || own_slot_named(request) != slot_before) return;
    pubsub_drop_slot(request->server, (uint16_t)slot_before, request->env);
    slotusage_reset_slot(request->server, (uint16_t)slot_before);
}

/* A SETSLOT that has waited for the replicas runs after the cluster's work in this turn of the event loop. So its
 * broadcast waits for the next event, up to 100 ms (§13.5). */
static void defer_broadcast(Server *server)
{
    Node *node = server->parts.node;
    server->slotmoves.announces |= (node->before_sleep & SLEEP_TELL) != 0;
    node->before_sleep &= ~(uint32_t)SLEEP_TELL;
}

void do_cluster(Request *request)
{
    Server *server = request->server;
    bool is_for_all = slice_is(request->argv[1], "keyslot") &&
                      rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY);
    if (!server_in_cluster(server) && !is_for_all) {
        reply_cluster_disabled(request);
        return;
    }
    if (refuse_save(request) || slotmove_refuses_setslot(request) ||
        slottask_refuses_setslot(request))
        return;
    ReplyStart start = price_reply_start(request);
    if (slice_is(request->argv[1], "info") && rule_on(request->env->rules, RULE_SLOT_IMPORT)) {
        tell_info(request);
        price_add_topology(request, start);
        return;
    }
    int32_t own_slot = own_slot_named(request);
    if (setslot_goes_first(request)) {
        if (request->client == server->primary) note_reassignment(request, own_slot);
        return;
    }
    if (request->env->log) describe_client(request, request->env->log);
    if (request->client == server->primary && slice_is(request->argv[1], "failover")) {
        admin_failover_obey(server->parts.node, request->argc, request->argv,
                            &request->client->reply, request->env);
        return;
    }
    uint32_t errors = request->client->reply.errors;
    request->env->client = request->client->side;
    bool done = admin_cluster_command(server->parts.node, request->argc, request->argv,
                                      server->parts.resolver, server->addrs,
                                      &request->client->reply, request->env);
    price_add_topology(request, start);
    if (slice_is(request->argv[1], "reset") && request->client->reply.errors == errors) {
        slottask_stop(server, "CLUSTER RESET", request->env);
        slottrim_cancel(server, request->env);
    }
    if (request->client->reply.errors == errors) note_reassignment(request, own_slot);
    slotusage_check_owners(server, request->env);
    server->addrs = server->parts.resolver->table(server->parts.resolver->state); /* after MEET */
    if (request->replicated) defer_broadcast(server);
    if (done) return;
    if (slice_is(request->argv[1], "countkeysinslot")) count_keys(request);
    else if (slice_is(request->argv[1], "getkeysinslot")) get_keys(request);
    else help_reply(request);
}

void reply_cluster_disabled(Request *request)
{
    reply_error(&request->client->reply, "ERR This instance has cluster support disabled");
}

static void set_readonly(Request *request, bool readonly)
{
    if (!server_in_cluster(request->server) &&
        !rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY)) {
        reply_cluster_disabled(request);
        return;
    }
    request->client->readonly = readonly;
    reply_status(&request->client->reply, "OK");
}

void do_readonly(Request *request)
{
    set_readonly(request, true);
}

void do_readwrite(Request *request)
{
    set_readonly(request, false);
}

void do_asking(Request *request)
{
    if (!server_in_cluster(request->server)) {
        reply_cluster_disabled(request);
        return;
    }
    request->client->asking = true;
    reply_status(&request->client->reply, "OK");
}
