/* client_list.c -- who is connected, and whose connection is to end: CLIENT LIST, INFO, ID and KILL
 * (redis-server 7.0: networking.c, catClientInfoString, clientKillCommand).
 *
 * The connections of replication are clients, too: a replica has the flag S, the primary M. They
 * belong to sim/repl; here they stand between the others, in the order in which all have come. */
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/admin/client_filter.h"
#include "sim/server/cost/price.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The port from which a replica connects. The kernel gives them from the upper end, clients get
 * those from the lower. */
#define LINK_PORT_LAST  60999
#define LINK_PORT_COUNT 28232

/* One of both. */
typedef struct Connection {
    Client *client; /* NULL: a link */
    ReplClient link;
} Connection;

typedef struct Walk { /* over all, by number */
    Connection now;
    uint32_t clients, last_link; /* seen so far: how many; the number of the last */
    uint32_t last_export;
} Walk;

static bool next_connection(const Request *request, Walk *walk)
{
    const Server *server = request->server;
    Client *client =
        walk->clients < server->clients.count ? server->clients.items[walk->clients] : NULL;
    Client *export = slotmove_client_after(server, walk->last_export);
    ReplClient link;
    if (export && (!client || export->shown_id < client->shown_id)) client = export;
    bool has_link = repl_client_after(server->parts.repl, walk->last_link, request->env, &link);
    if (has_link && (!client || link.id < client->shown_id)) {
        walk->last_link = link.id;
        walk->now = (Connection){.link = link};
        return true;
    }
    walk->now = (Connection){.client = client};
    if (client && client == export) walk->last_export = export->shown_id;
    else walk->clients++;
    return client != NULL;
}

static uint32_t id_of(const Connection *connection)
{
    return connection->client ? connection->client->shown_id : connection->link.id;
}

uint32_t client_plain_links(const Server *server, const NodeEnv *env, uint32_t *waiting)
{
    ReplClient link = {0};
    uint32_t count = 0;
    while (repl_client_after(server->parts.repl, link.id, env, &link)) {
        count += !link.is_replica;
        *waiting += link.waits;
    }
    for (const Client *export = slotmove_client_after(server, 0); export;
         export = slotmove_client_after(server, export->shown_id))
        count++;
    return count;
}

/* --- addresses and users --- */

void client_append_addr(AddrState addr, Text *out)
{
    text_append(out, "%s", addr_socket_text(&addr).chars);
}

/* Of what client_append_addr has written: without port and brackets. */
static Slice ip_of(const Text *addr)
{
    uint32_t bracket = addr->chars[0] == '[',
             size = (uint32_t)(strrchr(addr->chars, ':') - addr->chars);
    return (Slice){addr->chars + bracket, size - (2 * bracket)};
}

static AddrState from_port(AddrState addr, LinkId link)
{
    addr.port = (uint16_t)(LINK_PORT_LAST - (link >> 1) % LINK_PORT_COUNT);
    return addr;
}

static AddrState far_addr(const Server *server, const Connection *connection)
{
    if (connection->client) return connection->client->addr;
    AddrState addr = server->addrs[connection->link.addr];
    return connection->link.is_primary ? addr : from_port(addr, connection->link.link);
}

static AddrState near_addr(const Server *server, const Connection *connection)
{
    AddrState addr = server->addrs[server->parts.listens];
    if (connection->client && connection->client->side.uses_other_port)
        return addr_swap_ports(&addr);
    bool opened = !connection->client && connection->link.is_primary;
    return opened ? from_port(addr, connection->link.link) : addr;
}

/* NULL: the primary's, or another node's, who may do everything. */
static const AclUser *user_of(const Server *server, const Connection *connection)
{
    if (!connection->client) return connection->link.is_primary ? NULL : auth_replica_user(server);
    if (connection->client->is_internal || connection->client->exports) return NULL;
    if (connection->client->user) return connection->client->user;
    return acl_find(&server->users, slice_of("default"));
}

/* --- LIST, INFO, ID --- */

