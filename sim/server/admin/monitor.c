/* monitor.c -- MONITOR: a client sees the requests of all others (redis-server 7.0: replication.c,
 * replicationFeedMonitors).
 *
 * A request is shown when it has been executed; a script before, so that its commands follow it.
 * Refused requests and those of administrators are not shown, passwords neither. */
#include "sim/base/text/redact.h"
#include "sim/server/scripting/scripting_internal.h"
#include "sim/server/server_internal.h"

void do_monitor(Request *request)
{
    Client *client = request->client;
    if (client->in_multi) {
        reply_error(&client->reply, "ERR MONITOR isn't allowed for DENY BLOCKING client");
        return;
    }
    if (client->is_monitor) return; /* without a reply, as redis-server */
    client->is_monitor = true;
    request->server->monitors++;
    reply_status(&client->reply, "OK");
}

void monitor_end(Server *server, Client *client)
{
    server->monitors -= client->is_monitor;
    client->is_monitor = false;
}

static void append_source(const Request *request, Text *out)
{
    const Server *server = request->server;
    const Node *node = server->parts.node;
    NodeId primary = node->peers[node->self].primary;
    AddrState addr = request->client->addr;
    if (request->client == server->primary && primary != NODE_NONE)
        addr = server->addrs[node->peers[primary].addr];
    if (scripting_is_script(server, request->client)) text_append(out, "lua");
    else client_append_addr(addr, out);
}

static void append_request(const Request *request, Text *out)
{
    uint64_t now_us = request->server->parts.unix_base_ms * 1000 + request->env->now / SIM_US;
    text_append(out, "+%llu.%06llu [%u ", (unsigned long long)(now_us / 1000000),
                (unsigned long long)(now_us % 1000000), request->client->db);
    append_source(request, out);
    text_append(out, "]");
    for (uint32_t i = 0; i < request->argc; i++) {
        text_append(out, " ");
        resp_append_quoted(out, redact_is_sensitive(request->argv, i) ? slice_of(REDACTED)
                                                                      : request->argv[i]);
    }
    text_append(out, "\r\n");
}

void monitor_show(const Request *request)
{
    Server *server = request->server;
    Text line = {.mem = server->mem};
    if (server->monitors == 0 || request->row->flags & CF_ADMIN || request->waited) return;
    /* A script in the transaction has not ended: multi_go_on shows EXEC. */
    if (command_is(request->row, COMMAND_EXEC) && server->scripting->exec.active) return;
    append_request(request, &line);
    Slice bytes = {text_chars(&line), line.size};
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (!client->is_monitor || client->close_after_reply) continue;
        if (client == request->client) reply_raw(&client->reply, bytes); /* behind its reply */
        else server_push(server, client, bytes, request->env);
    }
    text_deinit(&line);
}