static void append_client_flags(const Server *server, const Client *client, Text *out)
{
    uint32_t before = out->size;
    TaskClient kind = slottask_client_kind(server, client);
    if (kind != TASK_CLIENT_NONE) text_append(out, kind == TASK_CLIENT_RDB ? "gC" : "g");
    if (client->is_monitor) text_append(out, "O");
    if (client_is_subscriber(client)) text_append(out, "P");
    if (client->in_multi) text_append(out, "x");
    if (client->block != BLOCK_NONE) text_append(out, "b");
    if (client->tracking.is_on) text_append(out, "t");
    if (client->tracking.is_broken) text_append(out, "R");
    if (client->tracking.broadcasts) text_append(out, "B");
    if (client->close_after_reply) text_append(out, "c");
    if (client->readonly) text_append(out, "r");
    if (client->no_evict) text_append(out, "e");
    if (client->no_touch) text_append(out, "T");
    if (client->imports) text_append(out, "i");
    if (client->exports) text_append(out, "E");
    if (client->is_internal) text_append(out, "I");
    if (out->size == before) text_append(out, "N");
}

static void append_flags(const Server *server, const Connection *connection, Text *out)
{
    const ReplClient *link = &connection->link;
    if (connection->client) append_client_flags(server, connection->client, out);
    else if (link->is_primary) text_append(out, "M");
    else if (link->is_replica) text_append(out, link->is_rdb_channel ? "SC" : "S");
    else text_append(out, link->waits ? "b" : "N");
}

/* getClientType */
static ClientType type_of(const Server *server, const Connection *connection)
{
    const Client *client = connection->client;
    if (client && slottask_client_kind(server, client) != TASK_CLIENT_NONE) return TYPE_REPLICA;
    if (client) return client_is_subscriber(client) ? TYPE_PUBSUB : TYPE_NORMAL;
    if (connection->link.is_primary) return TYPE_PRIMARY;
    return connection->link.is_replica ? TYPE_REPLICA : TYPE_NORMAL;
}

/* The fields of a connection that filters compare and CLIENT LIST prints. */
typedef struct Description {
    FieldValue values[FIELD_COUNT];
    Text addr, laddr, flags; /* the values refer to these */
} Description;

static Slice slice_of_text(const Text *text)
{
    return (Slice){text_chars(text), text->size};
}

static void describe_client(const Request *request, const Client *client, FieldValue *values)
{
    values[FIELD_DB].number = client->db;
    values[FIELD_AGE].number = (int64_t)(request->now_ms - client->created_ms) / 1000;
    values[FIELD_IDLE].number = (int64_t)(request->now_ms - client->last_ms) / 1000;
    values[FIELD_NAME].text = slice_of(client->name);
    values[FIELD_LIB_NAME].text = blob_slice(client->lib_name);
    values[FIELD_LIB_VER].text = blob_slice(client->lib_version);
    values[FIELD_CAPA].text = slice_of(client->follows_redirects ? "r" : "");
}

static void describe(const Request *request, const Connection *connection, Description *out)
{
    const Server *server = request->server;
    const AclUser *user = user_of(server, connection);
    *out =
        (Description){.addr.mem = server->mem, .laddr.mem = server->mem, .flags.mem = server->mem};
    FieldValue *values = out->values;
    client_append_addr(far_addr(server, connection), &out->addr);
    client_append_addr(near_addr(server, connection), &out->laddr);
    append_flags(server, connection, &out->flags);
    values[FIELD_ID].number = id_of(connection);
    values[FIELD_TYPE].number = type_of(server, connection);
    values[FIELD_AGE].number = connection->link.age_s;
    values[FIELD_IDLE].number = connection->link.idle_s;
    values[FIELD_ADDR].text = slice_of_text(&out->addr);
    values[FIELD_LADDR].text = slice_of_text(&out->laddr);
    values[FIELD_IP].text = ip_of(&out->addr);
    values[FIELD_FLAGS].text = slice_of_text(&out->flags);
    if (user) values[FIELD_USER].text = blob_slice(user->name);
    if (connection->client) describe_client(request, connection->client, values);
}

static void description_deinit(Description *description)
{
    text_deinit(&description->addr);
    text_deinit(&description->laddr);
    text_deinit(&description->flags);
}

static bool is_selected(const Request *request, const ClientFilter *filter,
                        const Connection *connection)
{
    Description description;
    if (connection->client == request->client && filter->skips_caller) return false;
    describe(request, connection, &description);
    bool matches = client_filter_matches(filter, description.values);
    description_deinit(&description);
    return matches;
}

static const char *last_command(const Server *server, const Connection *connection)
{
    const ReplClient *link = &connection->link;
    const Client *client = link->is_primary ? server->primary : connection->client;
    if (client) return client->last ? client->last->name : "NULL";
    if (link->last == REPLMSG_PING) return "ping";
    return link->last == REPLMSG_PSYNC ? "psync" : "replconf";
}

static void append_field(const char *name, Slice value, Text *out)
{
    text_append(out, " %s=%.*s", name, (int)value.size, value.size > 0 ? value.chars : "");
}

#define REPLY_BLOCK 16384 /* PROTO_REPLY_CHUNK_BYTES */

/* Simplified: buffers count what waits in them, without the overhead of their memory. */
static void append_state(const Rules *rules, const Client *client, Text *out)
{
    text_append(
        out, " db=%" PRIu32 " sub=%" PRIu32 " psub=%" PRIu32 " ssub=%" PRIu32 " multi=%" PRId64,
        client->db, client->channels.count, client->patterns.count, client->shard_channels.count,
        client->in_multi ? (int64_t)client->queued.count : -1);
    if (rule_on(rules, RULE_CLIENT_SETINFO))
        text_append(out, " watch=%" PRIu32, client->watched.count);
    text_append(out,
                " qbuf=%" PRIu32 " qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl=%" PRIu32
                " oll=%" PRIu64 " omem=%" PRIu64 " tot-mem=%" PRIu64 " events=%s",
                client->input.size, client->reply.out.size,
                (client->backlog + REPLY_BLOCK - 1) / REPLY_BLOCK, client->backlog, client->backlog,
                client->backlog > 0 ? "rw" : "r");
}

static void append_newer_fields(const Rules *rules, const Client *client, Text *out)
{
    append_field("lib-name", blob_slice(client->lib_name), out);
    append_field("lib-ver", blob_slice(client->lib_version), out);
    if (rule_on(rules, RULE_REPLIES_OF_REDIS)) text_append(out, " io-thread=0");
    text_append(out, " tot-net-in=%" PRIu64 " tot-net-out=%" PRIu64 " tot-cmds=%" PRIu64,
                client->totals.bytes_in, client->totals.bytes_out, client->totals.commands);
}

/* One line of CLIENT LIST. A replication link has the state of a client that has done nothing. */
static void append_connection(const Request *request, const Connection *connection, Text *out)
{
    price_add(request, PRICE_CLIENT_LINE, 1);
    static const Client idle = {.protocol = 2};
    const Client *client = connection->client ? connection->client : &idle;
    const Rules *rules = request->env->rules;
    Description description;
    describe(request, connection, &description);
    const FieldValue *values = description.values;
    text_append(out,
                "id=%" PRIu32 " addr=%s laddr=%s fd=%" PRIu32 " name=%s age=%" PRId64
                " idle=%" PRId64 " flags=%s",
                id_of(connection), description.addr.chars, description.laddr.chars,
                id_of(connection), client->name, values[FIELD_AGE].number,
                values[FIELD_IDLE].number, description.flags.chars);
    if (rule_on(rules, RULE_CLIENT_CAPA)) append_field("capa", values[FIELD_CAPA].text, out);
    append_state(rules, client, out);
    text_append(out, " cmd=%s", last_command(request->server, connection));
    append_field(
        "user",
        values[FIELD_USER].text.size > 0 ? values[FIELD_USER].text : slice_of("(superuser)"), out);
    text_append(out, " redir=%" PRId64 " resp=%u", client_redirect(client), client->protocol);
    if (rule_on(rules, RULE_CLIENT_SETINFO)) append_newer_fields(rules, client, out);
    text_append(out, "\n");
    description_deinit(&description);
}

/* CLIENT LIST ID id...: in the order of the arguments. */
static bool append_by_id(Request *request, Text *out)
{
    for (uint32_t i = 3; i < request->argc; i++) {
        int64_t id;
        if (!slice_integer(request->argv[i], &id)) {
            reply_error(&request->client->reply, "ERR Invalid client ID");
            return false;
        }
        for (Walk walk = {0}; next_connection(request, &walk);)
            if (id_of(&walk.now) == id) append_connection(request, &walk.now, out);
    }
    return true;
}

/* Redis lists by one type; Valkey takes the filters of CLIENT KILL. Returns false after an error reply. */
static bool read_list_filter(Request *request, ClientFilter *filter)
{
    if (request->argc == 2) return true;
    if (request->argc > 3 && rule_on(request->env->rules, RULE_CLIENT_FILTERS))
        return client_filter_read(request, filter);
    if (request->argc == 4 && slice_is(request->argv[2], "type"))
        return client_filter_read(request, filter);
    reply_error(&request->client->reply, "ERR syntax error");
    return false;
}

static bool append_selected(Request *request, Text *out)
{
    ClientFilter filter = {0};
    bool is_valid = read_list_filter(request, &filter);
    for (Walk walk = {0}; is_valid && next_connection(request, &walk);) {
        if (is_selected(request, &filter, &walk.now)) append_connection(request, &walk.now, out);
    }
    client_filter_deinit(&filter, request->server->mem);
    return is_valid;
}

void client_list(Request *request)
{
    Text out = {.mem = request->server->mem};
    bool by_id = request->argc > 3 && slice_is(request->argv[2], "id") &&
                 !rule_on(request->env->rules, RULE_CLIENT_FILTERS);
    if (by_id ? append_by_id(request, &out) : append_selected(request, &out))
        reply_verbatim(&request->client->reply, "txt", slice_of_text(&out));
    text_deinit(&out);
}

/* Without the end of the line. */
void client_append_line(const Request *request, Client *client, Text *out)
{
    append_connection(request, &(Connection){.client = client}, out);
    text_cut(out, out->size - 1);
}

void client_info(Request *request)
{
    Text out = {.mem = request->server->mem};
    append_connection(request, &(Connection){.client = request->client}, &out);
    reply_verbatim(&request->client->reply, "txt", (Slice){text_chars(&out), out.size});
    text_deinit(&out);
}

void client_id(Request *request)
{
    reply_integer(&request->client->reply, request->client->shown_id);
}

/* --- KILL --- */

static uint32_t kill_selected(Request *request, const ClientFilter *filter)
{
    Server *server = request->server;
    uint32_t killed = 0;
    for (Walk walk = {0}; next_connection(request, &walk);) {
        Client *client = walk.now.client;
        if ((client && client->close_after_reply) || !is_selected(request, filter, &walk.now))
            continue;
        if (client) client->close_after_reply = true;
        else repl_close_client(server->parts.repl, walk.now.link.id, request->env);
        if (client && client != request->client) server_flush(server, client, request->env);
        killed++;
    }
    return killed;
}

void client_kill(Request *request)
{
    ClientFilter filter = {.skips_caller = request->argc > 3};
    Reply *reply = &request->client->reply;
    if (request->argc == 3) { /* the old form: an address; one may kill oneself */
        filter.fields[FIELD_ADDR][0] =
            (FieldFilter){.is_set = true, .value.text = request->argv[2]};
        if (kill_selected(request, &filter) > 0) reply_status(reply, "OK");
        else reply_error(reply, "ERR No such client");
    } else if (client_filter_read(request, &filter)) {
        reply_integer(reply, kill_selected(request, &filter));
    }
    client_filter_deinit(&filter, request->server->mem);
}
